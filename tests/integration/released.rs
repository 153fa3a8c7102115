//! Compatibility tests: files from earlier releases still open.
//!
//! `tests/released` has a folder for each release, named after its commit. A run's *seal* is a
//! checksum of its events, so a replay that matches it shows that the engine still behaves as it
//! did.

mod change;
mod command_line;
mod saved_banks;
mod stored_names;

use raftbank::base::verdict::Verdict;
use raftbank::base::{Revision, Time};
use raftbank::check::Property;
use raftbank::scenario::{
    Homework, Preparation, PreparedLesson, Scenario, ScenarioError, TextOrigin, library,
    play_exactly, to_text,
};
use raftbank::sim::run::link;
use raftbank::sim::{Replay, Run, RunError, Simulation};
use serde_json::{Value, json};

/// The releases up to 0.3.0, in the order of their engine revisions. They have the same set of
/// files, which later releases do not share.
const RELEASES: [&str; 4] = ["bef1916", "fa2ac1b", "b2d0f07", "610e3e1"];

/// The releases from 0.4.0 on, in the order of their engine revisions. Each has the files of a whole
/// browser profile.
const PROFILE_RELEASES: [&str; 4] = ["46b5c647", "3065275c", "3a1f8f4d", "21ce56d3"];

fn read(path: &str) -> String {
    let path = format!("{}/tests/released/{path}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn read_json(path: &str) -> Value {
    serde_json::from_str(&read(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn expected(release: &str) -> Value {
    read_json(&format!("{release}/expected.json"))
}

fn unpack(link: &str) -> String {
    let parameters = link.trim().rsplit("#run=").next().unwrap();
    link::read_text(parameters.split('&').next().unwrap()).unwrap()
}

fn links(path: &str) -> Vec<(String, String)> {
    let text = read(path);
    let lines = text.lines().map(|line| line.split_once(' ').unwrap());
    lines.map(|(name, link)| (name.to_owned(), unpack(link))).collect()
}

fn open(json: &str) -> Result<Replay, RunError> {
    let mut replay = Run::from_json(json)?.open()?;
    while !replay.advance(10_000)? {}
    Ok(replay)
}

/// Plays a text as if it had come in a link of an earlier release.
fn play_linked(text: &str) -> Result<PreparedLesson, ScenarioError> {
    let scenario = Scenario::parse(text)?;
    let mut preparation = Preparation::of(&scenario, TextOrigin::SharedUnnamed, u64::MAX).unwrap();
    while !preparation.advance(u64::MAX)? {}
    Ok(preparation.into_lesson())
}

fn balances(simulation: &Simulation) -> Value {
    let balances = simulation.checkers().committed().balances().iter();
    balances.map(|(account, balance)| (account.to_string(), *balance)).collect()
}

/// Replays every run of a file, and names all those that miss their seal.
#[track_caller]
fn assert_sealed(path: &str, count: usize) {
    let runs = links(path);
    assert_eq!(runs.len(), count, "{path}");
    let verdicts = runs.iter().map(|(name, json)| (name, open(json).map(|run| run.verdict())));
    let failed: Vec<_> = verdicts.filter(|(_, verdict)| *verdict != Ok(Verdict::Holds)).collect();
    assert!(failed.is_empty(), "{path}: {failed:?}");
}

#[test]
fn every_released_run_replays_to_its_seal() {
    for (release, count) in RELEASES.into_iter().zip([59, 92, 73, 85]) {
        assert_sealed(&format!("{release}/runs.links"), count);
    }
    for golden in ["../data/golden/link.txt", "../data/golden/link_v2.txt"] {
        assert_eq!(open(&unpack(&read(golden))).unwrap().verdict(), Verdict::Holds, "{golden}");
    }
}

#[test]
fn swarm_runs_of_revisions_4_to_8_replay_to_their_seals() {
    for revision in 4..=8 {
        assert_sealed(&format!("../data/revisions/{revision}.links"), 30);
    }
}

/// Replays the link of a run, and checks its seal and its engine revision.
#[track_caller]
fn replay_sealed(path: &str, revision: Revision) -> Replay {
    let replay = open(&unpack(&read(path))).unwrap();
    assert_eq!(replay.verdict(), Verdict::Holds, "{path}");
    assert_eq!(replay.simulation().world().config().rules.revision, revision, "{path}");
    replay
}

fn violated(replay: &Replay) -> Vec<Property> {
    replay.simulation().checkers().violations().map(|violation| violation.property).collect()
}

#[test]
fn runs_from_revision_4_on_replay_to_their_seals() {
    // Release 0.4.0 did not record the balances of its runs.
    for (release, revision, name, amounts) in [
        ("46b5c647", 4, "payments", None),
        ("46b5c647", 4, "faults", None),
        ("46b5c647", 4, "members", None),
        ("3065275c", 5, "payments", Some([90, 85, 125])),
        ("3065275c", 5, "faults", Some([91, 102, 107])),
        ("3065275c", 5, "members", Some([121, 106, 73])),
        ("3a1f8f4d", 6, "payments", Some([90, 85, 125])),
        ("3a1f8f4d", 6, "faults", Some([84, 111, 105])),
        ("3a1f8f4d", 6, "members", Some([118, 80, 102])),
        ("21ce56d3", 7, "payments", Some([90, 85, 125])),
        ("21ce56d3", 7, "faults", Some([77, 125, 98])),
        ("21ce56d3", 7, "members", Some([137, 66, 97])),
        // The release took the title of the opening payments for a header, and so reversed them.
        ("21ce56d3", 7, "opening_title", Some([109, 91, 100])),
    ] {
        let replay = replay_sealed(&format!("{release}/{name}.link"), Revision(revision));
        let violated = violated(&replay);
        assert!(violated.is_empty(), "{release} {name}: {violated:?}");
        if let Some([alice, bob, carol]) = amounts {
            let expected = json!({ "Alice": alice, "Bob": bob, "Carol": carol });
            assert_eq!(balances(replay.simulation()), expected, "{release} {name}");
        }
    }
}

#[test]
fn the_run_of_a_file_of_payments_replays_to_its_seal() {
    let replay = replay_sealed("21ce56d3/payments_file.link", Revision(7));
    let expected = &expected("21ce56d3")["runs"]["payments_file"];
    assert_eq!(balances(replay.simulation()), expected["balances"]);
}

/// The tests of the earlier files therefore cover the later ones.
#[test]
fn release_0_7_repeats_some_files_of_release_0_6() {
    for file in [
        "change_earlier_2.rhai",
        "check/check.expected.json",
        "check/leader_crash.log",
        "deep.expected.json",
        "indexedDB.own_log.json",
        "lab.expected.json",
        "lab.link",
        "lecture.link",
        "lesson_step.link",
        "race.expected.json",
        "race.link",
    ] {
        assert_eq!(read(&format!("21ce56d3/{file}")), read(&format!("3a1f8f4d/{file}")), "{file}");
    }
}

#[test]
fn a_run_of_revision_4_keeps_its_violation() {
    let violated = violated(&replay_sealed("46b5c647/balance_goes_back.link", Revision(4)));
    assert!(violated.contains(&Property::Linearizability), "{violated:?}");
}

/// Another test replays the link of the run, and plays the lesson.
#[test]
fn a_run_and_a_lesson_are_the_same_in_a_file_and_in_a_link() {
    let linked = Run::from_json(&unpack(&read("3a1f8f4d/faults.link"))).unwrap();
    assert_eq!(Run::from_json(&read("3a1f8f4d/faults.run.json")), Ok(linked));
    for (release, link) in [
        ("3a1f8f4d", "lesson_text.link"),
        ("21ce56d3", "lesson_text.link"),
        ("d0325c0d", "lesson.link"),
    ] {
        let file = |name| read(&format!("{release}/{name}"));
        assert_eq!(unpack(&file(link)), file("lesson.txt"), "{release}");
    }
}

/// This file was saved four steps after the link of the same run.
#[test]
fn a_shared_file_of_revision_7_replays_to_its_seal() {
    let replay = open(&read("21ce56d3/faults.run.json")).unwrap();
    assert_eq!(replay.verdict(), Verdict::Holds);
    assert_eq!(balances(replay.simulation()), expected("21ce56d3")["runs"]["faults"]["balances"]);
}

#[test]
fn an_export_without_a_seal_ends_with_its_balances() {
    for (release, [alice, bob, carol]) in
        [("3a1f8f4d", [84, 111, 105]), ("21ce56d3", [77, 125, 98])]
    {
        let replay = open(&read(&format!("{release}/faults.export.json"))).unwrap();
        assert_eq!(replay.verdict(), Verdict::CannotTell, "{release}");
        let expected = json!({ "Alice": alice, "Bob": bob, "Carol": carol });
        assert_eq!(balances(replay.simulation()), expected, "{release}");
    }
}

/// A grade shows neither, but the times decide which of two answers counts, and the revisions on
/// which engine the work is graded.
#[test]
fn homework_keeps_its_times_and_its_revisions() {
    for (release, revision, answered_at) in
        [("3a1f8f4d", Revision(6), 1_798_858_097), ("21ce56d3", Revision(7), 1_798_979_121)]
    {
        let link = read(&format!("{release}/homework.link"));
        let text = unpack(link.trim_start_matches("#homework="));
        let homework = Homework::from_json(&text).unwrap();
        let [_, _, _, _, course_challenge, own_challenge, own_lesson] = homework.lessons() else {
            panic!("it has seven lessons: {text}");
        };

        assert_eq!(own_lesson.revision(), revision);
        for challenge in [course_challenge, own_challenge] {
            let revisions: Vec<_> = challenge.solution.as_ref().unwrap().revisions().collect();
            assert_eq!(revisions, [revision]);
        }
        let answers = own_lesson.first_answers().into_iter();
        let times: Vec<_> = answers.map(|answer| Some(answer?.unix_seconds)).collect();
        assert_eq!(times, [Some(answered_at), None]);
    }
}

/// Up to engine revision 2, the parser's message is part of a server's stop event, and so of the
/// seal.
#[test]
fn runs_with_damaged_disks_replay_to_their_seals() {
    for (release, count) in RELEASES.into_iter().zip([2, 3, 161, 169]) {
        assert_sealed(&format!("{release}/damaged.links"), count);
    }
}

#[test]
fn exported_runs_end_with_their_balances() {
    for (release, revision) in RELEASES.into_iter().zip((0..).map(Revision)) {
        for (name, end) in expected(release)["runs"].as_object().unwrap() {
            let file = |ending| read(&format!("{release}/{name}.{ending}"));
            for json in [file("run.json"), unpack(&file("link"))] {
                let replay = open(&json).unwrap();
                // Of the exports of b2d0f07, only the links have a seal.
                let is_sealed = release != "b2d0f07" || json.contains(r#""seal":"#);
                let verdict = if is_sealed { Verdict::Holds } else { Verdict::CannotTell };
                assert_eq!(replay.verdict(), verdict, "{release} {name}");

                let simulation = replay.simulation();
                assert_eq!(simulation.world().config().rules.revision, revision);
                assert_eq!(balances(simulation), end["balances"], "{release} {name}");
                let height = simulation.checkers().committed().height();
                assert_eq!(height.0, end["commit"], "{release} {name}");
                let mut servers = simulation.world().nodes().filter_map(|(_, node)| node.server());
                let tip = servers.find_map(|server| server.block_at(height)).unwrap();
                assert_eq!(json!(tip.hash()), end["tip_hash"], "{release} {name}");

                let note = replay.engine_note();
                assert_eq!(note.is_some(), revision != Revision::CURRENT, "{release} {name}");
                assert!(note.is_none_or(|note| note.contains("plays as it did") == is_sealed));
            }
        }
    }
}

#[test]
fn a_run_from_before_the_first_release_plays_to_its_end() {
    let text = read("../data/golden/run_v1.json");
    let run = Run::from_json(&text).unwrap();
    assert_eq!((run.config.servers, run.seed, run.actions.len()), (3, 2, 5));
    assert_eq!((run.seal, run.name.as_deref(), run.initial_view.is_plain()), (None, None, true));
    let replay = open(&text).unwrap();
    let world = replay.simulation().world();
    assert_eq!((world.now(), world.actions().len()), (run.until, 5));
    assert_eq!(replay.verdict(), Verdict::CannotTell);
}

#[test]
fn an_old_run_whose_steps_differ_follows_its_times() {
    for (from, to) in [(":568,", ":560,"), (":568,", ":580,"), (":1294,", ":1100,")] {
        let replay = open(&read("bef1916/payments.run.json").replace(from, to)).unwrap();
        assert_eq!(replay.simulation().world().now(), Time(6_595_430));
        assert_eq!(balances(replay.simulation()), json!({ "Alice": 90, "Bob": 85, "Carol": 125 }));
        assert_eq!(replay.verdict(), Verdict::CannotTell);
        assert!(replay.engine_note().unwrap().contains("4 of 4 actions"));
    }
}

#[test]
fn version_3_opens_on_whichever_engine_wrote_it() {
    let early = read("bef1916/faults.run.json").replace(r#""version":2"#, r#""version":3"#);
    assert_eq!(open(&early).unwrap().verdict(), Verdict::Holds);
    assert_eq!(open(&early.replace(":568,", ":560,")).err(), Some(RunError::Stamps));
}

#[test]
fn an_old_run_keeps_its_revision_in_files_and_in_text() {
    let run = Run::from_json(&read("bef1916/faults.run.json")).unwrap();
    assert_eq!(Run::from_json(&run.to_json()), Ok(run.clone()));
    let scenario = Scenario::parse(&to_text(&run, "Old.").unwrap()).unwrap();
    let again = play_exactly(&scenario).unwrap().1.to_run();
    assert_eq!((again.config, again.steps), (run.config.clone(), run.steps));
    let newer = open(&run.to_json().replace(r#""revision":0"#, r#""revision":99"#));
    assert!(newer.err().unwrap().to_string().starts_with("it needs engine revision 99"));
}

#[test]
fn released_lessons_play_by_name_and_by_link() {
    let mut lessons = links("fa2ac1b/lessons.links");
    for name in read("lesson_names.txt").lines() {
        lessons.push((name.to_owned(), library::find(name).expect(name).text().to_owned()));
    }
    assert_eq!(lessons.len(), 59 + 99);
    for (name, text) in lessons {
        assert_eq!(play_linked(&text).err(), None, "{name}");
    }
}

#[test]
fn later_lessons_play_by_link_and_keep_their_names() {
    for (release, count) in [("b2d0f07", 62), ("610e3e1", 71)] {
        let lessons = links(&format!("{release}/lessons.links"));
        assert_eq!(lessons.len(), count);
        for (name, text) in lessons {
            assert!(library::find(&name).is_some(), "{release} {name}");
            let playback = play_linked(&text);
            assert_eq!(playback.err(), None, "{release} {name}");
        }
    }
}

#[test]
fn a_linked_scenario_finds_the_oldest_engine_unless_it_names_one() {
    let text = read("bef1916/figure_7.txt");
    let pinned = text.replace("seed=1", "seed=1 revision=1");
    let wrong = text.replace("S1 term 8", "S1 term 9");
    for (text, failing_line) in [(text, None), (pinned, Some(34)), (wrong, Some(34))] {
        assert_eq!(play_linked(&text).err().map(|error| error.line), failing_line);
    }
}

#[test]
fn an_older_engine_that_violates_an_invariant_is_no_fallback() {
    let text = "# A lost block keeps the bank closed; revision 1 elects a leader without it.
        cluster servers=3 leader=S1 Alice=10 Bob=0 difficulty=4 on=signatures
        run until quiet
        isolate S3
        Alice: transfer Bob 4 via S1
        run until Alice #1 committed
        crash S1
        crash S2
        edit S2 block/2 removed
        restart S2
        heal
        run until a leader within 10s";
    let scenario = Scenario::parse(text).unwrap();
    let mut preparation = Preparation::of(&scenario, TextOrigin::SharedUnnamed, u64::MAX).unwrap();
    assert_eq!(preparation.advance(u64::MAX).err().map(|error| error.line), Some(12));
    assert_eq!(preparation.engine_note(), None);
    let today = preparation.into_player().unwrap().into_simulation();
    assert!(today.checkers().is_clean());
    assert_eq!(today.world().config().rules.revision, raftbank::base::Revision::CURRENT);
    // A text that expects the violation was written for that engine.
    let expecting = play_linked(&format!("{text}\nexpect broken \"Durability\"")).unwrap();
    assert_eq!(expecting.revision(), Revision(1));
}

/// Both releases wrote every setting into a run's text, but no revision.
#[test]
fn the_text_of_a_released_run_plays_on_its_engine_only_from_a_link() {
    let run = Run::from_json(&read("fa2ac1b/faults.run.json")).unwrap();
    let text = raftbank::scenario::to_text(&run, "A claim.").unwrap();
    assert!(text.contains(" revision=1"), "{text}");
    let text = text.replace(" revision=1", "");
    let played = play_linked(&text).unwrap();
    assert_eq!(played.last_run().run.config.rules, run.config.rules);
    assert_eq!(played.last_run().run.steps, run.steps);
    let written = Scenario::parse(&text).unwrap();
    assert_eq!(written.opening().config.rules.revision, Revision::CURRENT);
}
