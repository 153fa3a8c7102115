/** @type {import("stylelint").Config} */
export default {
  extends: "stylelint-config-standard",
  rules: {
    // A rule for one layout follows the general rules of its section, whatever their specificity.
    "no-descending-specificity": null,
    "declaration-no-important": true,
    // Rust says what is shown. A selector must not infer it from its neighbours.
    "selector-combinator-disallowed-list": ["~"],
    "selector-disallowed-list": [/:has\(\s*\+/],
  },
};
