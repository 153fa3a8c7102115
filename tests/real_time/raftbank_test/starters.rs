//! Tests each node skeleton of `raftbank test --init`: unchanged, and edited to use its timer and
//! its disk.

use super::{FAILED, Folder, PASSED, assert_contains, text};
use std::process::Command;

struct Starter<'a> {
    language: &'a str,
    file: &'a str,
    build: Option<&'a str>,
    command: &'a str,
    /// Edits that make it a store of one node, which answers when it wakes and survives crashes.
    durable: &'a [(&'a str, &'a str)],
}

fn check(Starter { language, file, build, command, durable }: Starter) {
    let folder = Folder::new();
    let compile = || {
        let words: Vec<&str> = build.unwrap_or("true").split(' ').collect();
        let output = Command::new(words[0]).args(&words[1..]).current_dir(&folder.0).output();
        let output = output.unwrap_or_else(|error| panic!("this test needs {language}: {error}"));
        assert!(output.status.success(), "{}", text(&output.stderr));
    };
    let init = format!("test --init {language}");
    assert!(text(&folder.run(&init).stdout).contains(command));
    compile();
    let failure = folder.test(&format!("--lockstep -- {command}"), FAILED)["failure"].take();
    assert_eq!(failure["property"], "linearizable");
    assert!(failure["items"].as_array().unwrap().len() <= 2, "{failure}");
    let guide = include_str!("../../../docs/test-your-raft.md");
    for quoted in [&failure["text"], &failure["evidence"][3]["text"]] {
        assert!(guide.contains(quoted.as_str().unwrap()), "the guide lacks {quoted}");
    }

    durable.iter().for_each(|(old, new)| folder.edit(file, old, new));
    compile();
    let result =
        folder.test(&format!("--lockstep --node-count 1 --seeds 0..20 -- {command}"), PASSED);
    assert_contains(&result["faults"], "crash");
    assert_eq!(result["notices"], serde_json::json!([]), "it repeats and forgets");
    folder.test(&format!("--node-count 1 --time-limit 1 -- {command}"), PASSED);
    if build.is_none() {
        folder.test(&format!("-w lin-kv --bin {file} --node-count 1 --time-limit 1"), PASSED);
    }

    let edited = folder.read(file);
    assert_eq!(folder.run(&init).status.code(), Some(2));
    assert_eq!(folder.read(file), edited);
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn python() {
    check(Starter {
        language: "python",
        file: "node.py",
        build: None,
        command: "python3 node.py",
        durable: &[
            ("int] = {}", "int] = dict(io.disk.get('store', []))\n        self.answers = []"),
            (
                "self.io.reply(src, body, self.apply(body))",
                "self.answers.append((src, body, self.apply(body)))
            self.io.wake_at = self.io.now + self.io.random.randint(1, 9)",
            ),
            (
                r#"`io.wake_at`.""""#,
                r#""""
        self.io.save('store', list(self.store.items()))
        while self.answers: self.io.reply(*self.answers.pop())"#,
            ),
        ],
    });
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn javascript() {
    check(Starter {
        language: "javascript",
        file: "node.mjs",
        build: None,
        command: "node node.mjs",
        durable: &[
            ("new Map();", "new Map(io.disk.store); this.answers = [];"),
            (
                "this.io.reply(src, body, this.apply(body));",
                "this.answers.push([src, body, this.apply(body)]);
                 this.io.wakeAt = this.io.now + 1 + 9 * this.io.random();",
            ),
            (
                "onWake() {}",
                "onWake() {
                   this.io.save('store', [...this.store]);
                   this.answers.splice(0).forEach((answer) => this.io.reply(...answer));
                 }",
            ),
        ],
    });
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn go() {
    check(Starter {
        language: "go",
        file: "node.go",
        build: Some("go build -o node node.go"),
        command: "./node",
        durable: &[
            ("store map[int]int\n", "store map[int]int\nanswers []func()\n"),
            (
                "return &Raft{io: io, store: map[int]int{}}",
                "store := map[int]int{}
                 json.Unmarshal(io.Disk[\"store\"], &store)
                 return &Raft{io: io, store: store}",
            ),
            (
                "r.io.Reply(src, request.MsgID, r.apply(request))",
                "answer := r.apply(request)
                 r.answers = append(r.answers, func() { r.io.Reply(src, request.MsgID, answer) })
                 r.io.WakeAt = r.io.Now + 1 + r.io.Random.Int63n(9)",
            ),
            (
                "OnWake() {}",
                "OnWake() {
                   r.io.Save(\"store\", r.store)
                   for _, answer := range r.answers { answer() }
                   r.answers = nil
                 }",
            ),
        ],
    });
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_plan_from_standard_input_is_replayed_and_saved() {
    let folder = Folder::new();
    folder.run("test --init python");
    folder.test("--lockstep --bin node.py", FAILED);
    let plan = std::fs::File::open(folder.0.path().join("failure.json")).unwrap();
    let mut replay = folder.command("test --replay - --out again --bin node.py");
    let output = replay.stdin(plan).output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{}", text(&output.stderr));
    assert!(text(&output.stdout).contains("--replay again/failure.json"));
    assert_eq!(folder.read("again/failure.json"), folder.read("failure.json"));
}
