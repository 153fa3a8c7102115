//! Tests which message a press selects where two of them overlap.

use super::super::motion::{End, Mark, MarkKind, endpoints};
use super::super::shapes::message_at;
use super::*;
use raftbank_bank::base::MessageId;

const FIRST: MessageId = MessageId(1);
const SECOND: MessageId = MessageId(2);

const LARGE: [MarkKind; 6] = [
    MarkKind::Block(1),
    MarkKind::Stored(1),
    MarkKind::VoteRequest,
    MarkKind::Vote,
    MarkKind::Payment,
    MarkKind::PaymentReply,
];

/// Puts two messages on a link, `gap` apart, and presses at `offset` from the first towards the
/// second. Both lengths are multiples of the message size.
fn press(
    kinds: [MarkKind; 2],
    gap: f64,
    offset: f64,
    selected: Option<MessageId>,
) -> Option<MessageId> {
    let diagram = diagram(&simulation(5, 42));
    let (placements, size) = (diagram.placements(), diagram.layout.sizes.message);
    let (from, to) = (End::Server(0), End::Server(2));
    let first = Mark { message: FIRST, from, to, part: 0.3, kind: kinds[0], number: 2 };
    let (start, end) = endpoints(&first, &diagram, &placements).unwrap();
    let part = |length: f64| first.part + length * size / start.distance(end);
    let second = Mark { message: SECOND, part: part(gap), kind: kinds[1], ..first };
    let point = start.towards(end, part(offset));
    let [one, other] = [vec![first, second], vec![second, first]].map(|marks| {
        let motion = Motion { marks, dials: Vec::new(), ..Motion::default() };
        message_at(point, 2.0 * size, &diagram, &placements, &motion, selected)
    });
    assert_eq!(one, other, "the order of sending must not matter");
    one
}

#[test]
fn a_hidden_message_does_not_take_the_press() {
    for kind in LARGE {
        assert_eq!(
            press([kind, MarkKind::HeartbeatReply], 0.3, 0.3, None),
            Some(FIRST),
            "{kind:?}"
        );
    }
}

#[test]
fn a_message_beside_a_larger_one_can_be_pressed() {
    for kind in LARGE {
        assert_eq!(press([kind, MarkKind::Heartbeat], 1.6, 1.6, None), Some(SECOND), "{kind:?}");
    }
}

#[test]
fn the_selected_message_is_on_top() {
    let kinds = [MarkKind::Block(1), MarkKind::Heartbeat];
    assert_eq!(press(kinds, 0.3, 0.1, Some(SECOND)), Some(SECOND));
    assert_eq!(press(kinds, 0.3, 0.9, Some(SECOND)), Some(FIRST));
}

#[test]
fn the_nearer_of_two_blocks_takes_the_press() {
    assert_eq!(press([MarkKind::Block(1); 2], 0.6, 0.2, None), Some(FIRST));
    assert_eq!(press([MarkKind::Block(1); 2], 0.6, 0.4, None), Some(SECOND));
}

#[test]
fn a_miss_selects_the_nearest_message_in_reach_and_never_a_lost_one() {
    let kinds = [MarkKind::Heartbeat, MarkKind::Lost];
    assert_eq!(press(kinds, 1.5, 1.5, None), Some(FIRST));
    assert_eq!(press(kinds, 2.5, 2.5, None), None);
}
