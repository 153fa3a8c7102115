//! A mistake gets its line and a hint, and is never a failure of Raft.

mod limits;
mod rewrites;
mod slips;

use super::{changed, search_briefly};
use crate::script::{Handler, Script};
use crate::search::search_within;
use crate::{FIGURE_2, Mistake};
use expect_test::expect_file;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use test_effort::effort;

/// The statement on line 42, which the first election runs.
const STATEMENT: &str = "this.role = \"candidate\";";

/// Returns Figure 2 with some lines replaced, each given by its number. Line 0 is added at the end.
fn with_lines(changes: &[(usize, &str)]) -> String {
    let mut lines: Vec<_> = FIGURE_2.lines().map(str::to_owned).collect();
    for &(number, text) in changes {
        match number.checked_sub(1).map(|position| &mut lines[position]) {
            Some(line) => line.replace_range(line.len() - line.trim_start().len().., text),
            None => lines.push(text.to_owned()),
        }
    }
    lines.join("\n")
}

/// Lets one server time out, and returns the work that this takes.
fn time_out(text: &str) -> Result<u64, Mistake> {
    let mut script = Script::compile(text)?;
    let variables = script.initial(0, 3)?;
    let before = script.work();
    let outcome = script.call(Handler::ElectionTimeout.with(&[]), &variables)?;
    assert_eq!(outcome.crash, None);
    Ok(script.work() - before)
}

#[test]
fn each_mistake_gets_its_line_and_a_hint() {
    let nested = format!("let x = {}1{};", "(".repeat(500), ")".repeat(500));
    let statements = [
        "this.role = \"candidate\"",
        "this.role = \"canddate\";",
        "this.role = \"Candidate\";",
        "this.role = \"boss\";",
        "this.role = candidate;",
        "let name = \"boss\"; this.role = name;",
        "if this.role == \"laeder\" { return; }",
        "if \"boss\" == this.role { return; }",
        "if this.role = \"leader\" { return; }",
        "if true and false { return; }",
        "if not true { return; }",
        "let yes = True;",
        "let go = true;",
        "let no = null;",
        "self.role = \"candidate\";",
        "this.currentTerm++;",
        "# a comment",
        "currentTerm += 1;",
        "this.curentTerm += 1;",
        "this.timeouts = 1;",
        "this.id = \"S2\";",
        "this.currentTerm = None;",
        "this.log = [];",
        "this.log.append(5);",
        "let last = this.log.lastindex;",
        "if false { this.become_ledaer(); }",
        "become_leader();",
        "this.become_leader(1);",
        "if this.currentTerm == \"1\" { return; }",
        "if this.currentTerm { return; }",
        "send_request_vote(7, #{});",
        "this.matchIndex = this;",
        "if true {",
        "let text = \"open;",
        "loop {}",
        "while this.currentTerm < 5 { }",
        "this.on_election_timeout();",
        "let text = \"x\"; loop { text += text; }",
        "let list = [1]; loop { list = [list, list]; }",
        "loop { this.votes.push(1); }",
        "loop { this.log.append(#{ term: 1, command: None }); }",
        "loop { send_request_vote(this.peers[0], #{}); }",
        "for n in 0..20 { this.matchIndex = [this.matchIndex]; }",
        "import \"file\" as file;",
        "eval(\"1\");",
        "print(1);",
        "sleep(1);",
        "let f = |x| x;",
        &nested,
    ];
    let elsewhere = [
        ("args.leaderCommit >", "args.leaderComit >"),
        ("voteGranted: true", "voteGranded: true"),
        ("return #{ term: this.currentTerm, voteGranted: true }", "return true"),
        ("\"votedFor\", \"log\"", "\"votedfor\", \"log\""),
        ("role: \"follower\", ", ""),
        ("fn on_heartbeat(peer, room)", "fn on_heartbeat(peer, room, more)"),
        ("fn on_restart", "fn on_reboot"),
        ("// ---- State ----", "let majority = 2;"),
        ("answer_client(entry.command)", "answer_client(entry)"),
        ("this.lastApplied += 1;", ""),
    ];
    let changes = statements.map(|new| (STATEMENT, new)).into_iter().chain(elsewhere);
    let mut table = String::new();
    for (old, new) in changes {
        let mistake = search_briefly(&changed(old, new)).expect_err(new);
        table += &format!("{:.70}\n    {mistake}\n", if new.is_empty() { old } else { new });
    }
    expect_file!["mistakes.txt"].assert_eq(&table);
}

#[test]
fn each_habit_of_another_language_gets_what_to_write_instead() {
    let table = explain_cases(include_str!("mistakes/habits.txt"));
    expect_file!["mistakes/habits.txt"].assert_eq(&table);
}

/// Returns a table of cases with the mistake below each.
///
/// A case is the number of a line of Figure 2 and its new text, with `⏎` for a line break. It may
/// change further lines, each after a `§`, but its mistake must name the first.
fn explain_cases(cases: &str) -> String {
    let mut table = String::new();
    for case in cases.lines().filter(|line| !line.starts_with(' ')) {
        table += &format!("{case}\n");
        if !case.starts_with(|letter: char| letter.is_ascii_digit()) {
            continue;
        }
        let text = case.replace('⏎', "\n");
        let parts = text.split(" § ").map(|part| part.split_once(' ').unwrap_or((part, "")));
        let changes: Vec<_> = parts.map(|(line, text)| (line.parse().unwrap(), text)).collect();
        let mistake = search_briefly(&with_lines(&changes)).expect_err(case);
        let (number, text) = changes[0];
        let first = if number == 0 { FIGURE_2.lines().count() + 1 } else { number };
        let lines = first..first + text.lines().count();
        assert!(mistake.line.is_some_and(|line| lines.contains(&line)), "{case}: {mistake}");
        table += &format!("    {mistake}\n");
    }
    table
}

#[test]
fn a_mistake_is_not_hidden_by_a_failure_that_comes_earlier() {
    let script = changed("count > (this.peers.len() + 1) / 2", "count > 1")
        .replace("success: true", "sucess: true");
    let mistake = search_briefly(&script).unwrap_err();
    assert_eq!((mistake.line, mistake.hint.as_str()), (Some(115), "Did you mean success?"));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: effort(32, 200), ..Default::default() })]

    #[test]
    fn a_damaged_script_never_panics(
        line in 0..FIGURE_2.lines().count(),
        column in 0usize..60,
        removed in 0usize..8,
        added in "(this|None|//|switch |let |for |\\$\\{|\\r|[-+*/=!<>.,;:(){}\\[\\]\"`$#' 0-9aé]){0,3}",
    ) {
        let mut lines: Vec<String> = FIGURE_2.lines().map(str::to_owned).collect();
        let letters: Vec<char> = lines[line].chars().collect();
        let column = column.min(letters.len());
        lines[line] = letters[..column].iter().copied().chain(added.chars()).chain(letters.iter().copied().skip(column + removed)).collect();
        if let Err(mistake) = search_within(&lines.join("\n"), 0, 100_000, &mut |_| {}) {
            prop_assert!(mistake.line.is_none_or(|line| line <= lines.len() + 1), "{}", mistake);
            prop_assert!(mistake.problem.ends_with('.') && mistake.hint.ends_with(['.', '?']), "{}", mistake);
        }
    }
}
