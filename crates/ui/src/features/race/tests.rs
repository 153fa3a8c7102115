//! Tests of the race: its picture during an attack, the worker's reports, and its options.

use super::branches::RaceView;
use super::watch::Watch;
use super::*;
use crate::features::compare::card::CardStyle;
use crate::features::compare::tests::check_grid;
use raftbank_bank::base::Span;
use raftbank_nakamoto::AttackStage;

const OPTIONS: RaceOptions = RaceOptions { percent: 35, confirmations: 2 };

/// The width of the picture on a small phone.
const WIDTH: f64 = 336.0;

#[test]
fn both_tips_are_in_view_from_the_block_in_advance_to_the_outcome() {
    let mut outcomes = Vec::new();
    for seed in 0..6 {
        let mut watch = Watch::new(OPTIONS, seed);
        let start = RaceView::of(&watch, WIDTH).grid;
        assert!(start.rows[0].cells[0].card.name("").contains("secret, Alice to Carol 100"));
        while !watch.has_ended() {
            watch.play(100.0);
            let grid = RaceView::of(&watch, WIDTH).grid;
            assert_eq!(check_grid(&grid, watch.attack.record(), WIDTH), Ok(()));
            assert_eq!(grid.rows.map(|row| row.cells.last().unwrap().last), watch.tips());
        }
        let end = RaceView::of(&watch, WIDTH);
        let is_reversed =
            end.grid.rows[1].cells.iter().any(|cell| cell.card.style == CardStyle::Reversed);
        assert_eq!(end.headline.contains("was reversed"), is_reversed, "{}", end.headline);
        outcomes.push(is_reversed);
    }
    assert!(outcomes.contains(&true) && outcomes.contains(&false));
}

#[test]
fn a_published_branch_is_not_called_secret() {
    let published = (0..6).find_map(|seed| {
        let mut watch = Watch::new(OPTIONS, seed);
        while !watch.has_ended() && watch.attack.stage() != AttackStage::Published {
            watch.seek(watch.attack.now() + Span(50));
        }
        (!watch.has_ended()).then_some(watch)
    });
    let grid = RaceView::of(&published.expect("one attack publishes"), WIDTH).grid;
    assert_eq!(grid.rows[0].cells.last().unwrap().card.status, "published");
}

#[test]
fn going_back_shows_the_same_moment_again() {
    let mut watch = Watch::new(RaceOptions::default(), 1);
    watch.play(1000.0);
    let (at, seen) = (watch.attack.now(), RaceView::of(&watch, WIDTH));
    watch.play(3000.0);
    watch.seek(at);
    assert_eq!(RaceView::of(&watch, WIDTH), seen);
}

#[test]
fn the_worker_runs_as_many_attacks_as_it_is_asked_for() {
    let mut reports = Vec::new();
    count::work(&count::request(OPTIONS, 7), 60, |report| reports.push(count::read_report(report)))
        .unwrap();
    assert_eq!(reports.iter().map(|tally| tally.unwrap().trials()).collect::<Vec<_>>(), [50, 60]);
    for wrong in ["", "1", "1 2", "1 1 1", "a b"] {
        assert_eq!(count::read_report(wrong), None);
    }
}

#[test]
fn options_survive_an_address_and_wrong_ones_name_their_range() {
    assert_eq!(RaceOptions::parse(&OPTIONS.fragment()), Ok(OPTIONS));
    assert_eq!(RaceOptions::parse("race"), Ok(RaceOptions::default()));
    let error = RaceOptions::parse("race=0.3").unwrap_err().to_string();
    assert_eq!(error, "the attacker’s percentage must be a whole number from 5 to 50, not '0.3'");
}

#[test]
fn a_small_chance_is_not_rounded_to_none() {
    assert_eq!([0.0, 1e-9, 0.1976, 1.0].map(percent), ["0%", "below 0.1%", "19.8%", "100%"]);
}
