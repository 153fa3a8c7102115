//! Tests of share links, embed code, previews, file names and printouts.

use super::print::Printout;
use super::*;
use crate::features::workspace::testing::{Bank, act, advance, from_history};
use crate::model::selection::{DiagramState, Pane};
use crate::platform::address::EmbedParts;
use raftbank_bank::base::Rule;
use raftbank_scenario::{Scenario, library, prepare_lesson_exactly};
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::run::{Stamp, link};
use raftbank_sim::sim::{Config, Disks, Simulation};

fn simulation() -> Simulation {
    Simulation::new(Config::default(), 42, Disks::default()).expect("the settings are valid")
}

/// Returns a three-second run in which S2 is isolated after two seconds.
fn bank() -> Bank {
    let mut bank = from_history(History::new(simulation()));
    advance(&mut bank, 2_000);
    act(&mut bank, "isolate S2");
    advance(&mut bank, 1_000);
    bank
}

fn look_at(bank: &mut Bank, time: Time) {
    let main = bank.live().id();
    bank.look_at(main, time);
}

fn ready(code: &str) -> LinkReady {
    let page = "https://example.org/bank/#run=old&view=lecture";
    let link = address::write(page, Some(LinkTarget::Run(code)), Display::Page);
    LinkReady::at(link, &simulation().to_run())
}

#[test]
fn embed_code_reflects_the_options() {
    let mut options = ShareOptions { name: "Fr\"iday <1>".to_owned(), ..ShareOptions::default() };
    let ready = ready("2.abc");
    assert_eq!(ready.address.as_deref(), Some("https://example.org/bank/#run=2.abc"));
    let frame = ready.frame(&options).expect("it has a link");
    for part in [
        "src=\"https://example.org/bank/#run=2.abc&amp;view=embed&amp;with=clock\"",
        "width=\"720\" height=\"440\" title=\"Fr&quot;iday &lt;1&gt;\"",
    ] {
        assert!(frame.contains(part), "{frame}");
    }
    options.beside = EmbedParts::Sidebar;
    options.fills_page = true;
    options.frame_theme = Some("dark");
    let frame = ready.frame(&options).expect("it has a link");
    for part in ["with=story&amp;theme=dark\"", "width=\"100%\""] {
        assert!(frame.contains(part), "{frame}");
    }
}

#[test]
fn a_run_too_long_for_a_link_is_offered_as_a_file() {
    let long = ready(&"x".repeat(LONGEST));
    assert_eq!((long.address.as_ref(), long.frame(&ShareOptions::default())), (None, None));
    for (ready, expected) in [
        (&long, "it takes 30,030 characters"),
        (&long, "Send it as a file"),
        (&ready(&"x".repeat(SHORT)), "Some apps cut"),
        (&ready("x"), "short enough for any app"),
    ] {
        assert!(ready.length_note().contains(expected), "{}", ready.length_note());
    }
}

#[test]
fn share_options_are_stored_in_the_run() {
    let run = simulation().to_run();
    let options = ShareOptions { name: " Friday ".to_owned(), ..ShareOptions::default() };
    let shared = options.apply(&run, Some(Stamp::BEGINNING));
    assert_eq!(
        (shared.name.as_deref(), shared.initial_view.caption.as_deref()),
        (Some("Friday"), None)
    );
    assert_eq!(shared.initial_view.from, Some(Stamp::BEGINNING));
    assert_eq!(link::read(&link::write(&shared)), Ok(shared));
    assert_eq!(ShareOptions::default().apply(&run, None), run);
}

#[test]
fn the_displayed_time_sets_where_the_link_opens() {
    let mut bank = bank();
    let share = |bank: &Bank| {
        let pane = Some(Pane::default());
        Share::of(&ShareOptions::default(), Link::Waiting, bank, "S1 leads.", pane)
    };
    let now = share(&bank);
    let names: Vec<&str> = now.openings.iter().map(|(name, _)| *name).collect();
    assert_eq!((names, now.opening), (vec!["At the start", "At the partition", "Now"], Some(2)));
    look_at(&mut bank, now.openings[1].1);
    let cut = share(&bank);
    assert_eq!((cut.opening, cut.moment.as_str()), (Some(1), "2.000\u{a0}s"));
    assert_ne!(cut.preview, now.preview, "the preview shows that moment");
    look_at(&mut bank, Time(1_234_000));
    assert_eq!(share(&bank).opening, None);
}

#[test]
fn a_preview_fits_its_pane() {
    let bank = bank();
    for (width, height) in [(1072, 764), (944, 584), (1552, 1064), (700, 400)] {
        for form in [Form::Link, Form::Embed, Form::File, Form::Picture] {
            let options = ShareOptions { form, ..ShareOptions::default() };
            let pane = Some(Pane::new(width, height));
            let share = Share::of(&options, Link::Waiting, &bank, "S1 leads.", pane);
            let preview = share.preview.expect("there is room");
            assert!(preview.width < width && preview.height < height, "{form:?} in {width}");
        }
    }
}

#[test]
fn a_printed_moment_lists_the_events_before_it() {
    let mut bank = bank();
    look_at(&mut bank, Time(2_000_001));
    let printout = Printout::of(&bank, &DiagramState::default(), "S2 is cut off.", None);
    assert_eq!([&*printout.about, &*printout.text], ["At 2.000 s, seed 42", "S2 is cut off."]);
    let (when, what) = printout.led_here.last().expect("something happened");
    assert!(when == "2.000 s" && what.contains("S2"), "{when}: {what}");
    assert!(
        printout.led_here.iter().any(|(_, what)| what.contains("leads term")),
        "{:?}",
        printout.led_here
    );
}

#[test]
fn a_worksheet_gives_no_answer_away() {
    let lesson = |text: &str| prepare_lesson_exactly(&Scenario::parse(text).unwrap()).unwrap();
    let two_runs = lesson(
        "# Others take over.\ntitle \"A crash\"\ncluster servers=3 leader=S1\nstep \"S1 leads.\"\n\
         step \"It will crash.\"\npredict \"Who leads?\"\nanswer \"S1\" if S1 leads\n\
         answer \"Another\" if not S1 leads\nbecause \"S1 is down.\"\ncrash S1\nrun 2s\n\
         cluster servers=5\nstep \"So another one led.\"\n",
    );
    let [sheet, key] =
        [false, true].map(|answers| Printout::of_lesson(&two_runs, answers).unwrap());
    let steps = |printout: &Printout| {
        printout.scenes.iter().map(|scene| scene.step.clone()).collect::<Vec<_>>()
    };
    assert_eq!(steps(&sheet), ["Step 1 of 3", "Step 2 of 3"]);
    assert_eq!(steps(&key), ["Step 1 of 3", "Step 2 of 3", "Step 3 of 3"]);
    assert_eq!([&sheet.text, &key.text], ["A crash", "Others take over."]);
    let [asked, answered] = [&sheet, &key].map(|printout| printout.scenes[1].asks.clone().unwrap());
    assert_eq!(
        (asked.answers, asked.solution),
        (vec!["S1".to_owned(), "Another".to_owned()], None)
    );
    assert_eq!(answered.solution, Some((1, "S1 is down.".to_owned())));
    assert_eq!(sheet.scenes[1].picture, sheet.scenes[0].picture, "nothing has happened yet");
    assert_ne!(key.scenes[1].picture, sheet.scenes[1].picture);
    assert!(key.scenes[2].picture.contains("S5"), "the last step is in the second run");
    let challenge = lesson(library::find("two_cables").unwrap().text());
    assert_eq!(Printout::of_lesson(&challenge, true), None, "a challenge gives nothing away");
}

#[test]
fn a_run_without_a_rule_is_marked_in_its_files_and_titles() {
    let all = Rules::ALL_ON;
    let one = all.without(Rule::PersistentVote);
    let three = one.without(Rule::StepDown).without(Rule::ExactlyOnce);
    assert_eq!(file_name(None, all), "raftbank-run.json");
    assert_eq!(file_name(None, all.without_extensions()), "raftbank-run.json");
    assert_eq!(file_name(Some("../Fri day/ÄÖ?"), all), "raftbank-fri-day-ÄÖ.json");
    assert_eq!(file_name(Some("///"), one), "raftbank-run-without-persistent-vote.json");
    assert_eq!(file_name(None, three), "raftbank-run-without-3-rules.json");
    assert_eq!(window_title(None, all), "Raftbank: a bank to break");
    let marked = window_title(Some("Friday"), one);
    assert_eq!(marked, "[without persistent-vote] Friday · Raftbank");
    assert!(window_title(None, three).starts_with("[without 3 rules] "));
}

#[test]
fn file_sizes_are_human_readable() {
    assert_eq!([1_250, 123_456, 2_560_000].map(bytes), ["1,250 bytes", "123 KB", "2.5 MB"]);
}

#[test]
fn embed_code_keeps_the_lessons_step() {
    let link =
        LinkReady::at("https://example.org/#lesson=terms&step=3".into(), &simulation().to_run());
    let frame = link.frame(&ShareOptions::default()).unwrap();
    assert!(frame.contains("/#lesson=terms&amp;view=embed&amp;step=3&amp;with="), "{frame}");
}

#[test]
fn a_lessons_link_is_announced_as_a_lesson() {
    let lesson = LessonShare {
        withholds_key: false,
        name: None,
        step: None,
        is_challenge: false,
        solution: None,
        fingerprint: None,
    };
    let bank = bank();
    let share = |form| {
        let options = ShareOptions { form, ..ShareOptions::default() };
        let pane = Some(Pane::new(1000, 700));
        let share =
            Share::of(&options, Link::Waiting, &bank, "S1 leads.", pane).in_lesson(lesson.clone());
        share.preview.and_then(|preview| preview.sidebar).map(|sidebar| sidebar.cover.title.text)
    };
    assert_eq!(share(Form::Link).as_deref(), Some("Lesson"));
    assert_eq!(share(Form::File).as_deref(), Some("A shared run"));
}
