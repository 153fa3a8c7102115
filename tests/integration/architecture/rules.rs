//! The rules for a single source file: the modules that it may import, whether it may use browser
//! crates, and how it writes its markup.

use super::scan::{CratePath, Token, crate_paths, tokens};

/// The set of import rules that applies to a crate.
#[derive(Clone, Copy)]
pub(super) enum Part {
    /// The bank and the simulation.
    Engine,
    Page,
    /// The pages of the side tools, which have no layers.
    Tools,
}

/// The modules of the bank and the simulation, each with those that it may import besides [`EVERYWHERE`].
const ENGINE: &[(&str, &str)] = &[
    ("base", ""),
    ("sign", ""),
    ("bank", "sign"),
    ("chain", "view sign bank"),
    ("audit", "sign bank chain"),
    ("disk", ""),
    ("channel", ""),
    ("client", "sign bank"),
    ("server", "raft sign bank chain audit disk"),
    ("text", "raft bank chain client server"),
    ("action", "bank disk channel"),
    ("trace", "raft sign bank chain disk channel client server action"),
    ("check", "raft sign bank chain audit disk client server action trace"),
    ("sim", "raft view sign bank chain audit disk channel client server action trace check"),
];

/// Modules that any module of the engine may import.
const EVERYWHERE: [&str; 2] = ["base", "legacy"];

/// The layers of the page. Each imports only from those before it.
const PAGE: [&str; 7] = ["platform", "text", "widgets", "model", "features", "runtime", "app"];

/// Path prefixes of the files that may use browser crates, besides components. The page's other
/// files are tested natively.
const BROWSER_PATHS: [&str; 14] = [
    "main.rs",
    "root.rs",
    "styles.rs",
    "disk/local_storage.rs",
    "platform/browser",
    "platform/compression.rs",
    "platform/crash_journal.rs",
    "platform/listener.rs",
    "platform/tools.rs",
    "platform/worker.rs",
    "widgets/",
    "features/share/image.rs",
    "runtime/driver/",
    "app/",
];

/// Browser-only crates. Any crate whose name starts with `gloo` counts too.
const BROWSER_CRATES: [&str; 6] =
    ["js_sys", "serde_wasm_bindgen", "wasm_bindgen", "wasm_bindgen_futures", "web_sys", "yew"];

/// Returns a message for each rule that a source file violates. `file` is its path under `src`.
pub(super) fn violations(part: Part, file: &str, source: &str) -> Vec<String> {
    let tokens = tokens(source);
    let mut found = Vec::new();
    match part {
        // A crate's root imports all its modules.
        _ if !file.contains('/') => {}
        Part::Engine if file.starts_with("legacy/") => {}
        Part::Engine => found.extend(engine_imports(file, &tokens)),
        Part::Tools => {}
        Part::Page => found.extend(page_imports(file, &tokens)),
    }
    found.extend(browser_crates(file, &tokens));
    if tokens.iter().any(|token| token.text == "html") {
        found.extend(style_attributes(&tokens));
        found.extend(lists_after_siblings(&tokens));
    }
    found.into_iter().map(|(line, message)| format!("{file}:{line}: {message}")).collect()
}

/// A line number and a message.
type Violation = (usize, String);

fn engine_imports(file: &str, tokens: &[Token]) -> Vec<Violation> {
    let module = module_of(file);
    let own = &module[0];
    let Some((_, below)) = ENGINE.iter().find(|(name, _)| name == own) else {
        return vec![(1, format!("no layer is known for the module '{own}'"))];
    };
    let mut found = Vec::new();
    for path in crate_paths(&as_one_crate(tokens), &module) {
        match path.segments.first().map(String::as_str) {
            None | Some("*") => {
                found.push((path.line, "the whole crate is imported: name the module".to_owned()));
            }
            Some(name)
                if name != own
                    && !below.split(' ').chain(EVERYWHERE).any(|allowed| allowed == name) =>
            {
                found.push((path.line, format!("{own} must not import {name}")));
            }
            Some(_) => {}
        }
    }
    found
}

/// Respells paths into the engine's other crates as paths of this one, because the layers span them.
fn as_one_crate(tokens: &[Token]) -> Vec<Token> {
    let respell = |(position, token): (usize, &Token)| {
        let is_base = tokens.get(position + 2).is_some_and(|module| module.text == "base");
        let spelling = match token.text.as_str() {
            "raftbank_bank" => "crate",
            "raftbank_raft" if !is_base => "crate :: raft",
            "raftbank_view" => "crate :: view",
            other => other,
        };
        let pieces = spelling.split(' ').map(|text| Token { text: text.into(), line: token.line });
        pieces.collect::<Vec<_>>()
    };
    tokens.iter().enumerate().flat_map(respell).collect()
}

/// Checks a file of the page. Test files may import from any layer, and `legacy` stands beside the
/// layers.
fn page_imports(file: &str, tokens: &[Token]) -> Vec<Violation> {
    let layer = |name: &str| PAGE.iter().position(|layer| *layer == name);
    let module = module_of(file);
    let Some(own) = module.first().filter(|own| *own != "legacy") else { return Vec::new() };
    let is_test = is_test(&module);
    if !is_test && layer(own).is_none() {
        return vec![(1, format!("no layer is known for the module '{own}'"))];
    }
    let in_session = own == "runtime" && module.get(1).is_some_and(|name| name == "session");
    let check = |path: CratePath| {
        let segments: Vec<&str> = path.segments.iter().map(String::as_str).collect();
        let message = match segments[..] {
            [] | ["*"] => "the whole crate is imported: name the layer".to_owned(),
            _ if is_test => return None,
            [name, ..] if layer(name) > layer(own) => format!("{own} must not import {name}"),
            ["runtime", "driver", ..] if in_session => "session must not import driver".to_owned(),
            _ => return None,
        };
        Some((path.line, message))
    };
    crate_paths(tokens, &module).into_iter().filter_map(check).collect()
}

/// Whether a file with this module path contains only tests or test helpers.
pub(super) fn is_test(module: &[String]) -> bool {
    module.iter().any(|name| name.ends_with("tests") || name == "testing")
}

/// Returns a file's module path: `["bank", "request"]` for `bank/request.rs`.
pub(super) fn module_of(file: &str) -> Vec<String> {
    let stem = file.strip_suffix(".rs").unwrap_or(file);
    let stem = stem.strip_suffix("/mod").unwrap_or(stem);
    stem.split('/').map(str::to_owned).collect()
}

/// Finds `style` attributes, which the published page's Content-Security-Policy blocks. Components
/// must set the DOM property instead, with `~style={…}`.
fn style_attributes(tokens: &[Token]) -> Vec<Violation> {
    let is_attribute = |around: &&[Token]| {
        let texts: Vec<&str> = around.iter().map(|token| token.text.as_str()).collect();
        match texts[..] {
            ["~" | "=" | "let" | "mut", ..] => false,
            [_, "style", "=", next] => matches!(next, "{" | "\""),
            [_, "{", "style", "}"] => true,
            _ => false,
        }
    };
    let found = tokens.windows(4).filter(is_attribute);
    found.map(|around| (around[1].line, "write ~style={…}, not style={…}".to_owned())).collect()
}

/// Finds each `{ for … }` that follows a sibling. Yew matches children from the last one backwards,
/// so a list that changes its length replaces all elements before it. They then lose the focus, and
/// a click that is under way.
fn lists_after_siblings(tokens: &[Token]) -> Vec<Violation> {
    let is_misplaced = |position: &usize| {
        let (before, rest) = tokens.split_at(*position);
        is_list(rest) && !opens_children(before)
    };
    let advice = "a list after a sibling needs a fragment: write <>{ for … }</>";
    let found = (0..tokens.len()).filter(is_misplaced);
    found.map(|position| (tokens[position].line, advice.to_owned())).collect()
}

/// Whether the tokens start with `{ for items }`, as opposed to `{ for item in items { … } }`.
fn is_list(tokens: &[Token]) -> bool {
    let [open, keyword, rest @ ..] = tokens else { return false };
    if open.text != "{" || keyword.text != "for" {
        return false;
    }
    let mut depth = 0;
    for token in rest {
        match token.text.as_str() {
            "{" | "(" => depth += 1,
            "}" if depth == 0 => break,
            "}" | ")" => depth -= 1,
            "in" if depth == 0 => return false,
            _ => {}
        }
    }
    true
}

/// Whether a child that follows these tokens is its parent's first.
fn opens_children(tokens: &[Token]) -> bool {
    let last: Vec<&str> = tokens.iter().rev().take(4).map(|token| token.text.as_str()).collect();
    // In reverse: `/>` ends an element without children, and `</name>` one with children.
    !matches!(last[..], ["}", ..] | [">", "/", ..] | [">", _, "/", "<"])
}

fn browser_crates(file: &str, tokens: &[Token]) -> Vec<Violation> {
    let is_component = file.contains("/component");
    if is_component || BROWSER_PATHS.iter().any(|prefix| file.starts_with(prefix)) {
        return Vec::new();
    }
    let is_browser_crate = |token: &&Token| {
        BROWSER_CRATES.contains(&token.text.as_str()) || token.text.starts_with("gloo")
    };
    tokens
        .iter()
        .filter(is_browser_crate)
        .map(|token| (token.line, format!("{} is a browser-only crate", token.text)))
        .collect()
}

mod tests {
    use super::*;

    /// Checks a file of the page if its name starts with `ui/`, and otherwise one of the engine.
    fn violations(file: &str, source: &str) -> Vec<String> {
        match file.strip_prefix("ui/") {
            Some(file) => super::violations(Part::Page, file, source),
            None => super::violations(Part::Engine, file, source),
        }
    }

    /// Asserts that there is exactly one violation, and that its message contains `expected`.
    fn assert_rejected(file: &str, source: &str, expected: &str) {
        let found = violations(file, source);
        assert_eq!(found.len(), 1, "{source}: {found:?}");
        assert!(found[0].contains(expected), "{source}: {found:?}");
    }

    #[test]
    fn an_upward_import_is_rejected() {
        assert_rejected(
            "bank/request.rs",
            "\nuse raftbank_raft::Raft;",
            "bank/request.rs:2: bank must",
        );
        assert_rejected(
            "ui/text/link.rs",
            "use crate::features::lab;",
            "text must not import features",
        );
        assert_rejected(
            "ui/model/mod.rs",
            "use super::runtime::session;",
            "model must not import runtime",
        );
        assert_rejected(
            "disk/mod.rs",
            "mod tests { use super::super::raft::Raft; }",
            "disk must not import",
        );
        assert_rejected(
            "check/mod.rs",
            "fn f(world: &crate::sim::World) {}",
            "check must not import sim",
        );
        assert_rejected(
            "channel/mod.rs",
            "use crate::client::Client;",
            "channel must not import client",
        );
        assert_rejected("action/mod.rs", "use raftbank_bank::server;", "must not import server");
        assert_rejected("check/mod.rs", "use raftbank_view::Log;", "must not import view");
        assert_rejected("base/mod.rs", "use crate::*;", "the whole crate");
        assert_rejected("base/mod.rs", "use crate as it;", "the whole crate");
    }

    #[test]
    fn a_downward_import_is_allowed() {
        for (file, source) in [
            ("bank/request.rs", "use super::Ledger; use crate::base::{AccountId, ClientId};"),
            ("server/mod.rs", "use crate::{bank, chain::Block, disk, raft::{self, Raft}};"),
            ("sim/world.rs", "use crate::check::Checkers; /* crate::ui */ // crate::scenario"),
            ("ui/features/diagram/cluster.rs", "use crate::scenario::Library;"),
            ("ui/runtime/driver/mod.rs", "use super::session::Session;"),
            ("ui/text/tests.rs", "use crate::{features::lab, testing};"),
            ("ui/model/drafts.rs", "use crate::legacy;"),
        ] {
            assert_eq!(violations(file, source), Vec::<String>::new());
        }
    }

    #[test]
    fn a_list_must_be_the_first_child_of_its_parent() {
        let file = "ui/features/timeline/component.rs";
        for sibling in
            ["<button></button>", "<input />", "<><i /></>", "{ name }", "if shown { <i /> }"]
        {
            let source = format!("html! {{ <p>{sibling}{{ for notes }}</p> }}");
            assert_rejected(file, &source, "needs a fragment");
        }
        for source in [
            "html! { <p class={name}>{ for notes }<button /></p> }",
            "html! { <p><button /><>{ for notes.map(|note| { for _ in note {} }) }</></p> }",
            "html! { <p>if shown { { for notes } }</p> }",
            "html! { <p /> } { for (key, note) in notes { show(note) } }",
        ] {
            assert_eq!(violations(file, source), Vec::<String>::new());
        }
    }

    #[test]
    fn the_session_may_not_import_the_driver() {
        assert_rejected(
            "ui/runtime/session/mod.rs",
            "use super::driver;",
            "must not import driver",
        );
    }

    #[test]
    fn an_import_of_the_whole_crate_is_rejected() {
        assert_rejected("ui/model/mod.rs", "use crate::*;", "name the layer");
        assert_rejected("ui/model/mod.rs", "use crate as ui;", "name the layer");
    }

    #[test]
    fn a_module_without_a_layer_is_rejected() {
        assert_rejected("bench/mod.rs", "fn f() {}", "no layer is known for the module 'bench'");
    }

    #[test]
    fn a_browser_crate_in_native_code_is_rejected() {
        assert_rejected("sim/mod.rs", "use yew::prelude::*;", "yew");
        assert_rejected("disk/mod.rs", "use web_sys::Storage;", "web_sys");
        assert_rejected(
            "client/mod.rs",
            "gloo_timers::callback::Timeout::new(1, f);",
            "gloo_timers",
        );
        assert_rejected("trace/mod.rs", "#[wasm_bindgen] fn f() {}", "wasm_bindgen");
        assert_rejected("ui/features/diagram/picture.rs", "use yew::AttrValue;", "yew");
        assert_rejected("ui/features/sidebar/mod.rs", "use js_sys::Date;", "js_sys");
        assert_rejected("ui/platform/address.rs", "use web_sys::Location;", "web_sys");
        assert_rejected("ui/platform/screen_size.rs", "use web_sys::Window;", "web_sys");
        assert_rejected("ui/runtime/session/mod.rs", "use yew::Callback;", "yew");
    }

    #[test]
    fn a_style_attribute_is_rejected() {
        assert_rejected("ui/app/mod.rs", "html! { <p style={left(1)}>{ 2 }</p> }", "write ~style");
        assert_rejected("ui/app/mod.rs", "html! { <p style=\"left:0\" /> }", "write ~style");
        assert_rejected("ui/app/mod.rs", "html! { <p {style} /> }", "write ~style");
        let source = "let style = { 1 }; html! { <p ~style={style} class={style} /> }";
        assert_eq!(violations("ui/app/mod.rs", source), Vec::<String>::new());
    }

    #[test]
    fn a_browser_crate_in_browser_code_is_allowed() {
        for file in ["ui/app/mod.rs", "ui/features/diagram/component.rs", "disk/local_storage.rs"] {
            let source = "use yew::prelude::*; use web_sys::Storage; use gloo_timers::future;";
            assert_eq!(violations(file, source), Vec::<String>::new());
        }
    }

    #[test]
    fn the_layers_are_in_order() {
        for (position, (name, below)) in ENGINE.iter().enumerate() {
            let is_above = |import| ENGINE[position..].iter().any(|(name, _)| *name == import);
            assert!(!below.split(' ').any(is_above), "{name} imports upwards");
        }
    }
}
