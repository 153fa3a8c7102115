use super::branches::Branches;
use super::count::{self, Counts};
use super::watch::Watch;
use super::*;
use crate::features::compare::card::Look;
use crate::features::timeline::Speed;

const OPTIONS: RaceOptions = RaceOptions { percent: 35, confirmations: 2 };

#[test]
fn an_attack_is_drawn_from_its_block_in_advance_to_its_outcome() {
    let mut outcomes = Vec::new();
    for seed in 0..6 {
        let mut watch = Watch::new(OPTIONS, seed);
        let start = Branches::of(&watch);
        assert_eq!(start.lead, "1 block ahead");
        assert!(
            start.columns[1].cards[0]
                .as_ref()
                .unwrap()
                .name()
                .contains("secret, by S5, Alice to Carol 100")
        );
        while !watch.has_ended() {
            let columns = Branches::of(&watch).columns;
            let mining = columns
                .iter()
                .flat_map(|it| it.cards.iter().flatten())
                .filter(|it| it.look == Look::Mining);
            assert!(columns.len() <= 9 && mining.count() == 2, "{columns:?}");
            watch.play(100.0, Speed::Auto);
        }
        let end = Branches::of(&watch);
        let is_reversed = end.columns[1].cards[1].as_ref().unwrap().look == Look::Reversed;
        assert_eq!(end.headline.contains("lost the payment"), is_reversed, "{}", end.headline);
        assert_eq!(end.columns.iter().filter(|it| it.confirms).count(), 1);
        outcomes.push(is_reversed);
    }
    assert!(outcomes.contains(&true) && outcomes.contains(&false));
}

#[test]
fn going_back_shows_the_same_moment_again() {
    let mut watch = Watch::new(RaceOptions::default(), 1);
    watch.play(1000.0, Speed::Auto);
    let (at, seen) = (watch.attack.now(), Branches::of(&watch));
    watch.play(3000.0, Speed::Auto);
    watch.seek(at);
    assert_eq!(Branches::of(&watch), seen);
}

#[test]
fn the_worker_counts_the_chosen_confirmations_first() {
    let (mut counts, mut reports) = (Counts::default(), Vec::new());
    count::work(&count::request(OPTIONS, 7), 5, |report| reports.push(report.to_owned())).unwrap();
    assert!(reports[0].starts_with("2 5 "));
    reports.iter().for_each(|report| counts.receive(report).unwrap());
    assert_eq!(counts.progress(), (50, 10_000));
    for wrong in ["", "1 2", "1 2 3", "a b c"] {
        assert_eq!(counts.receive(wrong), None);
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
