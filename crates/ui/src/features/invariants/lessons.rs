//! The page's invariants at every step of every lesson: what a sentence names is in view, and the
//! numbers that it quotes are those of the run.

use super::record::Record;
use super::{Page, checks};
use crate::features::chain_strip::card::{BlockCard, Line};
use crate::features::compare::Compared;
use crate::features::compare::grid::Grid;
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::race::RaceOptions;
use crate::features::race::branches::RaceView;
use crate::features::race::watch::Watch;
use crate::features::workspace::chain;
use crate::features::workspace::testing::{Bank, from_history};
use crate::model::ui_state::UiState;
use crate::testing::history_of;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{Endpoint, Set};
use raftbank_nakamoto::{Comparison, Settings};
use raftbank_scenario::library::{Chapter, Entry, LIBRARY, find};
use raftbank_scenario::{LessonStep, Moment, Scenario, View, prepare_lesson_exactly, prose};
use raftbank_sim::action::Action;
use std::rc::Rc;

/// The width of Compare and the race on a phone, where the most is left out.
const PHONE: f64 = 366.0;

/// The numbers that no run holds, by lesson. They are arithmetic, or come from a source. The tests
/// of the lessons' content check those that are computed.
const DERIVED: [(&str, &[&str]); 9] = [
    ("many_at_once", &["14"]),
    ("a_slow_disk", &["30", "100"]),
    ("choosing_the_timeout", &["1.2"]),
    ("what_a_server_saves", &["0"]),
    ("nonce_and_difficulty", &["12", "41"]),
    ("confirmations_and_the_double_spend", &["17.7%", "4.2%"]),
    ("what_the_work_is_for", &["30", "41"]),
    // Tampering with a message adds 1 to its amount.
    ("tampering", &["11"]),
    ("verification", &["11"]),
];

/// The things that a step's picture shows, and the numbers that its run holds.
#[derive(Default)]
struct Evidence {
    endpoints: Set<Endpoint>,
    blocks: Set<u64>,
    hashes: Set<String>,
    percents: Set<String>,
    newest_term: u64,
    /// Amounts, balances, nonces and settings.
    numbers: Set<u64>,
}

pub(super) fn replay(shown: &LessonStep, moment: Moment) -> Bank {
    from_history(history_of(moment.part_of(&shown.playback.run)))
}

impl Evidence {
    /// Collects what is in view while a step is read, and once it has played.
    fn of(shown: &LessonStep, is_about_raft: bool) -> Result<Self, String> {
        let mut evidence = Self::default();
        for (moment, part) in [(shown.step.from, 0.0), (shown.step.stop, 1.0)] {
            let bank = replay(shown, moment);
            evidence.read_run(&bank);
            match shown.step.view {
                Some(View::Compare) => evidence.read_compare(&bank),
                Some(View::Race(_)) => evidence.read_race(&bank, shown, part),
                view => evidence.read_page(&bank, view, is_about_raft)?,
            }
        }
        for stamped in &shown.playback.run.actions {
            if let Action::Submit { operation: Operation::Transfer { amount, .. }, .. } =
                stamped.action
            {
                evidence.numbers.insert(amount);
            }
        }
        Ok(evidence)
    }

    fn read_run(&mut self, bank: &Bank) {
        let (world, config) = (bank.shown().world(), bank.shown().world().config());
        let servers = world.nodes().filter_map(|(_, node)| node.server());
        self.newest_term =
            servers.map(|server| server.raft().term().0).fold(self.newest_term, u64::max);
        self.numbers
            .extend(bank.shown().checkers().committed().balances().iter().map(|balance| balance.1));
        self.numbers.extend([config.difficulty.into(), 1 << config.difficulty]);
        self.numbers.insert(config.attempts_per_second);
        let spans = [config.election_timeout_min, config.election_timeout_max, config.disk_sync];
        self.numbers.extend(spans.iter().flat_map(|span| [span.0 / 1000, span.0 / 1_000_000]));
    }

    fn read_page(
        &mut self,
        bank: &Bank,
        view: Option<View>,
        is_about_raft: bool,
    ) -> Result<(), String> {
        let (page, mut record) = (Page::of(bank), Record::default());
        record.catch_up(bank.shown().trace());
        // The record takes Raft's invariants for granted, and some lessons violate them on purpose.
        let world = bank.shown().world();
        let mut kinds = world.actions().iter().map(|stamped| &stamped.action);
        let has_liar = kinds.any(|kind| matches!(kind, Action::Lie { .. }));
        if bank.shown().checkers().is_clean() && !has_liar {
            checks::all(bank.shown(), &record, &page)?;
        }
        self.endpoints
            .extend(page.diagram.servers.iter().map(|server| Endpoint::Server(server.id)));
        self.endpoints
            .extend(page.diagram.clients.iter().map(|client| Endpoint::Client(client.id)));
        self.blocks.extend(
            page.diagram.servers.iter().flat_map(|server| &server.blocks).map(|block| block.height),
        );
        match view {
            Some(View::Logs) => self.blocks.extend(1..=page.logs.indexes.newest),
            Some(View::Chain) => {
                let rows = chain::chain(bank, &UiState::default()).rows;
                for block in rows.iter().flat_map(|row| &row.blocks) {
                    self.read_card(&block.card);
                    // The strip's cards leave the nonce out.
                    self.numbers.insert(block.card.nonce);
                }
            }
            _ if is_about_raft => {}
            _ => {
                let fork = page.strip.fork.iter().flat_map(|fork| &fork.cards);
                page.strip.cards.iter().chain(fork).for_each(|card| self.read_card(card));
            }
        }
        Ok(())
    }

    fn read_card(&mut self, card: &BlockCard) {
        self.blocks.insert(card.index);
        self.hashes.extend([card.hash.to_string(), card.parent.to_string()]);
        for line in &card.lines {
            if let Line::Payment { amount, .. } = line {
                self.numbers.insert(*amount);
            }
        }
    }

    fn read_compare(&mut self, bank: &Bank) {
        let comparison = Comparison::of(bank.shown(), Settings::default()).unwrap();
        let view = Compared::of(&comparison, bank.shown(), PHONE);
        view.sides.iter().for_each(|side| self.read_grid(&side.grid));
        self.endpoints
            .extend(bank.shown().world().clients().map(|client| Endpoint::Client(client.id())));
        self.numbers.insert(comparison.settings().confirmations().into());
    }

    fn read_race(&mut self, bank: &Bank, step: &LessonStep, part: f64) {
        let mut watch =
            Watch::new(RaceOptions::of_step(step).unwrap(), bank.shown().world().seed());
        watch.seek_part(part);
        let race = RaceView::of(&watch, PHONE);
        self.read_grid(&race.grid);
        self.endpoints.extend(named(&race.waiting));
        let Some(View::Race(settings)) = step.step.view else { panic!("the step shows no race") };
        self.percents.insert(format!("{:.0}%", 100.0 * settings.share()));
        for (confirmations, chance) in race.chances {
            self.numbers.insert(confirmations.into());
            self.percents.extend([0, 1].map(|digits| format!("{:.digits$}%", 100.0 * chance)));
        }
    }

    fn read_grid(&mut self, grid: &Grid) {
        self.blocks.extend(
            grid.columns.iter().filter(|column| !column.is_folded()).map(|column| column.low),
        );
        for row in &grid.rows {
            let cards = row.cells.iter().map(|cell| cell.card.name(""));
            self.endpoints.extend(cards.chain([row.label.0.clone()]).flat_map(|text| named(&text)));
        }
    }

    /// Returns the first thing in a sentence that the picture or the run does not bear out.
    fn check(&self, sentence: &str, view: Option<View>, derived: &[&str]) -> Result<(), String> {
        if let Some(missing) =
            named(sentence).into_iter().find(|endpoint| !self.endpoints.contains(endpoint))
        {
            return Err(format!("{missing} is not in view"));
        }
        let words = words(sentence);
        let names_variable =
            words.iter().any(|word| word.ends_with("Index") || word.ends_with("Term"));
        for (position, word) in words.iter().enumerate() {
            let before = words[..position].last().map_or(String::new(), |word| word.to_lowercase());
            let is_second_term = position >= 3 && words[position - 3] == "terms";
            let is_second_of_blocks =
                position >= 3 && words[position - 3].eq_ignore_ascii_case("blocks");
            let number = word.replace(',', "").parse::<u64>();
            let is_true = match (before.as_str(), number) {
                _ if ["nextIndex", "matchIndex"].contains(word) => view == Some(View::Logs),
                _ if !word.starts_with(|letter: char| letter.is_ascii_digit()) => true,
                _ if before == "figure" || derived.contains(word) => true,
                _ if word.len() == 6 && word.chars().all(|letter| letter.is_ascii_hexdigit()) => {
                    self.hashes.contains(&word.to_string())
                }
                ("block" | "blocks", Ok(index)) => self.blocks.contains(&index),
                ("and" | "to", Ok(index)) if is_second_of_blocks => self.blocks.contains(&index),
                ("and", Ok(term)) if is_second_term => term <= self.newest_term,
                ("term" | "terms", Ok(term)) => term <= self.newest_term,
                // A variable's value is an index or a term.
                (_, Ok(number)) => {
                    self.numbers.contains(&number)
                        || (names_variable
                            && (self.blocks.contains(&number) || number <= self.newest_term))
                }
                (_, Err(_)) => self.percents.contains(&word.to_string()),
            };
            if !is_true {
                return Err(format!("nothing shows '{before} {word}'"));
            }
        }
        Ok(())
    }
}

fn words(text: &str) -> Vec<&str> {
    let words = text.split([' ', '\'', '’']);
    words.map(|word| word.trim_matches(['.', ',', ':', ';', '?', '(', ')'])).collect()
}

/// Returns the servers and clients that a text names.
fn named(text: &str) -> Vec<Endpoint> {
    let capitalized = words(text).into_iter().filter(|word| word.starts_with(char::is_uppercase));
    capitalized.filter_map(|word| word.parse().ok()).collect()
}

/// Lists what is wrong in the steps of a lesson with this text.
fn faults(entry: &'static Entry, text: &str) -> Vec<String> {
    let lesson = Rc::new(prepare_lesson_exactly(&Scenario::parse(text).unwrap()).unwrap());
    let is_about_raft = LessonPlayer::new(lesson.clone(), Source::Course(entry), 0).is_about_raft();
    let derived =
        DERIVED.iter().find(|(name, _)| *name == entry.name).map_or(&[][..], |lesson| lesson.1);
    let checked = (1..).zip(lesson.steps()).filter_map(|(number, shown)| {
        let (step, question) = (shown.step, shown.step.question.as_ref());
        let texts =
            [Some(&step.sentence), step.reason.as_ref(), question.map(|question| &question.text)];
        let result = Evidence::of(&shown, is_about_raft).and_then(|evidence| {
            let mut texts = texts.into_iter().flatten();
            texts.try_for_each(|text| evidence.check(&prose::plain(text), shown.step.view, derived))
        });
        Some(format!("{}, step {number}: {}", entry.name, result.err()?))
    });
    checked.collect()
}

#[test]
fn every_step_shows_what_its_sentence_names() {
    let lessons = LIBRARY.iter().filter(|entry| entry.chapter != Chapter::Challenges);
    let faults: Vec<String> = lessons.flat_map(|entry| faults(entry, entry.text())).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn each_planted_contradiction_is_found() {
    for (name, right, wrong, complaint) in [
        ("what_a_hash_holds_together", "000fc0", "000fc1", "000fc1"),
        ("what_a_hash_holds_together", "  show chain\n", "", "0005fd"),
        ("nonce_and_difficulty", "  show chain\n", "", "nonce 4,370"),
        ("repairing_a_chain", "  show ledger\n", "", "nextIndex"),
        ("one_bank_five_servers", "payment in block 3", "payment in block 4", "block 4"),
        ("one_bank_five_servers", "pay Carol 20", "pay Carol 25", "carol 25"),
        ("terms", "has won term 2", "has won term 3", "term 3"),
        ("confirmations_and_the_double_spend", "chances are 7%", "chances are 9%", "9%"),
    ] {
        let entry = find(name).unwrap();
        let faults = faults(entry, &entry.text().replace(right, wrong));
        assert!(faults.iter().any(|fault| fault.contains(complaint)), "{wrong}: {faults:?}");
    }
}
