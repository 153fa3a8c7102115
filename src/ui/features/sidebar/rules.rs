//! Which rules a lesson lacks. Pre-vote and check-quorum are extensions: with both off, and nothing
//! else, a lesson shows Raft as the paper has it.

use crate::base::{Rule, Rules};

const EXTENSIONS: [Rule; 2] = [Rule::PreVote, Rule::CheckQuorum];

/// How many rules the top bar reports as off.
pub(super) fn count_off(rules: Rules, is_lesson: bool) -> usize {
    if is_lesson { missing(rules).count() } else { rules.off().count() }
}

/// The rules that are off to show what they are for. An extension counts only if it is off alone.
pub(super) fn missing(rules: Rules) -> impl Iterator<Item = Rule> {
    rules.off().filter(move |rule| !(lacks_extensions(rules) && EXTENSIONS.contains(rule)))
}

/// True if no rule is off that a safety property depends on.
pub(super) fn are_safe(rules: Rules) -> bool {
    rules.off().all(|rule| EXTENSIONS.contains(&rule))
}

fn lacks_extensions(rules: Rules) -> bool {
    EXTENSIONS.iter().all(|rule| !rules.is_on(*rule))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lesson_without_both_extensions_is_the_paper() {
        let one = Rules::ALL_ON.without(Rule::PreVote);
        let paper = one.without(Rule::CheckQuorum);
        let broken = paper.without(Rule::PersistentVote);
        assert_eq!([Rules::ALL_ON, one, paper, broken].map(|it| count_off(it, true)), [0, 1, 0, 1]);
        assert_eq!(count_off(paper, false), 2);
        assert_eq!([one, paper, broken].map(are_safe), [true, true, false]);
    }
}
