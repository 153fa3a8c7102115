//! What the search says about changes whose effect is known.

use super::{changed, failure, search_briefly};
use crate::search::{FULL_BUDGET, search_within};
use crate::{FIGURE_2, Failure, Property, SUGGESTIONS, Suggestion, script_of_link};
use expect_test::expect_file;
use test_effort::{effort, on_all_cores};

/// Each harmful suggestion with its first failure, the servers, and the most steps that it may
/// take.
const HARMFUL: [(&str, &[Property], u8, usize); 11] = [
    ("commit-old-term", &[Property::LeaderCompleteness], 3, 7),
    ("vote-by-length", &[Property::LeaderCompleteness], 3, 6),
    ("vote-only-for-longer", &[Property::Progress], 3, 5),
    ("forget-vote", &[Property::ElectionSafety], 3, 3),
    ("forget-log", &[Property::LeaderCompleteness], 3, 5),
    ("truncate-always", &[Property::LeaderCompleteness], 3, 6),
    ("commit-without-min", &[Property::ScriptError], 3, 4),
    ("count-vote-twice", &[Property::ElectionSafety], 5, 3),
    ("stale-append-reply", &[Property::ScriptError], 3, 12),
    ("no-prev-term-check", &[Property::LogMatching, Property::StateMachineSafety], 3, 7),
    ("answer-before-commit", &[Property::Durability], 3, 3),
];

pub(super) fn story(failure: &Failure) -> String {
    let mut lines = Vec::new();
    for (number, moment) in (1..).zip(&failure.steps) {
        let marks: String = failure.marks(number).iter().map(|mark| format!(" [{mark}]")).collect();
        lines.push(format!("{number}. {}{marks}", moment.sentence));
    }
    lines.extend([&failure.evidence].into_iter().chain(&failure.loss).cloned());
    lines.push(format!("Unchanged: {}", failure.unchanged[failure.deciding_step - 1].sentence));
    lines.extend(failure.differences.iter().cloned());
    lines.join("\n")
}

#[test]
fn each_harmful_suggestion_fails_in_its_known_way() {
    let mut stories = String::new();
    for (name, properties, servers, steps) in HARMFUL {
        let failure = failure(&script_of_link(name).unwrap());
        assert!(properties.contains(&failure.property), "{name}: {:?}", failure.property);
        assert_eq!(failure.servers, servers, "{name}");
        assert!(failure.failing_step <= steps, "{name}: {}", failure.failing_step);
        assert!(!failure.is_shortest || failure.failing_step <= 4, "{name}: nothing proves that");
        stories += &format!("# {name}\n{}\n\n", story(&failure));
    }
    expect_file!["stories.txt"].assert_eq(&stories);
}

#[test]
fn no_other_suggestion_is_accused() {
    let others =
        SUGGESTIONS.iter().filter(|other| HARMFUL.iter().all(|(name, ..)| *name != other.name));
    assert_eq!(others.clone().count(), 3);
    let budget = effort(FULL_BUDGET / 10, FULL_BUDGET);
    for suggestion in others {
        assert_ne!(suggestion.script(), FIGURE_2);
        let report = search_within(&suggestion.script(), 0, budget, &mut |_| {}).unwrap();
        assert_eq!(report.failure, None, "{}", suggestion.name);
        assert_eq!(&*report.searched.servers, &[3, 4, 5][..]);
        // A smaller budget may run out before every short run has been tried.
        if budget == FULL_BUDGET {
            assert_eq!(report.searched.exhaustive_steps, 3);
        }
        assert!(!(report.headline() + &report.searched.description()).contains("safe"));
    }
}

/// Returns Figure 2 with two suggested changes.
fn combined(first: &Suggestion, second: &Suggestion) -> String {
    // Three suggestions replace the same list, so their pairs are written out.
    let persistent = match (first.name, second.name) {
        ("forget-vote", "keep-commit-index") => r#""log", "commitIndex"]"#,
        ("forget-vote", "forget-log") => "]",
        ("keep-commit-index", "forget-log") => r#""votedFor", "commitIndex"]"#,
        _ => return second.applied_to(&first.script()),
    };
    changed(r#""votedFor", "log"]"#, persistent)
}

/// No suggestion cures another. A small run takes every seventh pair.
#[test]
fn a_pair_of_suggestions_fails_if_either_does_exhaustively() {
    let is_harmful =
        |suggestion: &Suggestion| HARMFUL.iter().any(|(name, ..)| *name == suggestion.name);
    let pairs = SUGGESTIONS.iter().enumerate().flat_map(|(position, first)| {
        SUGGESTIONS[position + 1..].iter().map(move |second| (first, second))
    });
    on_all_cores(pairs.step_by(effort(7, 1)), |(first, second)| {
        let names = format!("{} and {}", first.name, second.name);
        let script = combined(first, second);
        assert!(script != first.script() && script != second.script(), "{names} don’t combine");

        let must_fail = is_harmful(first) || is_harmful(second);
        let budget = if must_fail { FULL_BUDGET } else { effort(FULL_BUDGET / 10, FULL_BUDGET) };
        let report = search_within(&script, 0, budget, &mut |_| {}).unwrap();
        assert_eq!(report.failure.is_some(), must_fail, "{names}: {}", report.headline());
    });
}

#[test]
fn a_step_names_only_the_entries_that_it_changes() {
    let overwrites = changed("this.log.delete_from(index);", "this.log[index] = entry;");
    let failure = failure(&overwrites);
    let step = failure.failing_step - 1;
    let sentence = &failure.steps[step].sentence;

    // The server that is overwritten keeps an entry behind the one that it replaces.
    let mut servers = failure.steps[step - 1].servers.iter().zip(&failure.steps[step].servers);
    let (old, new) = servers.find(|(old, new)| old.log.first() != new.log.first()).unwrap();
    assert_eq!((old.log.len(), &old.log[1]), (2, &new.log[1]));
    let expected = format!("{} replaces Alice’s payment with Erin’s payment.", new.name);
    assert!(sentence.ends_with(&expected), "{sentence}");
}

#[test]
fn a_step_tells_entries_with_the_same_payment_apart_by_their_terms() {
    let restamps = "this.role = \"leader\";
        for i in 1..=this.log.lastIndex {
            this.log[i] = #{ term: this.currentTerm, command: this.log[i].command };
        }";
    let script = changed("this.role = \"leader\";", restamps);
    let story = story(&failure(&script));
    assert!(story.contains("replaces Alice’s payment of term 1"), "{story}");
}

#[test]
#[ignore = "takes over a minute; `cargo xtask test --explore` runs it"]
fn unchanged_raft_passes_ten_million_steps() {
    let (mut steps, mut seed) = (0, 0);
    while steps < 10_000_000 {
        let report = crate::search(FIGURE_2, seed, |_| {}).unwrap();
        assert_eq!(report.failure, None, "seed {seed}");
        steps += report.searched.steps;
        seed += 1;
    }
}

#[test]
fn each_other_check_can_fail() {
    let all = "return count == this.peers.len() + 1;";
    let persistent = r#""log", "lastApplied", "commitIndex"]"#;
    let clearing = "    this.log.delete_from(this.commitIndex + 1);\n    this.log.append(#{ term: this.currentTerm, command: command";
    let twice = "apply(this.lastApplied, entry); apply(this.lastApplied, entry);";
    for (old, new, property, evidence) in [
        ("return count > (this.peers.len() + 1) / 2;", all, Property::Progress, "no leader"),
        ("(this.peers.len() + 1) / 2", "this.peers.len() / 2", Property::ElectionSafety, "both"),
        (r#""log"]"#, persistent, Property::AppliedInOrder, "its bank lacks"),
        ("apply(this.lastApplied, entry);", twice, Property::AppliedInOrder, "a second time"),
        (
            "    this.log.append(#{ term: this.currentTerm, command: command",
            clearing,
            Property::LeaderAppendOnly,
            "index 1",
        ),
        (
            "term: this.currentTerm, command",
            "term: 1, command",
            Property::Progress,
            "no leader answers",
        ),
        (
            "if this.role != \"leader\" { return; }\n    this.log",
            "this.log",
            Property::LogMatching,
            "index 1",
        ),
        ("this.role = \"follower\"; }", "throw \"boom\"; }", Property::ScriptError, "“boom”"),
    ] {
        let failure = failure(&changed(old, new));
        assert_eq!(failure.property, property, "{new}: {}", failure.evidence);
        assert!(failure.evidence.contains(evidence), "{new}: {}", failure.evidence);
    }
}

/// Each sends messages or keeps state in ways that Figure 2 doesn't.
#[test]
fn other_ways_to_write_raft_are_not_accused() {
    let eager = "command: command });\n    for peer in this.peers { this.on_heartbeat(peer, 9); }";
    let median = "let held = this.matchIndex.values(); held.push(this.log.lastIndex); held.sort();
        let N = held[(held.len() - 1) / 2];
        if N > this.commitIndex && this.log[N].term == this.currentTerm { this.commitIndex = N; }
        for N in 0..0 {";
    for (old, new) in [
        ("command: command });", eager),
        ("this.nextIndex[peer] - 1);", "this.nextIndex[peer] - 1); this.on_heartbeat(peer, 1);"),
        ("entries_after(prevLogIndex, room)", "entries_after(prevLogIndex, min(room, 1))"),
        (
            "apply(this.lastApplied, entry);",
            "if entry.command != None { apply(this.lastApplied, entry); }",
        ),
        (
            "if args.term < this.currentTerm { return refuse; }",
            "if args.term < this.currentTerm { return; }",
        ),
        ("for N in range(this.commitIndex + 1, this.log.lastIndex + 1) {", median),
    ] {
        let report = search_briefly(&changed(old, new)).unwrap();
        assert_eq!(report.failure.map(|failure| story(&failure)), None, "{new}");
    }
}

#[test]
fn a_restart_names_only_the_entries_that_it_loses() {
    let drops_second = "this.role = \"follower\"; this.log.delete_from(2); }";
    let story = story(&failure(&changed("this.role = \"follower\"; }", drops_second)));
    assert!(story.contains(", and has lost Carol’s payment."), "{story}");
}

#[test]
fn a_seed_determines_the_report() {
    let script = script_of_link("count-vote-twice").unwrap();
    let [first, again, other] = [7, 7, 8].map(|seed| crate::search(&script, seed, |_| {}).unwrap());
    assert_eq!(first, again);
    assert_ne!(first.searched, other.searched);
}

#[test]
fn a_scripts_text_reaches_a_report_short_and_without_control_characters() {
    let text = format!("\\x1b[2J\\u202e{}", "x".repeat(500));
    let script = script_of_link("forget-vote")
        .unwrap()
        .replace("votes: [],", &format!("votes: [], note: \"{text}\","));
    let server = failure(&script).steps.remove(0).servers.remove(0);
    let note = &server.variables.iter().find(|variable| variable.name == "note").unwrap().value;
    assert!(note.starts_with("�[2J�xxx") && note.chars().count() < 130, "{note}");
}
