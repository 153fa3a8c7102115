//! The order in which `raftbank lab` answers its questions.

use super::{Arguments, Exercise};
use raftbank_lab::Question;

/// Returns all questions: those that the flags ask, then that of the link, and then the others.
pub(super) fn in_order(arguments: &Arguments, exercise: &Exercise) -> [Question; 6] {
    // `--leader` comes last, because the flags above it need a leader for their own questions.
    let has_follower = arguments.follower.is_some();
    let by_flag = [
        (Question::Append, arguments.append.is_some() || has_follower),
        (Question::Repair, arguments.fast_backup || has_follower),
        (Question::Election, !arguments.down.is_empty()),
        (Question::Commit, arguments.term.is_some() || arguments.leader.is_some()),
        (Question::Repair, arguments.leader.is_some()),
    ];
    let by_flag =
        by_flag.into_iter().filter_map(|(question, is_asked)| is_asked.then_some(question));
    let asked: Vec<_> = by_flag.chain(exercise.link_question).collect();
    let mut questions = Question::ALL;
    questions.sort_by_key(|question| asked.iter().take_while(|other| *other != question).count());
    questions
}
