//! Tests of Compare: its pictures and sentences against the records of both sides.

mod forks;

use super::card::CardStyle;
use super::steps::STEPS;
use super::*;
use crate::testing::{act, end_of, fresh, run_ms, sample_random_run};
use raftbank_bank::base::{Rule, Rules, Span};
use raftbank_nakamoto::{Example, Settings};
use raftbank_sim::sim::swarm::{Options, run_with};
use test_effort::effort;

/// The width of the picture on a laptop, and on a phone.
const WIDE: f64 = 896.0;
const NARROW: f64 = 336.0;

fn compared(run: &Simulation, settings: Settings, width: f64) -> Compared {
    Compared::of(&Comparison::of(run, settings).unwrap(), run, width)
}

/// Plays a prepared run up to a time.
fn play(example: Example, until: Time) -> Simulation {
    let run = example_run(example);
    let mut simulation = Simulation::new(run.config, run.seed, run.disks).unwrap();
    let end = run.until.min(until);
    for stamped in run.actions.into_iter().filter(|stamped| stamped.at <= end) {
        simulation.run_until(stamped.at);
        simulation.act(stamped.action).unwrap();
    }
    simulation.run_until(end);
    simulation
}

fn example(name: &str, ms: u64, settings: Settings) -> Compared {
    compared(&play(Example::find(name).unwrap(), Time(ms * 1000)), settings, WIDE)
}

fn balances(side: &Side) -> Vec<&str> {
    side.accounts.iter().map(|account| account.balance.as_str()).collect()
}

/// Writes down everything that a side shows.
fn transcript(side: &Side) -> String {
    let mut text = format!("  {}\n", side.title);
    for group in &side.grid.groups {
        text += &format!("    {} drawn as {}\n", count(group.servers.len(), "server"), group.label);
    }
    for row in side.grid.rows.iter().filter(|row| **row != Default::default()) {
        text += &format!("    [{}]\n", format!("{} {}", row.label.0, row.label.1).trim());
        text.extend(row.cells.iter().map(|cell| format!("    {}\n", cell.card.name(&cell.title))));
        text.extend(row.note.iter().map(|(first, second)| format!("    ({first} {second})\n")));
        if let Some(payment) = &row.waiting {
            text +=
                &format!("    Waiting, {} to {} {}\n", payment.from, payment.to, payment.amount);
        }
    }
    let words =
        |account: &Account| format!("{} {}: {}", account.client, account.balance, account.line);
    let accounts = side.accounts.iter().map(words);
    text + &format!("    {}\n", accounts.collect::<Vec<_>>().join("; "))
}

#[test]
fn each_step_of_the_double_spend_shows_what_it_says() {
    let mut text = String::new();
    for step in &STEPS[..4] {
        let run = play(Example::SHORT_DOUBLE_SPEND, step.stop);
        text += &format!("{}\n", step.text);
        text.extend(compared(&run, Settings::default(), WIDE).sides.iter().map(transcript));
    }
    expect_test::expect_file!["steps.txt"].assert_eq(&text);
    assert_eq!(STEPS[3].stop, STEPS[4].stop);
}

#[test]
fn on_a_phone_the_reversed_payment_and_both_tips_are_in_view() {
    let run = play(Example::SHORT_DOUBLE_SPEND, STEPS[3].stop);
    let view = compared(&run, Settings::default(), NARROW);
    let [branch, main] = &view.sides[1].grid.rows;
    assert_eq!(branch.cells[0].card.style, CardStyle::Reversed);
    assert_eq!([branch.cells.len(), main.cells.len()], [3, 6]);
    assert!(view.sides[1].accounts[1].has_lost && !view.sides[0].accounts[1].has_lost);
}

#[test]
fn on_a_phone_each_side_shows_both_payments_and_raft_explains_the_retry() {
    let view_at = |step: usize| {
        compared(&play(Example::SHORT_DOUBLE_SPEND, STEPS[step].stop), Settings::default(), NARROW)
    };
    for side in view_at(1).sides {
        let payees = side.grid.rows.map(|row| {
            let in_block = row.cells.into_iter().find_map(|cell| cell.card.payment);
            in_block.or(row.waiting).unwrap().to.to_string()
        });
        assert_eq!(payees, ["Bob", "Carol"], "{}", side.title);
    }
    assert_eq!(view_at(2).sides[0].grid.rows[1].label.1, "(Alice’s retry was refused)");
}

#[test]
fn the_released_double_spend_forks_and_is_reversed_after_the_heal() {
    let forked = example("double_spend", 7900, Settings::default());
    assert_eq!(
        forked.headline(),
        "Under Bitcoin’s rule, the chain has forked. Depending on the server, Carol has 100 or 200."
    );
    let healed = example("double_spend", 60_000, Settings::default());
    assert_eq!(
        healed.headline(),
        "Bitcoin’s rule confirmed Alice’s 100 to Bob, then reversed it. Raft refused it."
    );
    let mut branch = healed.sides[1].grid.rows[0].cells.iter();
    assert!(branch.any(|cell| cell.card.style == CardStyle::Reversed), "the reversal is in view");
    assert_eq!((balances(&healed.sides[1]), healed.caveats.len()), (vec!["0", "100", "200"], 0));
}

#[test]
fn the_other_prepared_runs_show_what_each_protocol_is_good_at() {
    let down = example("three_down", 60_000, Settings::default());
    let start = "Under Raft, Alice’s 10 to Bob is pending. Under Bitcoin’s rule, it was confirmed";
    assert!(down.headline().starts_with(start), "{}", down.headline());
    for side in &down.sides {
        assert_eq!(side.grid.groups[0].label, "Not running: 3 of 5 servers");
    }
    let calm = example("calm_network", 60_000, Settings::default());
    assert_eq!(balances(&calm.sides[0]), balances(&calm.sides[1]));
}

/// Checks a picture against the record from which it was drawn.
pub(crate) fn check_grid(grid: &Grid, record: &Record, width: f64) -> Result<(), String> {
    let used: f64 = grid.columns.iter().map(|column| column.gap + column.width).sum();
    if used > width || grid.columns.windows(2).any(|pair| pair[0].high + 1 != pair[1].low) {
        return Err(format!("columns: {used} of {width} pixels, {:?}", grid.columns));
    }
    let height = |number| record.block(number).block.height().0;
    for cell in grid.rows.iter().flat_map(|row| &row.cells) {
        let column = grid.columns[cell.column];
        if (height(cell.first), height(cell.last)) != (column.low, column.high)
            || !record.is_ancestor(cell.first, cell.last)
        {
            return Err(format!("height: {} is in {column:?}", cell.title));
        }
        let before = |row: usize| {
            grid.rows[row].cells.iter().find(|parent| parent.column + 1 == cell.column)
        };
        let linked = cell.parent_row.and_then(before).map(|parent| parent.last);
        let parent = record.block(cell.first).parent.filter(|_| cell.column > 0);
        if linked != parent {
            return Err(format!("link: {} hangs from {linked:?}, not {parent:?}", cell.title));
        }
    }
    let mut tips = grid.rows.iter().filter_map(|row| row.cells.last());
    match tips.find(|tip| grid.columns[tip.column].is_folded()) {
        Some(tip) => Err(format!("tip: {} is folded", tip.title)),
        None => Ok(()),
    }
}

#[test]
fn every_link_leads_to_the_true_parent_in_random_runs() {
    let (mut pictures, mut forks) = (0, 0);
    for seed in 0..effort(6, 24) {
        let mut comparison: Option<Comparison> = None;
        sample_random_run(seed, 150, |run| {
            let comparison =
                comparison.get_or_insert_with(|| Comparison::new(run, Settings::default()));
            while !comparison.advance(run, u64::MAX).unwrap() {}
            for width in [NARROW, 640.0, WIDE] {
                let view = Compared::of(comparison, run, width);
                for (side, record) in view.sides.iter().zip([comparison.raft(), comparison.other()])
                {
                    let context = format!("seed {seed} at {}", run.world().now());
                    assert_eq!(check_grid(&side.grid, record, width), Ok(()), "{context}");
                    pictures += 1;
                    forks += usize::from(!side.grid.rows[0].cells.is_empty());
                }
            }
        });
    }
    assert!(pictures > effort(200, 3_000), "only {pictures} pictures");
    assert!(forks > effort(0, 500), "only {forks} pictures have a fork");
}

#[test]
fn a_fork_that_hangs_from_the_wrong_block_is_found() {
    let run = play(Example::SHORT_DOUBLE_SPEND, STEPS[3].stop);
    let comparison = Comparison::of(&run, Settings::default()).unwrap();
    let mut grid = Compared::of(&comparison, &run, WIDE).sides[1].grid.clone();
    grid.rows[0].cells[1].parent_row = Some(1);
    assert!(check_grid(&grid, comparison.other(), WIDE).unwrap_err().starts_with("link"));
}

#[test]
fn a_long_busy_run_and_a_long_idle_one_keep_their_payments_in_view() {
    let mut run = fresh(9);
    act(&mut run, "Alice: transfer Bob 10");
    run_ms(&mut run, 30_000);
    let has_payment =
        |side: &Side| side.grid.rows[1].cells.iter().any(|cell| cell.card.payment.is_some());
    assert!(compared(&run, Settings::default(), NARROW).sides.iter().all(has_payment));
    act(&mut run, "load 20/s");
    run_ms(&mut run, 10_000);
    let comparison = Comparison::of(&run, Settings::default()).unwrap();
    let view = Compared::of(&comparison, &run, NARROW);
    assert_eq!(check_grid(&view.sides[0].grid, comparison.raft(), NARROW), Ok(()));
    assert!(view.sides.iter().all(has_payment));
}

#[test]
fn skipped_actions_are_named_in_words() {
    let mut run = fresh(5);
    run_ms(&mut run, 2000);
    for action in ["crash S5", "edit S5 block/1 removed", "nudge S1", "edit S5 block/1 '{}'"] {
        act(&mut run, action);
    }
    assert_eq!(
        compared(&run, Settings::default(), WIDE).caveats,
        ["Not replayed under Bitcoin’s rule: tampering and forced elections."]
    );
}

#[test]
fn without_consensus_the_servers_disagree() {
    let settings = Settings::new(Protocol::NoConsensus, Span::ms(500), 3).unwrap();
    let view = example("double_spend", 60_000, settings);
    assert!(view.headline().starts_with("Without consensus, the servers disagree"));
    assert_eq!(balances(&view.sides[1]), ["0", "100 or 200", "100 or 200"]);

    let mut run = fresh(3);
    act(&mut run, "isolate S3");
    act(&mut run, "Alice: transfer Bob 10 via S1");
    run_ms(&mut run, 1000);
    let view = compared(&run, settings, WIDE);
    assert_eq!(balances(&view.sides[1]), ["90 or 100", "100 or 110", "100"]);
}

#[test]
fn a_violation_under_raft_is_not_hidden() {
    let options =
        Options { rules: Rules::ALL_ON.without(Rule::ExactlyOnce), digest: false, sought: None };
    let failure = (0..200).find_map(|seed| run_with(seed, &options).err()).unwrap();
    let view = compared(&end_of(*failure.run), Settings::default(), WIDE);
    assert_eq!(
        view.violation.unwrap(),
        "Under Raft, Exactly Once is violated. Workspace shows how."
    );
    assert_eq!(example("double_spend", 60_000, Settings::default()).violation, None);
}

#[test]
fn options_survive_an_address_and_wrong_ones_name_their_range() {
    let settings = Settings::new(Protocol::LongestChain, Span::ms(250), 6).unwrap();
    let steps = CompareOptions::new(Settings::default(), Some(Example::SHORT_DOUBLE_SPEND));
    for options in [
        CompareOptions::new(settings, Example::find("three_down")),
        CompareOptions { step: Some(3), ..steps },
    ] {
        assert_eq!(CompareOptions::of(&format!("#{}", options.fragment())), Ok(options));
    }
    assert_eq!(CompareOptions::of("#compare"), Ok(CompareOptions::default()));
    assert_eq!(CompareOptions::new(settings, steps.example).step, None, "they would be false");
    let error = |address| CompareOptions::of(address).unwrap_err().to_string();
    assert!(error("#compare&confirmations=99").contains("from 1 to 30"));
    assert!(error("#compare&example=short_double_spend&step=6").contains("from 1 to 5"));
    assert_eq!(error("#compare&example=x"), "there is no prepared run 'x'");
}
