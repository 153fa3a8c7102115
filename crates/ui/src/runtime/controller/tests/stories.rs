//! Tests of the stories, as a visitor sees them at Auto speed without a pause. They count frames, so no
//! result depends on a clock. `--nocapture` prints each story with its real seconds.

use super::browser::act;
use super::tab::{Tab, signed};
use crate::features::story::{Card, Column};
use crate::model::command::{Command, LessonCommand, Travel};
use crate::model::standing::{Needs, leader_id};
use expect_test::expect;
use raftbank_bank::base::{Rule, ServerId, Span};
use raftbank_bank::channel::Settings;
use raftbank_scenario::library;
use raftbank_sim::sim::Config;
use std::collections::BTreeSet;
use test_effort::effort;

const FRAME_MS: f64 = 100.0;

/// The real time without a change after which a story is taken to be told, in milliseconds.
const QUIET_MS: f64 = 12_000.0;

/// The presses of each story. `$L` is the leader, and `$1` to `$4` are its followers. All but the last
/// are the way there.
const STORIES: [&str; 15] = [
    "Alice: transfer Bob 10 via $1",
    "Bob: balance via $L",
    "Bob: transfer Alice 150 via $L",
    "crash $1",
    "crash $L",
    "crash $1; crash $2; crash $3",
    "crash $1; crash $2; crash $3; Alice: transfer Bob 10 via $L",
    "crash $1; crash $2; crash $3; Alice: transfer Bob 10 via $L; restart $1",
    "crash $1; crash $2; crash $3; crash $4; restart $1",
    "crash $1; Alice: transfer Bob 10 via $L; restart $1",
    "cut $L -> $1",
    "partition $1 | $L $2 $3 $4",
    "partition $1 | $L $2 $3 $4; heal",
    "partition $L $1 | $2 $3 $4; Alice: transfer Bob 10 via $L",
    "partition $L $1 | $2 $3 $4; Alice: transfer Bob 10 via $L; Carol: transfer Bob 5 via $2; heal",
];

struct Visit {
    tab: Tab,
    /// The leader at the start, and then the other servers.
    servers: Vec<ServerId>,
}

/// A card, and the real seconds after the press at which it appeared.
type Sight = (f64, Card);

impl Visit {
    fn new(config: Config, seed: u64) -> Self {
        let (count, timeout) = (config.servers, config.election_timeout_max);
        let mut tab = Tab::open(config, seed);
        tab.send(Command::Lesson(LessonCommand::Free));
        while leader_id(tab.world(), Needs::SETTLED).is_none() {
            tab.pass(timeout);
        }
        let leader = tab.world().leader().unwrap();
        let servers = [leader].into_iter().chain(ServerId::first(count).filter(|id| *id != leader));
        Self { servers: servers.collect(), tab }
    }

    fn column(&self) -> Column {
        self.tab.controller.story_column().unwrap()
    }

    fn press(&mut self, action: &str) {
        let named = self.servers.iter().zip(["$L", "$1", "$2", "$3", "$4"]);
        let action =
            named.fold(action.to_owned(), |text, (id, name)| text.replace(name, &id.to_string()));
        self.tab.send(act(&action));
    }

    /// Plays until the card's large sentence and its ending have stayed for a while.
    fn watch(&mut self) -> Vec<Sight> {
        let mut sights = vec![(0.0, self.column().card)];
        for frame in 1.. {
            self.tab.frame(FRAME_MS);
            let (ms, card) = (f64::from(frame) * FRAME_MS, self.column().card);
            let (since, last) = sights.last().unwrap();
            if (&card.explanation, &card.ending) != (&last.explanation, &last.ending) {
                sights.push((ms / 1000.0, card));
            } else if ms - since * 1000.0 > QUIET_MS || ms > 120_000.0 {
                break;
            }
        }
        sights
    }

    /// Makes the presses, and watches the last. Time passes quickly after the others.
    fn tell(&mut self, presses: &str) -> Vec<Sight> {
        let (before, last) = presses.rsplit_once("; ").unwrap_or(("", presses));
        for press in before.split_terminator("; ") {
            self.press(press);
            self.tab.pass(self.tab.world().config().election_timeout_max.times(5));
        }
        self.press(last);
        self.watch()
    }
}

fn text(card: &Card) -> String {
    let outcome = card.request.iter().map(|(_, outcome)| format!(" [{}]", outcome.words));
    let mut lines = vec![format!("# {}{}", card.title, String::from_iter(outcome))];
    lines.extend(card.lines.iter().map(|line| format!("- {line}")));
    lines.push(
        format!("**{}** {}", card.explanation.headline, card.explanation.reason).trim_end().into(),
    );
    lines.extend(card.notes.iter().chain(&card.ending).cloned());
    lines.extend(card.offer.iter().map(|(label, _)| format!("[{label}]")));
    lines.extend(card.reading.lesson.map(|(question, _)| format!("({question})")));
    lines.join("\n").replace('\u{a0}', " ")
}

#[test]
fn each_press_is_told() {
    let mut told = Vec::new();
    for presses in STORIES {
        let mut visit = Visit::new(signed(5), 7);
        for (seconds, card) in visit.tell(presses) {
            println!("{seconds:.1} s {}", text(&card).replace('\n', " / "));
            assert!(card.reading.lesson.is_none_or(|(_, name)| library::find(name).is_some()));
        }
        let Column { card, others, .. } = visit.column();
        let others =
            others.iter().map(|line| format!("\n> {}: {}", line.title, line.outcome.words));
        let standing = visit.tab.controller.narration().headline().to_owned();
        told.push(format!("{standing}\n{}{}\n", text(&card), String::from_iter(others)));
    }
    expect_test::expect_file!["stories.txt"].assert_eq(&told.join("\n"));
}

/// Three servers with delays of 1 to 5 s are the original program's bank.
fn configs() -> [Config; 3] {
    let original = Config { rules: signed(3).rules, difficulty: 4, ..Config::original() };
    let extended =
        Config { rules: signed(5).rules.with(Rule::PreVote).with(Rule::CheckQuorum), ..signed(5) };
    [signed(5), extended, original]
}

#[test]
fn a_press_has_a_consequence_within_three_seconds_and_each_new_sentence_can_be_read() {
    for (seed, config) in (0..effort(3, 24)).zip(configs().into_iter().cycle()) {
        for presses in
            STORIES.into_iter().filter(|presses| config.servers == 5 || !presses.contains("$3"))
        {
            let sights = Visit::new(config.clone(), seed as u64).tell(presses);
            let context = format!(
                "seed {seed}, {presses}: {:#?}",
                Vec::from_iter(sights.iter().map(|(at, card)| (at, text(card))))
            );

            // A sentence without a reason only says what the story waits for.
            let first = sights
                .iter()
                .find(|(_, card)| !card.explanation.reason.is_empty() || card.ending.is_some());
            assert!(first.is_some_and(|(seconds, _)| *seconds <= 3.0), "{context}");

            // A sentence may grow by the servers that decide alike.
            let kind =
                |card: &Card| card.reading.source.clone().map(|source| (source, card.lines.len()));
            let mut large = sights.clone();
            large.dedup_by(|next, before| {
                next.1.explanation == before.1.explanation
                    || (kind(&next.1).is_some()
                        && kind(&next.1) == kind(&before.1)
                        && next.1.lines == before.1.lines)
            });
            let mut seen = BTreeSet::new();
            for [(from, card), (until, _)] in large.array_windows() {
                let verb = card.explanation.headline.replace(char::is_numeric, "");
                let needed = card.explanation.reading_ms() / 1000.0;
                assert!(
                    !seen.insert(verb) || until - from > needed - 0.35,
                    "{}, {context}",
                    card.explanation.headline
                );
            }
        }
    }
}

#[test]
fn a_payment_takes_eight_seconds_at_first_and_three_from_the_fourth_on() {
    for (seed, config) in (0..effort(3, 24)).zip(configs().into_iter().cycle()) {
        let mut visit = Visit::new(config, seed as u64);
        for most in [8.0, 8.0, 8.0, 3.0, 3.0] {
            let (seconds, card) = visit.tell("Alice: transfer Bob 10").pop().unwrap();
            assert!((2.0..=most).contains(&seconds), "seed {seed}: {seconds} s");
            assert_eq!(card.request.unwrap().1.words, "paid");
        }
    }
}

#[test]
fn the_leaders_crash_is_told_within_fifteen_seconds() {
    for (seed, config) in (0..effort(6, 60)).zip(configs().into_iter().cycle()) {
        let (seconds, card) = Visit::new(config, seed as u64).tell("crash $L").pop().unwrap();
        assert!(
            seconds <= 15.0 && text(&card).contains("The bank was closed for"),
            "seed {seed}, {seconds} s: {}",
            text(&card)
        );
    }
}

#[test]
fn a_pause_changes_nothing_and_a_screen_reader_hears_each_large_sentence_once() {
    let mut visit = Visit::new(signed(5), 7);
    visit.press("crash $L");
    let (mut large, mut heard) = (Vec::new(), Vec::new());
    for _ in 0..200 {
        let playing = visit.column();
        visit.tab.send(Command::Play(false));
        assert_eq!(visit.column(), playing);
        visit.tab.send(Command::Play(true));
        large.push(playing.card.explanation.headline);
        heard.push(visit.tab.controller.screen.announcement.clone());
        (0..2).for_each(|_| visit.tab.frame(FRAME_MS));
    }
    large.dedup();
    heard.dedup();
    assert!(large.len() >= 3);
    for sentence in large {
        assert_eq!(heard.iter().filter(|text| text.contains(&sentence)).count(), 1, "{heard:#?}");
    }
}

#[test]
fn a_partition_by_cut_off_and_join_is_one_story_and_one_fault() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("partition $1 | $L $2 $3 $4");
    visit.press("partition $1 $2 | $L $3 $4");
    let Column { card, others, .. } = visit.column();
    assert_eq!(
        (card.title, others),
        (format!("You cut off {} and {}", visit.servers[1], visit.servers[2]), vec![])
    );
    assert_eq!(
        visit.tab.controller.attacks_panel().unwrap().money.as_ref().unwrap().faults,
        "1 fault"
    );
}

#[test]
fn a_title_keeps_the_order_of_its_presses() {
    let (_, card) = Visit::new(signed(5), 7).tell("crash $1; crash $L").pop().unwrap();
    assert_eq!(card.title, "You crashed S1, then crashed S5, the leader");
}

#[test]
fn a_title_names_each_change_of_a_partition() {
    let mut visit = Visit::new(signed(5), 7);
    let (_, card) =
        visit.tell("partition S1 | S2 S3 S4 S5; partition S1 | S2 | S3 S4 S5").pop().unwrap();
    assert_eq!(
        (&*card.title, &*visit.column().others[0].title),
        ("You cut off S2", "You cut off S1")
    );
    visit.tell("Bob: balance via S3; partition S1 | S2 S3 S4 S5");
    assert_eq!(visit.column().card.title, "You connected S2 to S3, S4 and S5 only");
    visit.tell("Bob: balance via S3; partition S1 S2 | S3 S4 S5");
    assert_eq!(visit.column().card.title, "You connected S2 to S1 only");
}

#[test]
fn a_timeout_gives_way_once_the_bank_has_stopped() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("crash $2; Bob: balance via $L");
    let (_, card) =
        visit.tell("partition $1 | $L $2 $3 $4; partition $1 $3 | $L $2 $4").pop().unwrap();
    assert_eq!(card.explanation.headline, "The bank has closed.");
    assert!(card.lines[0].contains("timed out"));
}

#[test]
fn a_server_that_was_cut_off_before_the_leader_won_is_named_when_it_returns() {
    let sights = Visit::new(signed(5), 7).tell("isolate $1; Bob: balance via $L; crash $L; heal");
    assert!(
        sights.iter().any(|(_, card)| card.explanation.reason.contains("While S1 was cut off"))
    );
}

#[test]
fn a_repair_is_not_told_by_an_election_that_was_under_way() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("crash $1; Bob: balance via $L");
    ["crash $L", "nudge $2", "restart $1"].into_iter().for_each(|press| visit.press(press));
    let sights = visit.watch();
    assert!(sights.iter().all(|(_, card)| card.explanation.headline.starts_with("S1 ")));
    assert!(text(&sights.last().unwrap().1).contains("S2 leads."));
}

#[test]
fn a_waiting_request_does_not_take_over_the_story_of_a_fault() {
    let mut visit = Visit::new(signed(5), 7);
    visit.press("Alice: transfer Bob 10 via $L");
    let sights = visit.tell("crash $L");
    assert!(sights.iter().all(|(_, card)| !text(card).contains("Alice")));
    assert_eq!(visit.column().others[0].outcome.words, "paid once, after a retry");
}

#[test]
fn a_request_keeps_its_story_while_an_earlier_press_plays_out() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("partition $L $1 | $2 $3 $4; Alice: transfer Bob 10 via $L");
    visit.press("Bob: transfer Carol 5 via $2");
    visit.press("heal");
    let sights = visit.tell("Carol: balance via $2");
    for (_, card) in &sights {
        assert!(card.explanation.headline.contains("Carol"), "{}", text(card));
    }
    let notes = visit.column().card.notes;
    assert!(notes[0].starts_with("Meanwhile: ") && notes[0].contains("overwrote"), "{notes:?}");
}

#[test]
fn a_request_that_is_held_up_says_by_what() {
    for (presses, hold_up) in [
        ("crash $L; Bob: balance via $1", "no reply yet. There was no leader"),
        ("crash $L; Bob: transfer Alice 10 via $1", "no reply yet. There was no leader"),
        ("crash $L; Bob: transfer Alice 10 via $L", "has crashed, but a client cannot see"),
        ("isolate $1; Bob: balance via $1", "is cut off, but a client cannot see"),
        ("crash $1; crash $2; crash $3; Bob: balance via $L", "closed. A balance needs"),
        ("crash $1; crash $2; crash $3; Bob: transfer Alice 1 via $L", "closed. Electing"),
    ] {
        let mut visit = Visit::new(signed(5), 7);
        presses.split("; ").for_each(|press| visit.press(press));
        let sights = visit.watch();
        assert!(sights[0].1.explanation.text().contains(hold_up), "{}", text(&sights[0].1));
        for (_, card) in &sights {
            assert!(!card.explanation.headline.contains("election for"), "{}", text(card));
        }
    }
}

#[test]
fn a_request_that_needs_no_majority_is_not_said_to_wait_for_one() {
    let reads_alone =
        Config { rules: signed(3).rules.without(Rule::ReadConfirmation), ..signed(3) };
    for (config, presses) in [
        (signed(3), "crash $1; crash $2; Bob: transfer Alice 5000 via $L"),
        (signed(3), "lie $L ignore-payments; Bob: balance via $L"),
        (reads_alone, "crash $1; crash $2; Bob: balance via $L"),
    ] {
        let sights = Visit::new(config, 7).tell(presses);
        let told = Vec::from_iter(sights.iter().map(|(_, card)| text(card))).join("\n");
        assert!(told.contains("Bob has the reply") && !told.contains("waits until"), "{told}");
    }
}

#[test]
fn a_follower_that_knows_no_leader_times_out_when_it_is_cut_off() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("crash $1");
    visit.press("restart $1");
    visit.press("isolate $1");
    let (_, card) = visit.watch().pop().unwrap();
    assert!(card.explanation.reason.starts_with("It heard from no leader"), "{}", text(&card));
}

#[test]
fn a_restart_is_not_told_by_a_block_that_is_on_its_way_to_all() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("crash $1; Alice: transfer Bob 10 via $L");
    visit.press("Alice: transfer Bob 10 via $L");
    let last_index = visit.tab.world().view().last_index();
    while visit.tab.world().view().last_index() == last_index {
        visit.tab.pass(Span::ms(1));
    }
    let sights = visit.tell("restart $1");
    let accepts = Vec::from_iter(
        sights.iter().filter(|(_, card)| card.explanation.headline.contains("accept")),
    );
    assert!(!accepts.is_empty());
    for (_, card) in accepts {
        assert!(
            card.explanation.headline.starts_with(&format!("{} accepts", visit.servers[1])),
            "{}",
            text(card)
        );
    }
}

#[test]
fn a_note_says_what_the_large_sentence_leaves_open() {
    for (presses, note) in [
        (
            "crash $L; crash $1; crash $2; restart $1",
            "enough for a majority, so the bank can open after an election.",
        ),
        (
            "crash $1; crash $2; crash $3; Alice: transfer Bob 10 via $L; restart $1",
            "so the bank has opened.",
        ),
        ("crash $L; Bob: balance via $1; crash $3", "had closed before this press."),
        ("isolate $L; isolate $2; Alice: transfer Bob 10 via $L", "but a client cannot see that."),
        (
            "crash $1; Bob: balance via $1; Bob: balance via $L",
            "An earlier request of Bob’s still waits.",
        ),
    ] {
        let mut visit = Visit::new(signed(5), 7);
        presses.split("; ").for_each(|press| visit.press(press));
        let mut notes = BTreeSet::new();
        for _ in 0..400 {
            visit.tab.frame(FRAME_MS);
            notes.extend(visit.column().card.notes);
        }
        assert!(notes.iter().any(|shown| shown.ends_with(note)), "{presses}: {notes:?}");
    }
}

#[test]
fn the_server_to_restart_is_one_that_opens_the_bank() {
    let mut visit = Visit::new(signed(5), 7);
    visit.tell("partition $1 | $L $2 $3 $4; crash $1; crash $2; crash $3");
    let (_, restart) = visit.column().card.offer.unwrap();
    visit.tab.send(restart);
    visit.watch();
    assert!(visit.tab.controller.narration().headline().starts_with("The bank is open."));
}

#[test]
fn an_earlier_story_is_shown_again_and_replayed() {
    let mut visit = Visit::new(signed(5), 7);
    let sights = visit.tell("crash $L");
    visit.tell("Alice: transfer Bob 10");
    let now = visit.tab.world().now();

    visit.tab.press("Show You crashed");
    let (shown, (_, last)) = (visit.column().card, sights.last().unwrap());
    assert_eq!((&shown.explanation, &shown.ending), (&last.explanation, &last.ending));
    assert_eq!((visit.tab.world().now(), visit.tab.controller.page().state.pointed), (now, None));

    visit.tab.press("Replay");
    let headlines = |sights: &[Sight]| {
        Vec::from_iter(sights.iter().map(|(_, card)| card.explanation.headline.clone()))
    };
    assert!(headlines(&visit.watch()).starts_with(&headlines(&sights)));
}

#[test]
fn a_branch_has_the_stories_up_to_its_fork() {
    let mut visit = Visit::new(signed(5), 7);
    visit.press("Alice: transfer Bob 10");
    let pressed = visit.tab.world().turn();
    visit.tell("crash $1; crash $2");
    visit.tab.send(Command::Travel(Travel::ToTurn(pressed)));
    visit.press("crash $3");
    let lines = |visit: &Visit| {
        Vec::from_iter(
            visit.column().others.into_iter().map(|line| (line.title, line.outcome.words)),
        )
    };
    assert_eq!(lines(&visit), [("Alice pays Bob 10".into(), "waiting".into())]);
    visit.tab.wait(30);
    assert!(lines(&visit)[0].1.starts_with("paid"));
}

#[test]
fn a_reload_is_a_story_and_keeps_the_attacks_and_a_waiting_payment() {
    let mut visit = Visit::new(signed(3), 7);
    visit.tell("Alice: transfer Bob 10; crash $1; crash $2; Bob: transfer Carol 5");
    visit.tab.reload();
    visit.watch();
    let Column { card, others, .. } = visit.column();
    let others = others.iter().map(|line| format!("\n> {}: {}", line.title, line.outcome.words));
    expect![[r#"
        # You reloaded the page
        - S1 won the election for term 2.
        **S1 commits block 4.** S3 has acknowledged a copy. With its own, that makes two of three, a majority. Only now may the block change the balances.
        The bank has opened. S1 leads. 2 payments were recovered from the disks.
        (Who may lead?)
        > Bob pays Carol 5: paid
        > You crashed S2 and S3: the bank closed
        > Alice pays Bob 10: paid"#]].assert_eq(&(text(&card) + &String::from_iter(others)));
}

#[test]
fn a_refusal_names_its_payment_and_those_that_overtook_it() {
    let network =
        Settings { delay_min: Span::ms(1), delay_max: Span::ms(100), ..Settings::default() };
    let is_overtaken = |seed: u64| {
        let mut visit = Visit::new(Config { network, ..signed(3) }, seed);
        for amount in [90, 30, 30] {
            visit.press(&format!("Bob: transfer Alice {amount} via $L"));
        }
        visit.watch().iter().any(|(_, card)| {
            card.explanation.headline.contains("payment of 90")
                && card.explanation.reason.contains("arrived first")
        })
    };
    assert!((0..10).any(is_overtaken));
}

#[test]
fn under_load_and_chaos_only_the_visitors_presses_have_stories() {
    let mut visit = Visit::new(signed(5), 7);
    for press in ["load 20/s", "chaos hostile", "Alice: transfer Bob 1"] {
        visit.press(press);
        visit.tab.wait(100);
    }
    let Column { card, others, .. } = visit.column();
    assert_eq!((card.title.as_str(), others.len()), ("Alice pays Bob 1", 2));
    assert!(card.lines.len() <= 3 && card.ending.is_some(), "{}", text(&card));
}

#[test]
fn a_decision_long_after_the_last_press_begins_a_story() {
    let mut visit = Visit::new(signed(3), 7);
    visit.press("network delay=10ms-30ms loss=60%");
    for _ in 0..1_000 {
        visit.tab.wait(5);
        if visit.column().card.title.starts_with("Later") {
            return;
        }
    }
    panic!("{:#?}", visit.column());
}
