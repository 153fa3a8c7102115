//! The page's own diagram and logs, drawn from a parsed log.

use raftbank_ui::features::diagram::motion::Dial;
use raftbank_ui::features::diagram::{ClusterDiagram, draw};
use raftbank_ui::features::logs::{CellState, LogRows};
use raftbank_ui::model::selection::{DiagramState, Emphasis};

#[test]
fn a_parsed_log_is_drawn_without_inventing_what_it_omits() {
    let log = b"10 VOTE S1 -> S2 term=4\n20 LEAD S1 term=4\n30 STORE S1 index=1 term=4\n";
    let report = raftbank_logs::examine(log).unwrap();
    assert_eq!(report.view_at(15_000).leadership(), raftbank_view::Leadership::Unknown);
    let mut view = report.view_at(30_000);
    view.servers[0].name = "<b>".to_owned();

    let diagram =
        ClusterDiagram::draw(&view, None, &DiagramState::default(), &Emphasis::default(), None);
    let notes: Vec<_> = diagram
        .servers
        .iter()
        .map(|server| (server.condition.word(), server.note.as_deref()))
        .collect();
    assert_eq!(notes, [("leader", Some("term 4")), ("role unknown", None)]);
    assert!(
        draw::server(&diagram.servers[0], true, Dial::Still, &diagram.layout.sizes)
            .contains("&lt;b")
    );
    let rows = LogRows::of_parsed(&view, (900, 250)).rows;
    assert_eq!(rows[0].cells[0].description, "<b>, block 1: term 4, not known to be committed");
    assert!(rows[1].cells.iter().all(|cell| cell.state == CellState::Unknown));
}
