//! Tests that the sidebar follows a payment from the press to an outcome that can be read.

use super::super::{Narration, PlaybackSpeed, announce, claims};
use super::truth::assert_true;
use crate::base::Span;
use crate::features::narrator::{NarrationInput, Narrator};
use crate::model::queries::actions::minority_partition;
use crate::model::queries::leader_id;
use crate::sim::{Action, Simulation};
use crate::testing::{act, fresh, run_ms};

/// Interval between renders of the page.
const RENDER_MS: u64 = 100;

/// The speed that the narration is told, in virtual microseconds per real millisecond.
const SLOW: u64 = 20;

/// A playing page with a clock of its own.
pub struct Page {
    pub simulation: Simulation,
    pub narrator: Narrator,
    at_ms: u64,
}

impl Page {
    pub fn new(simulation: Simulation) -> Self {
        Self { simulation, narrator: Narrator::default(), at_ms: 0 }
    }

    fn with_leader() -> Self {
        let mut simulation = fresh(5);
        run_ms(&mut simulation, 1_000);
        Self::new(simulation)
    }

    fn narration(&mut self) -> Narration {
        self.narrator.narration(&NarrationInput {
            simulation: &self.simulation,
            looks_back: false,
            tempo: PlaybackSpeed { us_per_ms: SLOW },
            at_ms: self.at_ms as f64,
            lesson: None,
            is_from_lesson: false,
            is_projector: false,
            banners: &[],
            opening: None,
            guest: None,
            undone: None,
            is_frame: false,
            offers_tour: true,
        })
    }

    pub fn sentence(&mut self) -> String {
        self.narration().says.replace('\u{a0}', " ")
    }

    /// Acts, and returns the sentence that is shown at once.
    pub fn act(&mut self, action: &str) -> String {
        act(&mut self.simulation, action);
        self.sentence()
    }

    /// Plays at a speed, and returns the sentences with their real durations in milliseconds.
    pub fn play(&mut self, us_per_ms: u64, ms: u64) -> Vec<(String, u64)> {
        let mut seen: Vec<(String, u64)> = Vec::new();
        for _ in 0..ms / RENDER_MS {
            let text = self.sentence();
            match seen.last_mut() {
                Some((last, time)) if *last == text => *time += RENDER_MS,
                _ => seen.push((text, RENDER_MS)),
            }
            let end = self.simulation.world().now() + Span::us(us_per_ms * RENDER_MS);
            self.simulation.run_until(end);
            self.at_ms += RENDER_MS;
        }
        seen
    }
}

#[test]
fn a_payment_is_pending_from_the_press_to_its_outcome() {
    for trouble in ["chaos off", "crash S2", "isolate S2", "load 20/s"] {
        let mut page = Page::with_leader();
        page.act(trouble);
        let first = page.act("Alice: transfer Bob 13");
        assert!(first.contains("Alice’s payment") && first.contains("pending"), "{first}");
        let seen = page.play(50, 60_000);
        let paid = seen.iter().position(|(text, _)| text.starts_with("Alice paid Bob 13"));
        let before = &seen[..paid.unwrap_or_else(|| panic!("{trouble}: {seen:#?}"))];
        assert!(before.iter().all(|(text, _)| text.contains("pending")), "{trouble}: {seen:#?}");
    }
}

#[test]
fn an_outcome_stays_however_fast_virtual_time_runs() {
    for (action, outcome) in [
        ("Alice: transfer Bob 10", "Alice paid Bob 10. The payment is committed in block 2."),
        ("Carol: transfer Bob 150", "Carol’s payment of 150 was refused: insufficient funds."),
        ("Carol: transfer Bob 500", "Carol’s payment of 500 was refused: insufficient funds."),
        ("Carol: transfer Bob 1000", "Carol’s payment of 1000 was refused: insufficient funds."),
        ("Bob: balance", "Bob checked the balance, and the bank answered 100."),
    ] {
        for us_per_ms in [SLOW, 3_000] {
            let mut page = Page::with_leader();
            let start = page.simulation.trace().last_id();
            page.act(action);
            let seen = page.play(us_per_ms, 14_000);
            let shown: Vec<_> = seen.iter().filter(|(text, _)| text.starts_with(outcome)).collect();
            assert!(matches!(shown[..], [(_, 3_000..=5_000)]), "{action}: {seen:#?}");
            let announced = announce::since(&page.simulation, start).expect("it is announced");
            assert!(announced.replace('\u{a0}', " ").starts_with(outcome), "{announced}");
        }
    }
}

#[test]
fn an_outcome_gives_way_to_the_next_press() {
    for (action, response) in [("Bob: transfer Carol 1", "pending"), ("crash S2", "S2 has crashed")]
    {
        let mut page = Page::with_leader();
        page.act("Alice: transfer Bob 10");
        while !page.sentence().starts_with("Alice paid") {
            page.play(SLOW, RENDER_MS);
        }
        let sentence = page.act(action);
        assert!(sentence.contains(response), "{sentence}");
    }
}

#[test]
fn load_is_told_as_a_rate() {
    let mut page = Page::with_leader();
    act(&mut page.simulation, "load 20/s");
    run_ms(&mut page.simulation, 3_000);
    let seen = page.play(SLOW, 10_000);
    assert!(seen.iter().all(|(text, _)| text.ends_with("payments a second.")), "{seen:#?}");
}

#[test]
fn generated_payments_are_not_announced() {
    let mut page = Page::with_leader();
    let start = page.simulation.trace().last_id();
    page.act("load 20/s");
    run_ms(&mut page.simulation, 1_000);
    assert_eq!(announce::since(&page.simulation, start), None);
}

#[test]
fn a_minoritys_payment_stays_pending_and_its_block_is_overwritten() {
    let mut page = Page::with_leader();
    let groups = minority_partition(page.simulation.world()).expect("nothing is cut");
    page.simulation.act(Action::Partition { groups }).expect("the action is accepted");
    // Alice can reach only the minority, so her retries cannot help.
    for server in ["S3", "S4", "S5"] {
        page.act(&format!("cut Alice -> {server}"));
    }
    let first = page.act("Alice: transfer Bob 10 via S2");
    assert_eq!(first, "S2 has no majority, so Alice’s payment stays pending.");
    let seen = page.play(200, 20_000);
    let leader = leader_id(page.simulation.world()).expect("the majority has a leader");
    let stuck = format!("stays pending. Only {leader}’s side can commit blocks.");
    assert!(seen.iter().any(|(text, _)| text.ends_with(&stuck)), "{seen:#?}");

    page.act("heal");
    let mut seen = Vec::new();
    for _ in 0..100 {
        seen.extend(page.play(SLOW, RENDER_MS));
        for claim in claims(&page.simulation, PlaybackSpeed::STILL) {
            assert_true(&page.simulation, &claim);
        }
    }
    let is_lost = |text: &str| text.contains("’s uncommitted block 2 was overwritten.");
    assert!(seen.iter().any(|(text, _)| is_lost(text)), "{seen:#?}");
}

#[test]
fn the_footer_keeps_its_invitation() {
    let mut page = Page::with_leader();
    for _ in 0..6 {
        let footer = page.narration().foot;
        let names: Vec<_> = footer.ways.iter().map(|it| it.name.as_str()).collect();
        assert_eq!(names, ["Try to make the bank lose money", "Take the tour"]);
        page.act("Alice: transfer Bob 1");
    }
}
