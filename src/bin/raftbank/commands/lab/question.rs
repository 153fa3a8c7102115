//! The questions of `raftbank lab`, and the order in which they are answered.

use super::{Arguments, Exercise};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Question {
    Election,
    Safety,
    Occurrence,
    Commit,
    Append,
    Repair,
}

impl Question {
    /// The questions in their usual order, each with its value for `ask` in a link.
    const ALL: [(Self, &str); 6] = [
        (Self::Election, "election"),
        (Self::Safety, "safe"),
        (Self::Occurrence, "occur"),
        (Self::Commit, "commit"),
        (Self::Append, "append"),
        (Self::Repair, "repair"),
    ];

    pub fn from_key(wanted: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|(_, key)| *key == wanted).map(|(question, _)| question)
    }
}

/// Returns all questions: those that the flags ask, then that of the link, and then the others.
pub fn in_order(arguments: &Arguments, exercise: &Exercise) -> [Question; 6] {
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
    let mut questions = Question::ALL.map(|(question, _)| question);
    questions.sort_by_key(|question| asked.iter().take_while(|other| *other != question).count());
    questions
}
