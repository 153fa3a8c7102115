//! The features that both the page and the program have, each with a usual input and a large one.
//!
//! The large input is ten times the usual one. The page gives the race and the two searches no size to
//! choose, so they get settings that take more work.

use super::inputs::{Inputs, LOAD};
use super::{Start, Task};

/// A feature's name on the command line, and the function that makes its tasks.
type Feature = (&'static str, fn(&Inputs) -> [Task; 2]);

pub(super) const FEATURES: [Feature; 10] = [
    ("payments", payments),
    ("scenarios", scenarios),
    ("runs", shared_runs),
    ("load", bank_under_load),
    ("grade", grading),
    ("logs", logs),
    ("compare", compare),
    ("race", race),
    ("search", find_a_failure),
    ("change", change_raft),
];

fn payments(inputs: &Inputs) -> [Task; 2] {
    [(1_000, "1,000"), (10_000, "10,000")].map(|(count, text)| {
        let file = inputs.payments(count);
        Task {
            label: format!("a file of {text} payments"),
            fragment: "",
            arguments: arguments(["run", &file]),
            start: Start::Drop(file.into()),
            result: format!("{text} payments: "),
        }
    })
}

fn scenarios(inputs: &Inputs) -> [Task; 2] {
    [3, 30].map(|minutes| {
        let file = inputs.chaos(minutes, 5);
        Task {
            label: format!("a scenario of {minutes} minutes"),
            fragment: "",
            arguments: arguments(["run", &file]),
            start: Start::Drop(file.into()),
            result: "Payments in chaos".to_owned(),
        }
    })
}

fn shared_runs(inputs: &Inputs) -> [Task; 2] {
    [3, 30].map(|minutes| {
        let link = inputs.link(&inputs.chaos(minutes, 5));
        Task {
            label: format!("a link to a run of {minutes} minutes"),
            fragment: "",
            arguments: arguments(["run", &link]),
            start: Start::Link(link),
            result: "A shared run".to_owned(),
        }
    })
}

fn bank_under_load(inputs: &Inputs) -> [Task; 2] {
    [(1, "a minute"), (10, "10 minutes")].map(|(minutes, text)| {
        let scenario = format!("cluster on=signatures\n{LOAD}\nrun {minutes}min\n");
        Task {
            label: format!("{text} of a saved bank under load, at top speed"),
            fragment: "",
            arguments: arguments(["run", &inputs.write("load", scenario)]),
            start: Start::Load(minutes),
            result: String::new(),
        }
    })
}

fn grading(inputs: &Inputs) -> [Task; 2] {
    let class = inputs.class();
    [30, 300].map(|students| {
        let links: Vec<_> = class.lines().step_by(class.lines().count() / students).collect();
        let file = inputs.write("class", links.join("\n"));
        Task {
            label: format!("grading {students} students"),
            fragment: "grade",
            arguments: arguments(["grade", &file]),
            start: Start::Drop(file.into()),
            result: format!("{students} submissions are graded"),
        }
    })
}

fn logs(inputs: &Inputs) -> [Task; 2] {
    [(100_000, "100,000"), (1_000_000, "a million")].map(|(lines, text)| {
        let file = inputs.etcd_log(lines);
        Task {
            label: format!("{text} lines of etcd's JSON"),
            fragment: "own-raft",
            arguments: arguments(["check", &file]),
            start: Start::Drop(file.into()),
            result: "Space-time".to_owned(),
        }
    })
}

fn compare(inputs: &Inputs) -> [Task; 2] {
    [5, 50].map(|minutes| {
        let link = inputs.link(&inputs.chaos(minutes, 1)) + "&compare=longest-chain";
        Task {
            label: format!("Compare, on a link to {minutes} minutes"),
            fragment: "",
            arguments: arguments(["compare", &link]),
            start: Start::Link(link),
            result: "Under Raft: ".to_owned(),
        }
    })
}

fn race(_: &Inputs) -> [Task; 2] {
    [("race=30&confirmations=5", 30, "5"), ("race=45&confirmations=10", 45, "10")].map(
        |(fragment, percent, confirmations)| Task {
            label: format!("1,000 attacks with {percent}% against {confirmations} confirmations"),
            fragment,
            arguments: arguments([
                "race",
                &format!("--share=0.{percent}"),
                &format!("--confirmations={confirmations}"),
            ]),
            start: Start::Press(vec!["Run 1,000 attacks"]),
            result: r"\d of 1,000".to_owned(),
        },
    )
}

fn find_a_failure(_: &Inputs) -> [Task; 2] {
    let task = |label: &str, rules_off, result: &str| Task {
        label: format!("*Find a failure*, {label}"),
        fragment: "",
        arguments: arguments(["search"]),
        start: Start::Search(rules_off),
        result: result.to_owned(),
    };
    [
        task("without `persistent-vote`", &["persistent-vote"], "Found one"),
        task("in 2,000 correct runs", &[], "No failure in 2,000 runs"),
    ]
}

fn change_raft(_: &Inputs) -> [Task; 2] {
    let task = |label: &str, name, title, result: &str| Task {
        label: format!("Change Raft, {label}"),
        fragment: "change",
        arguments: arguments(["change", name]),
        start: Start::Press(vec![title, "Skip"]),
        result: result.to_owned(),
    };
    [
        task(
            "a harmful change",
            "commit-old-term",
            "Commit any entry that a majority stores",
            "This Raft",
        ),
        task(
            "a harmless one",
            "no-op-on-election",
            "Append an empty entry on becoming leader",
            "No failure",
        ),
    ]
}

fn arguments<const COUNT: usize>(arguments: [&str; COUNT]) -> Vec<String> {
    arguments.map(str::to_owned).into()
}
