//! Each limit is where the manual says, and has a message of its own.

use super::{time_out, with_lines};
use crate::{FIGURE_2, MAX_SCRIPT_BYTES};

/// Checks that a script of size `limit` runs, and that the next size is refused in these words.
#[track_caller]
fn assert_limit(limit: usize, words: &str, script: impl Fn(usize) -> String) {
    assert_eq!(time_out(&script(limit)).err(), None);
    let mistake = time_out(&script(limit + 1)).unwrap_err();
    assert!(mistake.problem.contains(words), "{mistake}");
}

/// Returns Figure 2 with these statements at the beginning of an election.
fn running(statements: &str) -> String {
    with_lines(&[(42, statements)])
}

fn numbered(count: usize, text: impl Fn(usize) -> String) -> String {
    (0..count).map(text).collect()
}

#[test]
fn the_limits_of_the_code() {
    assert_limit(MAX_SCRIPT_BYTES, "20,000 bytes", |bytes| {
        format!("{FIGURE_2}{}", " ".repeat(bytes - FIGURE_2.len()))
    });
    assert_limit(100, "100 functions", |count| {
        let added = count - FIGURE_2.matches("\nfn ").count();
        format!("{FIGURE_2}{}", numbered(added, |n| format!("fn f{n}() {{}}\n")))
    });
    assert_limit(64, "64 variables", |count| {
        running(&format!("{{ {} }}", numbered(count, |n| format!("let v{n} = 0; "))))
    });
    // The function and the statement around the operators take five levels.
    assert_limit(40, "40 levels deep", |levels| {
        running(&format!("let sum = 1{};", " + 1".repeat(levels - 5)))
    });
    assert_limit(8, "8 levels deep", |depth| {
        let chain = numbered(depth - 1, |n| format!("fn f{n}() {{ f{}() }}\n", n + 1));
        with_lines(&[(42, "f0();"), (0, &chain), (0, &format!("fn f{}() {{ 1 }}", depth - 1))])
    });
}

#[test]
fn the_limits_of_a_value() {
    assert_limit(8, "stored or sent value is nested more than 8", |depth| {
        running(&format!("let v = 0; for n in 0..{depth} {{ v = [v]; }} this.matchIndex = v;"))
    });
    assert_limit(512, "512 elements of lists", |count| {
        running(&format!("let list = []; for n in 0..{count} {{ list.push(n); }}"))
    });
    assert_limit(8192, "8,192 bytes of text", |bytes| {
        let rest = "x".repeat(bytes - 8 * 1000);
        running(&format!(r#"let s = "{rest}"; for n in 0..1000 {{ s += "12345678"; }}"#))
    });
    assert_limit(1024, "1,024 fields of maps", |count| {
        let fields = numbered(count - 1, |n| format!("k{n}: 0, "));
        running(&format!("let map = #{{ {fields} }}; map.more = map.len();"))
    });
}

/// Each statement is a few operations, but takes time in proportion to the size of a value.
#[test]
fn work_on_a_large_value_is_counted() {
    let statements = [
        "let found = 9999 in list;",
        "let copy = list;",
        "let same = list == list;",
        "list.sort();",
        "list.reverse();",
        "let text = `${list}`;",
        "let count = this.votes.len();",
        "let keys = map.keys();",
        "send_request_vote(\"S2\", map);",
        "ignore(LITERAL);",
        "let shorter = TEXT - \"x\";",
        "list.copy_often();",
    ];
    let helpers = "fn ignore(value) { 0 } fn copy_often() { for n in 0..9 { let copy = this; } }";
    let work = |statement: &str, size: usize, rounds: usize| {
        let statement = statement
            .replace("LITERAL", &format!("[{}]", "0, ".repeat(size)))
            .replace("TEXT", &format!("\"{}\"", "x".repeat(8 * size)));
        let elements = numbered(size, |n| format!("{n}, "));
        let line = format!(
            "let list = [{elements}]; let map = #{{ list: list }}; this.votes = list; \
             for n in 0..{rounds} {{ {statement} }} this.votes = list;"
        );
        time_out(&with_lines(&[(42, &line), (0, helpers)])).unwrap()
    };
    for statement in statements {
        let [small, large] =
            [1, 500].map(|size| work(statement, size, 20) - work(statement, size, 10));
        assert!(large > small + 10 * 500, "{statement}: {small} and {large}");
    }
}

#[test]
fn a_handler_that_searches_a_list_too_often_is_stopped_on_that_line() {
    let busy = "let a = []; for i in 0..500 { a.push(i); } for i in 0..2500 { let b = 9999 in a; }";
    let mistake = time_out(&running(busy)).unwrap_err();
    assert_eq!(mistake.line, Some(42));
    assert!(mistake.problem.contains("1,000,000 elements"), "{mistake}");
}
