//! Finds import cycles among the direct children of each layer of the page, such as two features
//! that import each other.
//!
//! The graph is built from the sources, so there is no table to maintain. Test files are excluded.
//! A layer's own `mod.rs` is not a node, so an import of an item that it re-exports is not followed.

use super::rules::{is_test, module_of};
use super::scan::{crate_paths, tokens};
use std::collections::{BTreeMap, BTreeSet};

/// For each module, such as `features::lab`, the siblings that it imports, each with the location
/// of one such import.
type Graph = BTreeMap<String, BTreeMap<String, String>>;

/// Describes one cycle, with a line for each import in it. `sources` are pairs of a path under
/// `src` and the file's text.
pub(super) fn find(sources: &[(String, String)]) -> Option<String> {
    let graph = import_graph(sources);
    let mut acyclic = BTreeSet::new();
    let cycle =
        graph.keys().find_map(|start| visit(&graph, start, &mut Vec::new(), &mut acyclic))?;
    let describe =
        |edge: &[&str]| format!("{} imports {} at {}", edge[0], edge[1], graph[edge[0]][edge[1]]);
    Some(cycle.windows(2).map(describe).collect::<Vec<_>>().join("\n"))
}

pub(super) fn import_graph(sources: &[(String, String)]) -> Graph {
    let mut graph = Graph::new();
    for (file, source) in sources {
        let module = module_of(file);
        let [layer, child, ..] = &module[..] else { continue };
        if is_test(&module) {
            continue;
        }
        let imports = graph.entry(format!("{layer}::{child}")).or_default();
        for path in crate_paths(&tokens(source), &module) {
            if let Some([sibling, ..]) = path.segments.strip_prefix(&module[..1])
                && sibling != child
            {
                let location = format!("{file}:{}", path.line);
                imports.entry(format!("{layer}::{sibling}")).or_insert(location);
            }
        }
    }
    graph
}

/// Searches depth-first from `module`, which was reached through `stack`. Returns a cycle with its
/// first module repeated at the end. `acyclic` collects the modules that lead to no cycle.
fn visit<'a>(
    graph: &'a Graph,
    module: &'a str,
    stack: &mut Vec<&'a str>,
    acyclic: &mut BTreeSet<&'a str>,
) -> Option<Vec<&'a str>> {
    if let Some(start) = stack.iter().position(|earlier| *earlier == module) {
        return Some([&stack[start..], &[module]].concat());
    }
    if acyclic.contains(module) {
        return None;
    }
    let mut imports = graph.get(module)?.keys();
    stack.push(module);
    let cycle = imports.find_map(|import| visit(graph, import, stack, acyclic));
    stack.pop();
    if cycle.is_none() {
        acyclic.insert(module);
    }
    cycle
}

mod tests {
    use super::*;

    fn cycle(sources: &[(&str, &str)]) -> Option<String> {
        let owned = sources.iter().map(|&(file, source)| (file.to_owned(), source.to_owned()));
        find(&owned.collect::<Vec<_>>())
    }

    #[test]
    fn a_cycle_is_reported_with_its_imports() {
        let found = cycle(&[
            ("features/diagram/mod.rs", "use super::lab;"),
            ("features/lab/view.rs", "use crate::features::learn::Lesson;"),
            ("features/learn/mod.rs", "\nuse super::{palette, share};"),
            ("features/share/mod.rs", "fn f() { super::lab::open() }"),
        ]);
        let expected = [
            "features::lab imports features::learn at features/lab/view.rs:1",
            "features::learn imports features::share at features/learn/mod.rs:2",
            "features::share imports features::lab at features/share/mod.rs:1",
        ];
        assert_eq!(found, Some(expected.join("\n")));
    }

    #[test]
    fn shared_imports_tests_and_equal_names_in_other_layers_are_not_cycles() {
        let found = cycle(&[
            ("features/lab/mod.rs", "use super::{learn, workspace}; use self::view::View;"),
            ("features/learn/mod.rs", "use super::workspace;"),
            ("features/workspace/mod.rs", "use crate::model::lab;"),
            ("features/workspace/tests.rs", "use crate::features::lab;"),
        ]);
        assert_eq!(found, None);
    }
}
