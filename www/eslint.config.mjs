import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["**/target", "dist"] },
  js.configs.recommended,
  { files: ["www/js/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
  { files: ["www/worker.js"], languageOptions: { sourceType: "script", globals: globals.serviceworker } },
  { files: ["www/log-worker.js", "www/search-worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["xtask/*.mjs", "tools/tester/starters/*.mjs", "tests/data/tester/*.mjs", "tests/scripts/*.mjs"], languageOptions: { globals: globals.node } },
  {
    // The tests append the code that calls these functions.
    files: ["tests/e2e/src/*.js"],
    languageOptions: { sourceType: "script", globals: { ...globals.browser, find: "off" } },
    rules: { "no-unused-vars": ["error", { vars: "local" }] },
  },
];
