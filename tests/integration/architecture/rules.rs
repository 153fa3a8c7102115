//! What each module may import, and what none may use.

use super::scan::{Token, crate_paths, tokens};

/// The engine's modules, each with those that it may import besides [`EVERYWHERE`].
const ENGINE: &[(&str, &str)] = &[
    ("base", ""),
    ("sign", ""),
    ("bank", "sign"),
    ("chain", "sign bank"),
    ("audit", "sign bank chain"),
    ("disk", ""),
    ("channel", ""),
    ("client", "sign bank"),
    ("server", "raft sign bank chain audit disk"),
    ("action", "bank disk channel"),
    ("trace", "raft sign bank chain disk channel client server action"),
    ("check", "raft sign bank chain audit disk client server action trace"),
    ("sim", "raft view sign bank chain audit disk channel client server action trace check"),
    ("why", "raft view sign bank chain audit disk channel client server action trace sim"),
    (
        "scenario",
        "raft view sign bank chain audit disk channel client server action trace check sim why",
    ),
];

const EVERYWHERE: [&str; 4] = ["base", "input", "legacy", "text"];

/// The layers of the page. Each imports only from those before it.
const PAGE: [&str; 8] =
    ["platform", "text", "widgets", "model", "features", "runtime", "app", "compat"];

/// Paths that may use browser crates, besides components. The page's other files are tested natively.
const BROWSER_PLACES: [&str; 6] = [
    "disk/local_storage.rs",
    "ui/platform/",
    "ui/widgets/",
    "ui/features/share/picture.rs",
    "ui/runtime/driver/",
    "ui/app/",
];

/// Crates that exist in a browser alone; and all whose name starts with `gloo`.
const BROWSER_CRATES: [&str; 6] =
    ["js_sys", "serde_wasm_bindgen", "wasm_bindgen", "wasm_bindgen_futures", "web_sys", "yew"];

/// What is wrong in one source; `file` is its path under `src`.
pub fn violations(file: &str, source: &str) -> Vec<String> {
    let tokens = tokens(source);
    let mut found = Vec::new();
    if file.starts_with("ui/") {
        found.extend(page_imports(file, &tokens));
    } else if file.contains('/') && !file.starts_with("legacy/") {
        found.extend(engine_imports(file, &tokens));
    }
    found.extend(browser_crates(file, &tokens));
    if tokens.iter().any(|token| token.text == "html") {
        found.extend(style_attributes(&tokens));
    }
    found.into_iter().map(|(line, what)| format!("src/{file}:{line}: {what}")).collect()
}

type Violation = (usize, String);

fn engine_imports(file: &str, tokens: &[Token]) -> Vec<Violation> {
    let module = module_of(file);
    let own = &module[0];
    let Some((_, below)) = ENGINE.iter().find(|(name, _)| name == own) else {
        return vec![(1, format!("no layer is known for the module '{own}'"))];
    };
    let mut found = Vec::new();
    for path in crate_paths(tokens, &module) {
        match path.segments.first().map(String::as_str) {
            None | Some("*") => {
                found.push((path.line, "the whole crate is imported: name the module".to_owned()));
            }
            Some(name)
                if name != own && !below.split(' ').chain(EVERYWHERE).any(|it| it == name) =>
            {
                found.push((path.line, format!("{own} must not know {name}")));
            }
            Some(_) => {}
        }
    }
    found
}

/// Tests may compare one feature with another.
fn page_imports(file: &str, tokens: &[Token]) -> Vec<Violation> {
    let layer = |part: &str| PAGE.iter().position(|layer| *layer == part);
    let module = module_of(file);
    let is_test = module.iter().any(|name| name.ends_with("tests") || name == "testing");
    let Some(own) = module.get(1).filter(|_| !is_test) else { return Vec::new() };
    if layer(own).is_none() {
        return vec![(1, format!("no layer is known for the module '{own}'"))];
    }
    let paths = crate_paths(tokens, &module).into_iter();
    let wrong = paths.filter_map(|path| match &path.segments[..] {
        [ui, part, ..] if ui == "ui" && part != own && layer(part) >= layer(own) => {
            Some((path.line, format!("{own} must not know {part}")))
        }
        _ => None,
    });
    wrong.collect()
}

/// The path of the module that a file holds: `["bank", "request"]` for `bank/request.rs`.
fn module_of(file: &str) -> Vec<String> {
    let stem = file.strip_suffix(".rs").unwrap_or(file);
    let stem = stem.strip_suffix("/mod").unwrap_or(stem);
    stem.split('/').map(str::to_owned).collect()
}

/// The published page's Content-Security-Policy lets nobody set styles by an attribute: a component
/// sets the property, `~style={…}`.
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

fn browser_crates(file: &str, tokens: &[Token]) -> Vec<Violation> {
    let is_component = file.starts_with("ui/") && file.contains("/component");
    if is_component || BROWSER_PLACES.iter().any(|place| file.starts_with(place)) {
        return Vec::new();
    }
    let is_browser_crate = |token: &&Token| {
        BROWSER_CRATES.contains(&token.text.as_str()) || token.text.starts_with("gloo")
    };
    tokens
        .iter()
        .filter(is_browser_crate)
        .map(|token| (token.line, format!("{} belongs to the page", token.text)))
        .collect()
}

mod tests {
    use super::*;

    /// Whether exactly one violation is found, and it says this.
    fn fires(file: &str, source: &str, what: &str) {
        let found = violations(file, source);
        assert_eq!(found.len(), 1, "{source}: {found:?}");
        assert!(found[0].contains(what), "{source}: {found:?}");
    }

    #[test]
    fn an_upward_import_fires() {
        fires("bank/request.rs", "\nuse crate::raft::Raft;", "src/bank/request.rs:2: bank must");
        fires("ui/text/link.rs", "use crate::ui::features::lab;", "text must not know features");
        fires("ui/model/mod.rs", "use super::runtime::session;", "model must not know runtime");
        fires("disk/mod.rs", "mod tests { use super::super::raft::Raft; }", "disk must not know");
        fires("check/mod.rs", "fn f(world: &crate::sim::World) {}", "check must not know sim");
        fires("channel/mod.rs", "use crate::client::Client;", "channel must not know client");
        fires("base/mod.rs", "use crate::*;", "the whole crate");
        fires("base/mod.rs", "use crate as it;", "the whole crate");
    }

    #[test]
    fn a_downward_import_does_not() {
        for (file, source) in [
            ("bank/request.rs", "use super::Ledger; use crate::base::{AccountId, ClientId};"),
            ("server/mod.rs", "use crate::{bank, chain::Block, disk, raft::{self, Raft}};"),
            ("sim/world.rs", "use crate::check::Judges; /* crate::ui */ // crate::scenario"),
            ("ui/features/diagram/cluster.rs", "use crate::scenario::Library;"),
        ] {
            assert_eq!(violations(file, source), Vec::<String>::new());
        }
    }

    #[test]
    fn a_module_without_a_layer_fires() {
        fires("bench/mod.rs", "fn f() {}", "no layer is known for the module 'bench'");
    }

    #[test]
    fn a_browser_in_the_engine_fires() {
        fires("sim/mod.rs", "use yew::prelude::*;", "yew");
        fires("disk/mod.rs", "use web_sys::Storage;", "web_sys");
        fires("client/mod.rs", "gloo_timers::callback::Timeout::new(1, f);", "gloo_timers");
        fires("trace/mod.rs", "#[wasm_bindgen] fn f() {}", "wasm_bindgen");
        fires("ui/features/diagram/picture.rs", "use yew::AttrValue;", "yew");
        fires("ui/features/sidebar/mod.rs", "use js_sys::Date;", "js_sys");
    }

    #[test]
    fn a_style_attribute_fires() {
        fires("ui/app.rs", "html! { <p style={left(1)}>{ 2 }</p> }", "write ~style");
        fires("ui/app.rs", "html! { <p style=\"left:0\" /> }", "write ~style");
        fires("ui/app.rs", "html! { <p {style} /> }", "write ~style");
        let source = "let style = { 1 }; html! { <p ~style={style} class={style} /> }";
        assert_eq!(violations("ui/app/mod.rs", source), Vec::<String>::new());
    }

    #[test]
    fn a_browser_in_the_page_does_not() {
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
