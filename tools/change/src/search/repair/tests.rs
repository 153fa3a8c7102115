//! Changes to replication whose failure needs `nextIndex` to go back, and similar ones that are
//! safe. That those are safe is model-labelled.

use crate::search::{FULL_BUDGET, Method, PLAN, Search};
use crate::{FIGURE_2, Property, search};
use test_effort::effort;

/// Text of Figure 2, and its replacement.
type Replacement = (&'static str, &'static str);

const OWN_TERM: &str = "this.log[N].term != this.currentTerm";
const CONFLICT: &str = "if index <= this.log.lastIndex &&";
const MISMATCH: &str = "!= args.prevLogTerm {";
const BACK_OFF: &str = "this.nextIndex[peer] = max(1, this.nextIndex[peer] - 1);";
const MATCHED: &str = "args.prevLogIndex + args.entries.len();";

const NO_OP: Replacement = (
    "this.matchIndex[peer] = 0;\n    }",
    "this.matchIndex[peer] = 0; } this.log.append(#{ term: this.currentTerm, command: None });",
);
const COMMIT_OLD: Replacement = (OWN_TERM, "false");
const COMPARE_FIRST_ONLY: Replacement =
    (CONFLICT, "if index == args.prevLogIndex + 1 && index <= this.log.lastIndex &&");

/// Fast back-off: a refusal names the end of a short log, or the start of the conflicting term.
const HINT: Replacement = ("success: false", "success: false, hint: this.log.lastIndex + 1");
const HINT_AT_TERM: Replacement = (
    MISMATCH,
    "!= args.prevLogTerm {
        let i = args.prevLogIndex;
        while i > 1 && this.log[i - 1].term == this.log[i].term { i -= 1; }
        refuse.hint = i;",
);
const FOLLOW_HINT: Replacement =
    (BACK_OFF, "this.nextIndex[peer] = max(1, min(reply.hint, args.prevLogIndex));");

const HARMFUL: [(&str, &[Replacement]); 12] = [
    ("commit old entries", &[COMMIT_OLD]),
    (
        "commit old entries after a first commit",
        &[(OWN_TERM, "this.log[N].term != this.currentTerm && this.commitIndex == 0")],
    ),
    ("commit if the last entry is new", &[(OWN_TERM, "this.log.lastTerm != this.currentTerm")]),
    ("compare only the first entry", &[COMPARE_FIRST_ONLY]),
    ("cut at prevLogIndex", &[("delete_from(index)", "delete_from(args.prevLogIndex + 1)")]),
    (
        "cut uncommitted entries on refusing",
        &[(MISMATCH, "!= args.prevLogTerm { this.log.delete_from(this.commitIndex + 1);")],
    ),
    ("commit old entries, with hints", &[HINT, HINT_AT_TERM, FOLLOW_HINT, COMMIT_OLD]),
    (
        "cut the uncommitted part of the conflicting term",
        &[
            HINT,
            HINT_AT_TERM,
            FOLLOW_HINT,
            ("hint = i;", "hint = i; this.log.delete_from(max(i, this.commitIndex + 1));"),
        ],
    ),
    (
        "go back only to the end of the follower’s log",
        &[HINT, (BACK_OFF, "this.nextIndex[peer] = min(reply.hint, this.nextIndex[peer]);")],
    ),
    (
        "advance nextIndex on sending, and take matchIndex from it",
        &[
            (
                "this.commitIndex,\n    });",
                "this.commitIndex });
                this.nextIndex[peer] = min(this.log.lastIndex, prevLogIndex + room) + 1;",
            ),
            (MATCHED, "this.nextIndex[peer] - 1;"),
            (BACK_OFF, "this.nextIndex[peer] = max(1, args.prevLogIndex);"),
        ],
    ),
    (
        "accept replies of earlier terms",
        &[(
            "if args.term != this.currentTerm { return; }\n    if reply.success",
            "if reply.success",
        )],
    ),
    (
        "compare only the first entry, with other field names",
        &[
            COMPARE_FIRST_ONLY,
            ("success: false", "ok: false"),
            ("success: true", "ok: true"),
            ("reply.success", "reply.ok"),
        ],
    ),
];

const SAFE: [(&str, &[Replacement]); 5] = [
    ("back off by hints", &[HINT, HINT_AT_TERM, FOLLOW_HINT]),
    ("no change", &[]),
    ("commit entries of the term before", &[(OWN_TERM, "this.log[N].term < this.currentTerm - 1")]),
    ("count copies by nextIndex", &[("this.matchIndex[peer] >= N", "this.nextIndex[peer] > N")]),
    (
        "cut the conflicting entry on refusing",
        &[(MISMATCH, "!= args.prevLogTerm { this.log.delete_from(args.prevLogIndex);")],
    ),
];

fn script(replacements: &[Replacement]) -> String {
    replacements.iter().fold(FIGURE_2.to_owned(), |script, (old, new)| {
        assert!(script.contains(old), "the script has no '{old}'");
        script.replacen(old, new, 1)
    })
}

/// Returns whether the repairs alone, with their part of the budget, find a failure without a no-op
/// entry, and with one.
fn repairs_fail(replacements: &[Replacement]) -> [bool; 2] {
    let is_repair = |(_, method, _): &(u8, Method, u64)| matches!(method, Method::ByRepairs);
    let plan: Vec<_> = PLAN.into_iter().filter(is_repair).collect();
    [script(replacements), script(&[replacements, &[NO_OP]].concat())].map(|script| {
        let on_progress = &mut |_| {};
        let mut search = Search::new(&script, 0, FULL_BUDGET, on_progress).unwrap();
        search.find_violation(&plan).unwrap().is_some()
    })
}

#[test]
fn repairs_find_each_harmful_change() {
    for (name, replacements) in HARMFUL {
        assert_eq!(repairs_fail(replacements), [true, true], "{name}");
    }
}

#[test]
fn repairs_accuse_no_safe_change_exhaustively() {
    for (name, replacements) in SAFE.into_iter().take(effort(1, SAFE.len())) {
        assert_eq!(repairs_fail(replacements), [false, false], "{name}");
    }
}

#[test]
fn a_whole_search_tells_how_next_index_goes_back() {
    for (replacements, property, steps_max) in [
        (&[NO_OP, COMMIT_OLD][..], Property::LeaderCompleteness, 8),
        (&[COMPARE_FIRST_ONLY], Property::LogMatching, 12),
    ] {
        for seed in 0..effort(1, 4) {
            let failure = search(&script(replacements), seed, |_| {}).unwrap().failure.unwrap();
            assert_eq!(failure.property, property, "seed {seed}");
            assert!(failure.failing_step <= steps_max, "seed {seed}: {}", failure.failing_step);
            let mut sentences = failure.steps.iter().map(|moment| &moment.sentence);
            assert!(sentences.any(|sentence| sentence.contains("sets nextIndex")), "seed {seed}");
        }
    }
}
