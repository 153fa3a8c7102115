use super::lane::Placed;
use super::*;
use crate::base::Span;
use crate::base::{Rule, Rules};
use crate::nakamoto::{Example, Settings};
use crate::sim::Simulation;
use crate::sim::history::{Branches, History};
use crate::sim::swarm::{Options, run_with};
use crate::testing::{act, fresh, run_ms, sample_random_run};
use crate::widgets::geometry::Point;

const WIDTH: f64 = 720.0;

fn compared(run: &Simulation, settings: Settings, width: f64) -> Compared {
    let mut replay = History::replay(run.to_run()).unwrap();
    while !replay.advance(u64::MAX).unwrap() {}
    let branches = Branches::new(replay.into_history());
    Compared::of(&Comparison::of(run, settings).unwrap(), branches.viewed(), width)
}

/// Plays a prepared run up to a time in milliseconds.
fn example(name: &str, ms: u64, settings: Settings) -> Compared {
    let run = example_run(Example::find(name).unwrap());
    let mut simulation = Simulation::new(run.config, run.seed, run.disks).unwrap();
    let end = run.until.min(Time(ms * 1000));
    for stamped in run.actions.into_iter().filter(|it| it.at <= end) {
        simulation.run_until(stamped.at);
        simulation.act(stamped.action).unwrap();
    }
    simulation.run_until(end);
    compared(&simulation, settings, WIDTH)
}

fn cards(row: &[Placed]) -> Vec<String> {
    row.iter().filter(|it| it.card.payment.is_some()).map(|it| it.card.name()).collect()
}

fn balances(side: &Side) -> Vec<&str> {
    side.clients.iter().map(|it| it.balance.as_str()).collect()
}

#[test]
fn the_double_spend_forks_the_longest_chain_and_is_reversed_after_the_heal() {
    let forked = example("double_spend", 7900, Settings::default());
    assert_eq!(
        forked.headline(),
        "The longest chain has forked. Depending on the server, Carol has 100 or 200."
    );
    assert_eq!(forked.sides[1].lane.holders, Some(["S1 S2".to_owned(), "S3 S4 S5".to_owned()]));
    assert_eq!(balances(&forked.sides[0]), ["0", "100", "200"]);

    let healed = example("double_spend", 60_000, Settings::default());
    assert_eq!(
        healed.headline(),
        "The longest chain confirmed Alice’s 100 to Bob, then reversed it. Raft refused it."
    );
    assert_eq!(
        cards(&healed.sides[0].lane.side),
        ["Block 2, overwritten, term 1, Alice to Bob 100"]
    );
    assert!(cards(&healed.sides[1].lane.side)[0].ends_with("Alice to Bob 100, reversed"));
    assert!(
        healed.sides[1].clients[1].has_reversal() && !healed.sides[0].clients[1].has_reversal()
    );
    assert_eq!((balances(&healed.sides[1]), healed.skipped), (vec!["0", "100", "200"], None));
}

#[test]
fn the_other_prepared_runs_show_what_each_protocol_is_good_at() {
    let down = example("three_down", 60_000, Settings::default());
    assert!(
        down.headline().starts_with("Alice’s 10 to Bob is pending under Raft, and confirmed in "),
        "{}",
        down.headline()
    );
    assert_eq!(down.sides[1].ring.caption, "no leader; 2 of 5 mining");
    let calm = example("calm_network", 60_000, Settings::default());
    assert_eq!(calm.totals[0].values.each_ref().map(|it| it.0.as_str()), ["114 ms", "1.46 s"]);
    assert_eq!(balances(&calm.sides[0]), balances(&calm.sides[1]));
}

#[test]
fn without_consensus_the_servers_still_disagree_after_the_heal() {
    let settings = Settings::new(Protocol::NoConsensus, Span::ms(500), 3).unwrap();
    let view = example("double_spend", 60_000, settings);
    assert!(view.headline().starts_with("Without consensus, the servers disagree"));
    assert_eq!(balances(&view.sides[1]), ["0", "100 or 200", "100 or 200"]);
}

#[test]
fn cards_and_labels_never_overlap_or_leave_their_lane() {
    let check = |run: &Simulation, width: f64| {
        let view = compared(run, Settings::default(), width);
        for side in &view.sides {
            assert!(!side.lane.main.is_empty());
            for row in [&side.lane.main, &side.lane.side] {
                assert!(
                    row.iter().all(|it| it.left >= 0.0 && it.right() <= width + 0.01),
                    "{row:?}"
                );
                assert!(row.windows(2).all(|pair| pair[0].right() < pair[1].left), "{row:?}");
            }
        }
        assert!(view.ruler.labels.windows(2).all(|pair| pair[0].left < pair[1].left));
        assert!((0.0..=width).contains(&view.ruler.now));
    };
    for seed in 0..12 {
        let mut last = None;
        sample_random_run(seed, 5000, |run| last = Some(run.clone()));
        check(&last.unwrap(), [290.0, 640.0, 1200.0][seed as usize % 3]);
    }
    let mut busy = fresh(9);
    check(&busy, WIDTH);
    act(&mut busy, "load 20/s");
    run_ms(&mut busy, 20_000);
    check(&busy, WIDTH);
}

#[test]
fn merged_cards_keep_the_fork_and_the_tip_and_branches_stay_apart() {
    let mut run = fresh(5);
    run_ms(&mut run, 2000);
    act(&mut run, "isolate S1");
    act(&mut run, "Alice: transfer Bob 10 via S1");
    for _ in 0..12 {
        run_ms(&mut run, 1000);
        let lane = &compared(&run, Settings::default(), 500.0).sides[1].lane;
        let comparison = Comparison::of(&run, Settings::default()).unwrap();
        let tip = lane.main.last().unwrap();
        assert_eq!(tip.first, tip.last);
        for card in &lane.side {
            let (from, is_level) = card.link.unwrap();
            let row = if is_level { &lane.side } else { &lane.main };
            let parent = row.iter().find(|it| it.right() == from).unwrap();
            assert_eq!(comparison.other().block(card.first).parent, Some(parent.last));
        }
    }
    let lane = &compared(&run, Settings::default(), 500.0).sides[1].lane;
    assert_eq!(lane.holders.as_ref().unwrap()[0], "S1");
    assert!(lane.main.iter().any(|it| it.card.detail.ends_with(" blocks")), "{:?}", lane.main);
}

#[test]
fn without_consensus_a_server_that_missed_a_payment_disagrees() {
    let settings = Settings::new(Protocol::NoConsensus, Span::ms(500), 3).unwrap();
    let mut run = fresh(3);
    act(&mut run, "isolate S3");
    act(&mut run, "Alice: transfer Bob 10 via S1");
    run_ms(&mut run, 1000);
    assert_eq!(
        balances(&compared(&run, settings, WIDTH).sides[1]),
        ["90 or 100", "100 or 110", "100"]
    );
}

#[test]
fn a_violation_under_raft_is_not_hidden() {
    let options =
        Options { rules: Rules::ALL_ON.without(Rule::ExactlyOnce), digest: false, sought: None };
    let failure = (0..200).find_map(|seed| run_with(seed, &options).err()).unwrap();
    let mut replay = failure.run.replay().unwrap();
    while !replay.advance(u64::MAX).unwrap() {}
    let view = compared(replay.simulation(), Settings::default(), WIDTH);
    assert_eq!(
        view.violation.unwrap(),
        "Under Raft, Exactly Once is violated. Workspace shows how."
    );
    assert_eq!(example("double_spend", 60_000, Settings::default()).violation, None);
}

#[test]
fn a_server_joins_the_group_that_it_is_dropped_on() {
    let ring = &example("double_spend", 3000, Settings::default()).sides[0].ring;
    for ring in [ring, &ring.in_a_row()] {
        assert_eq!(ring.group_at(ring.groups[1][0].at), Some(1));
        assert_eq!(ring.group_at(Point::new(-40.0, -40.0)), None);
    }
    assert_eq!(ring.next_group(ring.groups[1][0].id), Some(0));
}

#[test]
fn options_survive_an_address_and_wrong_ones_name_their_range() {
    let settings = Settings::new(Protocol::LongestChain, Span::ms(250), 6).unwrap();
    let options = CompareOptions { settings, example: Example::find("three_down") };
    assert_eq!(CompareOptions::of(&format!("#{}", options.fragment())), Ok(options));
    assert_eq!(CompareOptions::of("#compare"), Ok(CompareOptions::default()));
    let error = |address| CompareOptions::of(address).unwrap_err().to_string();
    assert!(error("#compare&confirmations=99").contains("from 1 to 30"));
    assert_eq!(error("#compare&example=x"), "there is no prepared run 'x'");
}
