//! The Chain view's row for a server that refuses to start because its disk fails verification.

use super::{ChainBlock, Row};
use crate::base::Index;
use crate::sim::Down;
use crate::trace::StopReason;
use crate::ui::features::workspace::heights::IndexRange;
use crate::ui::model::queries::logs::{Held, Log, Logs};

/// Builds the row for the first such server, marking every block from the first invalid one on.
pub fn row(logs: &Logs, heights: &IndexRange) -> Option<Row> {
    let refuses = |log: &&Log| {
        let down = logs.world.node(log.id).and_then(|node| node.down());
        matches!(down, Some(Down::Stopped(StopReason::Unreadable(_))))
    };
    let log = logs.all.iter().find(refuses)?;
    let mut parent = logs.at(log, log.base).block().map(|block| block.hash());
    let mut first_fault = None;
    let mut blocks = Vec::new();
    for index in log.base.0 + 1..=log.last.0.min(heights.last) {
        // A changed block cannot be parsed, so it is drawn with the hash that it should have.
        let (block, is_changed) = match logs.at(log, Index(index)) {
            Held::Block(block) => (Some(block), false),
            Held::Damaged(_) => (logs.agreed(Index(index)), true),
            Held::Pruned | Held::Nothing => (None, false),
        };
        let Some(block) = block else { break };
        let is_orphan = parent.is_some_and(|hash| hash != block.header().parent);
        let fault = match first_fault {
            _ if is_changed => Some(("wrong", "hash mismatch".to_owned())),
            Some(first) => Some(("loose", format!("after block {first}"))),
            None => is_orphan.then(|| ("loose", "parent missing".to_owned())),
        };
        let mut shown = ChainBlock::new(&block, "", Some(log.id), false);
        if let Some(fault) = fault {
            (shown.state, shown.note) = fault;
            first_fault.get_or_insert(index);
        }
        parent = Some(block.hash());
        blocks.extend(heights.contains(index).then_some(shown));
    }
    Some(Row { name: format!("On {}’s disk", log.id), note: "refused at restart", blocks })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::scenario::{Scenario, library, prepare_exactly};
    use crate::ui::features::workspace::heights::Position;

    #[test]
    fn blocks_are_marked_from_the_first_invalid_one() {
        let text = library::find("what_a_hash_holds_together").unwrap().text();
        let lesson = prepare_exactly(&Scenario::parse(text).unwrap()).unwrap();
        let heights = Position::default().heights((1, 4), 4, None);
        let at = |step: usize| {
            let mut replay = lesson.steps[step].from.part_of(&lesson.run).replay().unwrap();
            while !replay.advance(1_000).unwrap() {}
            row(&Logs::of(replay.simulation().world()), &heights).map(|row| row.blocks)
        };
        let states = |blocks: &[ChainBlock]| blocks.iter().map(|it| it.state).collect::<Vec<_>>();
        assert_eq!(at(1), None);
        assert_eq!(states(&at(2).unwrap()), ["", "wrong", "loose", "loose"]);
        let mined_again = at(4).unwrap();
        assert_eq!(states(&mined_again), ["", "", "loose", "loose"]);
        assert!(mined_again[1].hash.to_string().starts_with("0005fdd3"));
    }
}
