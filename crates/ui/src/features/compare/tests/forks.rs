//! Tests of which fork is drawn, of its labels, and of the totals and the headline beside it.

use super::{NARROW, WIDE, check_grid, compared};
use crate::features::compare::card::CardStyle;
use crate::features::compare::{Compared, Side};
use crate::model::queries::groups;
use crate::testing::{act, at, new_simulation, run_ms, sample_random_run};
use raftbank_bank::base::{ServerId, Span};
use raftbank_nakamoto::{Comparison, Protocol, Record, Settings};
use raftbank_sim::sim::{Config, Run, Simulation};
use test_effort::effort;

fn labels(side: &Side) -> [&str; 2] {
    side.grid.rows.each_ref().map(|row| row.label.0.as_str())
}

fn shows_reversal(side: &Side) -> bool {
    let mut cards = side.grid.rows[0].cells.iter().map(|cell| &cell.card);
    cards.any(|card| card.style == CardStyle::Reversed && card.payment.is_some())
}

/// Checks both sides against the summaries that `raftbank compare` prints, on a laptop and on a
/// phone. Returns the laptop's view.
fn checked_view(comparison: &mut Comparison, run: &Simulation) -> Compared {
    while !comparison.advance(run, u64::MAX).unwrap() {}
    let now = run.world().now();
    let [_, wide] = [NARROW, WIDE].map(|width| {
        let view = Compared::of(comparison, run, width);
        for (side, record) in view.sides.iter().zip([comparison.raft(), comparison.other()]) {
            let context = format!("seed {} at {now}, {}", run.world().seed(), side.title);
            let summary = record.summary(now);
            assert_eq!(side.totals.confirmed, summary.confirmed, "{context}");
            assert_eq!(side.totals.reversed, summary.reversed, "{context}");
            assert_eq!(check_grid(&side.grid, record, width), Ok(()), "{context}");
            assert_eq!(check_labels(side, record, comparison, run), Ok(()), "{context}");
        }
        view
    });
    wide
}

/// Checks that the rows' labels are true, and that only the groups of one partition are called its
/// minority, majority or halves.
fn check_labels(
    side: &Side,
    record: &Record,
    comparison: &Comparison,
    run: &Simulation,
) -> Result<(), String> {
    let now = run.world().now();
    let Some(first) = side.grid.rows[0].cells.first().map(|cell| cell.first) else { return Ok(()) };
    let servers = |names: &str| -> Vec<ServerId> {
        names.split(", ").map(|name| name.parse().unwrap()).collect()
    };
    let holding = record.servers(now).filter(|(_, state)| record.is_ancestor(first, state.tip));
    let holders: Vec<ServerId> = holding.map(|(id, _)| id).collect();
    let [above, below] = labels(side);

    let is_true = if let Some((own, other)) = above.split_once(": ").zip(below.split_once(": ")) {
        let all = record.servers(now).count();
        let has_its_share = |(word, names): (&str, &str)| match word {
            "Minority" => 2 * servers(names).len() < all,
            "Majority" => 2 * servers(names).len() > all,
            _ => word == "Half" && 2 * servers(names).len() == all,
        };
        let mut past = comparison.groups().take_while(|(since, _)| *since <= now);
        let is_partition = past.any(|(_, groups)| {
            own != other && groups.contains(&servers(own.1)) && groups.contains(&servers(other.1))
        });
        let branch = record.chain(side.grid.rows[0].cells.last().unwrap().last);
        let mut branch: Vec<_> = branch.take_while(|number| *number >= first).collect();
        branch.reverse();
        let was_theirs =
            record.servers_ever_on(&branch, now).any(|id| servers(own.1).contains(&id));
        has_its_share(own) && has_its_share(other) && is_partition && was_theirs
    } else if let Some(names) = above.strip_prefix("Held by ") {
        servers(names) == holders && below == "Main chain"
    } else {
        above.starts_with("Discarded") && holders.is_empty() && below == "Main chain"
    };
    if is_true { Ok(()) } else { Err(format!("'{above}' and '{below}', held by {holders:?}")) }
}

#[test]
fn fifteen_reversals_under_load_stay_in_view_and_in_the_headline() {
    let run = Run::from_json(include_str!("load_partition_heal.json")).unwrap();
    let mut simulation = Simulation::new(run.config, run.seed, run.disks).unwrap();
    for stamped in run.actions {
        simulation.run_until(stamped.at);
        simulation.act(stamped.action).unwrap();
    }
    let before_reversal = simulation.clone();
    let mut comparison = Comparison::new(&simulation, Settings::default());
    for moment in [at(15_353), at(18_353), run.until] {
        simulation.run_until(moment);
        let view = checked_view(&mut comparison, &simulation);
        assert_eq!(
            view.headline(),
            "Bitcoin’s rule has reversed 15 payments that it had confirmed. Raft has reversed none."
        );
        assert_eq!(labels(&view.sides[1]), ["Minority: S1, S2", "Majority: S3, S4, S5"]);
        assert_eq!(view.sides[1].grid.rows[0].label.1, "(15 payments reversed)");
        assert!(shows_reversal(&view.sides[1]));
        assert!(shows_reversal(&Compared::of(&comparison, &simulation, NARROW).sides[1]));
    }
    let view = checked_view(&mut comparison, &simulation);
    assert_eq!(view.sides.map(|side| side.totals.confirmed), [521, 492]);

    // An earlier moment knows nothing of what the comparison has computed since.
    let past = checked_view(&mut comparison, &before_reversal);
    assert_eq!(past, compared(&before_reversal, Settings::default(), WIDE));
    assert!(!shows_reversal(&past.sides[1]));
}

#[test]
fn each_of_two_partitions_in_a_row_shows_its_own_fork() {
    let partitions = [
        ("partition S1 S2 | S3 S4 S5", "Minority: S1, S2"),
        ("partition S1 S2 S3 | S4 S5", "Minority: S4, S5"),
    ];
    let mut reversals = 0;
    for seed in 0..effort(2, 12) {
        let mut run = new_simulation(Config { difficulty: 4, ..Config::default() }, seed);
        let settings = Settings::new(Protocol::LongestChain, Span::ms(250), 3).unwrap();
        let mut comparison = Comparison::new(&run, settings);
        act(&mut run, ["load 10/s", "load 20/s", "load 5/s"][seed as usize % 3]);
        for (partition, minority) in partitions {
            act(&mut run, partition);
            run_ms(&mut run, 5_000);
            let [_, forked] = checked_view(&mut comparison, &run).sides;
            assert!(labels(&forked).contains(&minority), "seed {seed}: {:?}", labels(&forked));

            act(&mut run, "heal");
            for wait in [1_000, 3_000] {
                run_ms(&mut run, wait);
                let view = checked_view(&mut comparison, &run);
                let healed = &view.sides[1];
                assert_eq!(shows_reversal(healed), healed.totals.reversed > 0, "seed {seed}");
                assert_eq!(view.headline().contains("reversed"), healed.totals.reversed > 0);
                if healed.totals.reversed > forked.totals.reversed {
                    assert!(
                        labels(healed).contains(&minority),
                        "seed {seed}: {:?}",
                        labels(healed)
                    );
                    reversals += 1;
                }
            }
        }
    }
    assert!(reversals >= effort(4, 24), "only {reversals} views have a new reversal");
}

#[test]
fn a_partitions_fork_stays_with_its_result_although_nothing_was_reversed() {
    for seed in 0..effort(2, 12) {
        let mut run = new_simulation(Config { difficulty: 4, ..Config::default() }, seed);
        let settings = Settings::new(Protocol::LongestChain, Span::ms(250), 3).unwrap();
        let mut comparison = Comparison::new(&run, settings);
        act(&mut run, "Alice: transfer Bob 10");
        run_ms(&mut run, 3_000);
        act(&mut run, "partition S1 S2 | S3 S4 S5");
        run_ms(&mut run, 5_000);
        act(&mut run, "heal");

        // The first view in which the fork has ended has the lengths at the switch.
        let mut results = Vec::new();
        for _ in 0..100 {
            run_ms(&mut run, 100);
            let view = checked_view(&mut comparison, &run);
            let (side, headline) = (&view.sides[1], view.headline().to_owned());
            assert!(labels(side).contains(&"Minority: S1, S2"), "seed {seed}: {:?}", labels(side));
            if !results.is_empty() || headline.starts_with("The partition has healed.") {
                assert!(headline.ends_with("No payment was reversed."), "{headline}");
                let [_, roomy] = Compared::of(&comparison, &run, 10.0 * WIDE).sides;
                let note = roomy.grid.rows[0].note.clone();
                results.extend(note.map(|note| (headline, note)));
            }
        }
        results.dedup();
        assert_eq!(results.len(), 1, "seed {seed}: {results:?}");

        act(&mut run, "Carol: transfer Bob 1");
        assert!(checked_view(&mut comparison, &run).headline().contains("Carol’s 1 to Bob"));
    }
}

#[test]
fn a_payment_by_hand_takes_the_headline_but_leaves_the_reversal_in_view() {
    let mut run = super::play(raftbank_nakamoto::Example::SHORT_DOUBLE_SPEND, at(60_000));
    act(&mut run, "Carol: transfer Bob 1");
    run_ms(&mut run, 1_000);
    let view = compared(&run, Settings::default(), WIDE);
    assert!(view.headline().starts_with("Raft committed Carol’s 1 to Bob"), "{}", view.headline());
    assert!(shows_reversal(&view.sides[1]));
}

#[test]
fn a_fork_within_one_side_of_a_partition_is_no_minority() {
    // The majority is quick to mine and slow to spread its blocks, so it forks often. S1 is down,
    // and has no branch.
    let mut run = new_simulation(Config::default(), 3);
    act(&mut run, "partition S1 | S2 S3 S4 S5");
    act(&mut run, "crash S1");
    let settings = Settings::new(Protocol::LongestChain, Span::ms(30), 3).unwrap();
    let mut comparison = Comparison::new(&run, settings);
    let mut forks = 0;
    for _ in 0..100 {
        run_ms(&mut run, 10);
        let [_, side] = checked_view(&mut comparison, &run).sides;
        if !side.grid.rows[0].cells.is_empty() {
            assert_eq!(labels(&side)[1], "Main chain");
            forks += 1;
        }
    }
    assert!(forks > 5, "only {forks} pictures have a fork");
}

#[test]
fn labels_and_totals_are_true_in_random_runs() {
    let (mut of_partitions, mut of_accidents) = (0, 0);
    for seed in 0..effort(6, 60) {
        let mut comparison: Option<Comparison> = None;
        sample_random_run(seed, 150, |run| {
            let settings = Settings::new(Protocol::LongestChain, Span::ms(100), 2).unwrap();
            let comparison = comparison.get_or_insert_with(|| Comparison::new(run, settings));
            for side in checked_view(comparison, run).sides {
                of_partitions += usize::from(labels(&side)[1].contains(": "));
                of_accidents += usize::from(labels(&side)[1] == "Main chain");
            }
            let (_, recorded) = comparison.groups().last().unwrap();
            assert_eq!(recorded, groups(run.world()), "seed {seed} at {}", run.world().now());
        });
    }
    assert!(of_partitions > 10 && of_accidents > 10, "{of_partitions} and {of_accidents}");
}
