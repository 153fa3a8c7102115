//! The lesson editor's reference for the scenario language, by example. Tests check that every
//! example parses, and that every keyword suggested by the parser's errors has an example.

/// A collapsible section of the reference.
pub(crate) struct Section {
    pub name: &'static str,
    /// Pairs of related examples, one per line, and their meaning.
    pub rows: &'static [(&'static str, &'static str)],
}

pub(crate) const SECTIONS: [Section; 6] = [
    Section {
        name: "Lessons",
        rows: &[
            ("# One server may fail.", "a comment; as the first line, the conclusion"),
            ("title \"A crash\"", "the title; avoid spoilers"),
            (
                "cluster servers=3 leader=S1 off=pre-vote,check-quorum",
                "the cluster, here with Raft as in the paper; after a step, another run",
            ),
            ("seek seed 1-99 where S1 leads within 2s", "finds a seed for a lucky event"),
            ("label S1 \"(a)\"", "a mark beside a server's log, as in a paper's figure"),
            ("step \"S1 leads.\"\nbecause \"It won.\"", "a short statement, and its reason"),
            (
                "point \"S1\" at S1",
                "links these words to a thing: a server, a client, S1 log, S1 block 2, block 2, S2 nextIndex, leader, followers, term or logs",
            ),
            ("spotlight S1 Alice", "highlights servers and clients"),
            ("caption \"A leader.\"", "replaces the statement on a projector"),
            ("show ledger", "shows the logs; or chain, compare, or race 30% 5"),
            ("expect S1 leads", "what must be true now"),
            (
                "predict \"Who leads next?\"\nanswer \"Nobody\" if no leader\nanswer \"Another\" if a leader intended\nbecause \"They vote.\"",
                "a question; one answer must hold when the step ends. If you mark one as intended, Play checks that it is that one",
            ),
            ("run 2s\nrun until a leader within 5s", "lets time pass"),
            ("later", "ends the step; the rest is not watched"),
            ("know \"Others take over.\"", "the last sentence"),
            ("check\nwhy no leader", "prints a verdict or a reason in the terminal"),
        ],
    },
    Section {
        name: "Challenges",
        rows: &[
            ("goal \"Stop it.\" reach no leader for 2s within 30s", "the task, after the set-up"),
            ("forbid crash\nforbid more than 2 cut", "bans or limits an action"),
            ("hint \"Whom does it need?\"", "shown on request"),
            ("success \"No majority.\"", "why any solution works"),
            ("solution", "the rest must reach the goal"),
        ],
    },
    Section {
        name: "Actions",
        rows: &[
            ("Alice: transfer Bob 4 via S2\nAlice: balance", "clients"),
            ("crash S1 S2\nrestart S1\nstop S1\npause S1\nresume S1", "servers, one or several"),
            ("crash leader", "in any action, the server that leads at that moment"),
            (
                "isolate S1\npartition S1 | S2 S3\ncut S1 -> S2\nmend S1 -> S2\nunite\nheal",
                "network faults; unite ends a partition, heal restores every link",
            ),
            (
                "network delay=10ms-30ms loss=10%\nlink S1 -> S2 delay=200ms-500ms",
                "a worse network",
            ),
            ("drop m12\ndelay m12 200ms\nduplicate m12\ntamper S1 -> S2", "single messages"),
            (
                "nudge S1\ntransfer leadership S2\nmembers S1-S2 learners S3\nsnapshot S1",
                "running the cluster; nudge starts an election",
            ),
            (
                "clock S1 105%\ndisk S1 800ms\nfill disk S1\nedit S1 block/2 \"…\"\nchange S1 block/2 '4' to '5'\nrepair S1\ncancel repair S1\nlie S3 two-chains",
                "faulty machines",
            ),
            ("load 20/s\nchaos hostile", "automatic payments and faults"),
        ],
    },
    Section {
        name: "Conditions",
        rows: &[
            ("a leader\nno leader\nall answered\nall agree\nquiet\nmembers S1-S2", "the cluster"),
            ("Alice 6\ntotal 20", "balances"),
            (
                "Alice answered\nAlice retries\nAlice #1 pending\nAlice #1 committed\nAlice #1 refused\nAlice #1 balance 6",
                "requests",
            ),
            ("Alice < 10\nS1 term > 1\nS1 log != 3", "comparisons: <, <=, =, !=, >=, >"),
            ("broken \"Election Safety\"", "an invariant was violated"),
            ("not S1 leads and S2 up or quiet", "not, and, or bind in this order"),
        ],
    },
    Section {
        name: "Conditions on a server",
        rows: &[
            ("S1 up\nS1 down\nS1 mining\nS1 convicted", "its state"),
            ("S1 leads\nS1 campaigns\nS1 follows S2\nS1 term 2\nS1 voted S2", "elections"),
            ("S1 has 3\nS1 commits 3", "its log, or its commit index, reaches 3"),
            ("S1 Alice 6", "a balance in its own ledger"),
            ("S1 log 3", "its log ends at 3"),
            ("S1 mined 3\nS1 dropped 3", "it wrote or discarded a block 3"),
        ],
    },
    Section {
        name: "Settings of a cluster",
        rows: &[
            ("servers=5 spares=1 clients=3 leader=S1 seed=7", "who takes part"),
            ("balance=100 Bob=10 history=Alice,Bob,4", "opening balances, earlier payments"),
            ("off=pre-vote,check-quorum", "Raft as in the paper"),
            ("on=signatures", "switches a rule on"),
            ("election=300ms-600ms heartbeat=50ms timeout=500ms", "timers"),
            ("delay=10ms-30ms loss=0% duplication=0% corruption=0%", "the network"),
            ("difficulty=12 attempts=100000 block=3 mempool=64", "mining"),
            ("sync=1ms compact=64 quota=20000", "disks and snapshots"),
            ("revision=1 identity=1f3a", "the engine and keys of a saved run"),
        ],
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_scenario::{Scenario, parse_action};

    fn examples(section: &Section) -> impl Iterator<Item = &'static str> {
        section.rows.iter().flat_map(|(examples, _)| examples.lines())
    }

    #[test]
    fn every_example_parses_in_context() {
        const HEAD: &str = "# A claim.\ncluster servers=3\n";
        let [lessons, challenges, actions, conditions, of_server, settings] = &SECTIONS;
        let whole = |section| examples(section).collect::<Vec<_>>().join("\n");
        let mut texts = vec![whole(lessons), format!("{HEAD}{}", whole(challenges))];
        for (section, before) in [
            (actions, HEAD.to_owned()),
            (conditions, format!("{HEAD}expect ")),
            (of_server, format!("{HEAD}expect ")),
            (settings, "# A claim.\ncluster ".to_owned()),
        ] {
            texts.extend(examples(section).map(|example| format!("{before}{example}")));
        }
        for text in texts {
            assert_eq!(Scenario::parse(&text).err(), None, "{text}");
        }
    }

    #[test]
    fn every_keyword_in_parser_errors_has_an_example() {
        // Words in the error messages that are not keywords.
        const PROSE: &str = "expected an action client colon such as condition the like what server \
                             does account s state status opening became of request";
        let words = |text: &str| -> Vec<String> {
            let words = text.split(|letter: char| !letter.is_ascii_alphabetic());
            words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
        };
        let rows = SECTIONS.iter().flat_map(|section| section.rows);
        let known: Vec<String> =
            rows.flat_map(|(examples, _)| words(examples)).chain(words(PROSE)).collect();
        let errors = ["cluster x=1", "expect ?", "expect S1 x", "expect Alice #1 x"]
            .map(|wrong| Scenario::parse(&format!("# A claim.\n{wrong}")).unwrap_err());
        for error in errors.into_iter().chain(parse_action("x").err()) {
            let message = error.message;
            let offered = words(message.split(", found").next().unwrap());
            assert!(offered.len() > 8, "{message}");
            let missing: Vec<_> = offered.iter().filter(|word| !known.contains(word)).collect();
            assert!(missing.is_empty(), "{missing:?} of: {message}");
        }
    }
}
