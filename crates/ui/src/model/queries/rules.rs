//! User-facing text for the protocol rules that can be switched off: what each requires, and what
//! can go wrong without it. Also whether a bank is safe with the rules that it has.

use raftbank_bank::base::{Rule, Rules};
use raftbank_scenario::library::{self, Entry};

/// Returns the rule as an instruction to a server.
pub(crate) fn label(rule: Rule) -> &'static str {
    texts(rule)[0]
}

/// Says what can go wrong without the rule.
pub(crate) fn risk(rule: Rule) -> &'static str {
    texts(rule)[1]
}

/// Returns the lesson that shows that failure, if the library has one.
pub(crate) fn demo_lesson(rule: Rule) -> Option<&'static Entry> {
    library::find(&rule.name().replace('-', "_"))
}

/// Returns the rules that are reported as off. With both extensions off, a bank is Raft as in the paper,
/// and misses neither.
pub(crate) fn missing(rules: Rules) -> impl Iterator<Item = Rule> {
    let lacks_extensions = rules == rules.without_extensions();
    rules.off().filter(move |rule| !(lacks_extensions && Rule::EXTENSIONS.contains(rule)))
}

fn texts(rule: Rule) -> [&'static str; 2] {
    match rule {
        Rule::ElectionRestriction => [
            "Vote only for a chain at least as up to date as yours.",
            "A leader may lack a committed block.",
        ],
        Rule::CommitCurrentTerm => [
            "Count copies only for blocks of your own term.",
            "A committed payment can be replaced.",
        ],
        Rule::AppendConsistency => {
            ["Accept a block only if the one before it matches.", "Chains can drift apart."]
        }
        Rule::PersistentVote => {
            ["Save your vote before you send it.", "A server that crashes can vote twice."]
        }
        Rule::PersistentLog => {
            ["Save a block before you acknowledge it.", "A power cut can erase a payment."]
        }
        Rule::StepDown => {
            ["Step down as soon as you see a higher term.", "An old leader can go on leading."]
        }
        Rule::TermIncrease => {
            ["Start a new term when you ask for votes.", "One term can get two leaders."]
        }
        Rule::ReadConfirmation => [
            "Ask a majority if you still lead before you report a balance.",
            "A balance can be out of date.",
        ],
        Rule::ExactlyOnce => {
            ["Pay each request once, however often it arrives.", "A payment can be paid twice."]
        }
        Rule::ReceiptsInLog => [
            "Write a refusal into a block before you tell anybody.",
            "A refused payment can still go through.",
        ],
        Rule::Verification => [
            "Check every block before you accept it (not part of Raft).",
            "A block that was changed can get in.",
        ],
        Rule::JointConsensus => [
            "When members change, ask a majority of the old and of the new ones.",
            "Two groups can both be the majority.",
        ],
        Rule::PreVote => [
            "Ask if you could win before you start a term (an extension).",
            "A server that returns can unseat the leader.",
        ],
        Rule::CheckQuorum => [
            "Stop leading when no majority answers (an extension).",
            "An isolated leader keeps leading.",
        ],
        Rule::OpeningBlock => {
            ["Start your term with a block of your own.", "Older payments can wait for a new one."]
        }
        Rule::Signatures => [
            "Sign every payment, vote, block and answer (not part of Raft).",
            "A lie can’t be proved.",
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_papers_raft_misses_no_rule() {
        let one = Rules::ALL_ON.without(Rule::PreVote);
        let paper = Rules::ALL_ON.without_extensions();
        let broken = paper.without(Rule::PersistentVote);
        let all = [Rules::ALL_ON, one, paper, broken];
        assert_eq!(all.map(|rules| missing(rules).count()), [0, 1, 0, 1]);
        assert_eq!(all.map(Rules::are_safe), [true, true, true, false]);
    }
}
