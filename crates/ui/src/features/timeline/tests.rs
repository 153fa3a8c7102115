//! Tests of the timeline's view model: leader spans, positions, branch tabs and speeds.

use super::*;
use raftbank_bank::base::{ServerId, Span};
use raftbank_sim::sim::history::{Branches, History, Moment};
use raftbank_sim::sim::{Action, Config, Disks, Mirror, Simulation};

fn branches() -> Branches {
    let simulation = Simulation::new(Config::default(), 42, Disks::default());
    Branches::new(History::new(simulation.expect("the default settings begin a world")))
}

fn run(branches: &mut Branches, ms: u64) {
    let mut mirror = Mirror::new(raftbank_bank::disk::MemoryDisk::new());
    let until = branches.shown().world().now() + Span::ms(ms);
    while branches.step_by(until, &mut mirror) {}
    branches.set_clock(until);
}

fn act(branches: &mut Branches, action: Action) {
    let mut mirror = Mirror::new(raftbank_bank::disk::MemoryDisk::new());
    branches.act(action, &mut mirror).expect("it is possible");
}

fn seek_to(branches: &mut Branches, time: Time) {
    let viewed = branches.viewed();
    let (id, mut seek) = (viewed.id(), viewed.seek(Moment::Time(time)));
    while !seek.advance(branches.viewed().history().tip(), 1000) {}
    branches.look_at(id, seek.into_simulation());
}

#[test]
fn the_track_shows_leaders_and_the_gaps_between_them() {
    let mut branches = branches();
    run(&mut branches, 2000);
    let leader = branches.shown().world().leaders().next().expect("there is a leader").id();
    act(&mut branches, Action::Crash { server: leader });
    run(&mut branches, 2000);
    let track = TimelineBar::of(&branches, None).track;
    assert_eq!(track.leader_spans[0].name.as_deref(), Some(format!("{leader} leads").as_str()));
    assert!(track.leaderless.len() >= 2, "before the first leader and after it: {track:?}");
    assert!(track.head == track.end && track.end < 1.0, "there is a margin after the end");
    for gap in &track.leaderless {
        let overlaps = |span: &LeaderSpan| span.from < gap.1 && span.until > gap.0;
        assert!(!track.leader_spans.iter().any(overlaps), "{gap:?} {track:?}");
    }
}

#[test]
fn two_leaders_at_once_have_a_row_each() {
    let mut branches = branches();
    run(&mut branches, 2000);
    let leader = branches.shown().world().leaders().next().expect("there is a leader").id();
    act(&mut branches, Action::Isolate { server: leader });
    run(&mut branches, 1500);
    let track = TimelineBar::of(&branches, None).track;
    let rows: Vec<usize> =
        track.leader_spans.iter().filter(|span| span.rows == 2).map(|span| span.row).collect();
    assert!(rows.contains(&0) && rows.contains(&1), "{track:?}");
    let last = track.leader_spans.last().expect("there is a leader");
    let next = branches.shown().world().leaders().next().expect("there is a leader").id();
    assert_eq!((last.rows, last.name.clone()), (1, Some(format!("{next} leads"))));
    assert_eq!(track.cuts.len(), 1);
    assert_eq!(track.cuts[0].1, track.end, "it is still cut");
}

#[test]
fn track_positions_map_to_times_up_to_the_end() {
    let mut branches = branches();
    run(&mut branches, 2000);
    let timeline = TimelineBar::of(&branches, None);
    assert_eq!((timeline.now.as_str(), timeline.unit, timeline.is_past), ("2.000", "s", false));
    assert_eq!(timeline.track.time_at(timeline.track.end), None);
    let window = Window { from: Time(1_000_000), to: Time(2_100_000) };
    let (from, to) = timeline.track.stretch(&window);
    assert!((from - timeline.track.end / 2.0).abs() < 1e-6 && to > timeline.track.end && to <= 1.0);
    let middle = timeline.track.time_at(timeline.track.end / 2.0).expect("it is in the past");
    assert!(middle.0.abs_diff(1_000_000) < 2, "{middle:?}");
    seek_to(&mut branches, middle);
    let past = TimelineBar::of(&branches, None);
    assert!(past.is_past && past.track.head < past.track.end);
    assert_eq!(past.track.end, 1.0, "the run fills the track");
}

#[test]
fn an_action_in_the_past_names_its_branch() {
    let mut branches = branches();
    run(&mut branches, 3000);
    seek_to(&mut branches, Time(1_200_000));
    let server = ServerId::new(2).expect("it is a number");
    let action = Action::Crash { server };
    let name =
        crate::model::queries::action_text::branch_name(&action, branches.shown().world().now());
    assert_eq!(name, "S2 crashes at 1.2 s");
    act(&mut branches, action);
    let timeline = TimelineBar::of(&branches, None);
    assert_eq!(timeline.branches.len(), 2);
    assert_eq!(&*timeline.branches[0].name, "Your bank");
    assert!(timeline.branches[0].is_live && timeline.branches[1].is_shown);
    assert!(timeline.track.signs.iter().any(|(_, sign)| *sign == TrackMarker::Fork));
}

#[test]
fn a_leaders_name_avoids_crashes_and_pins() {
    let span = LeaderSpan::whole(0.1, 0.4, 1, "S4 leads".to_owned());
    let position = |crashes: &[f64], pins: &[f64]| {
        let signs = crashes.iter().map(|at| (*at, TrackMarker::Crash)).collect();
        let pins = pins.iter().map(|at| (*at, 1)).collect();
        let track = Track { signs, pins, ..Track::default() };
        track.name_position(&span, 60.0, 1000.0).map(f64::round)
    };
    assert_eq!(position(&[], &[]), Some(109.0));
    assert_eq!(position(&[0.05, 0.3], &[]), Some(109.0));
    assert_eq!(position(&[0.13], &[]), Some(145.0));
    assert_eq!(position(&[0.13], &[0.2]), Some(220.0));
    assert_eq!(position(&[0.15, 0.22, 0.29, 0.36], &[]), None);
}

#[test]
fn a_run_that_starts_from_disks_says_restart() {
    let mut first = branches();
    run(&mut first, 2000);
    assert!(!TimelineBar::of(&first, None).track.shows_restart(50.0, 1000.0));
    let again = Simulation::new(Config::default(), 42, first.shown().world().disks());
    let mut again = Branches::new(History::new(again.expect("the disks are readable")));
    run(&mut again, 2000);
    let track = TimelineBar::of(&again, None).track;
    assert!(track.shows_restart(50.0, 1000.0));
    assert!(!track.shows_restart(50.0, 50.0), "the playhead is in the way");
}

#[test]
fn a_speed_is_rounded_to_the_nearest_fixed_one() {
    assert_eq!(SPEEDS[SPEED_DEFAULT], ("1/50", 1000 / 50));
    for (index, (label, speed)) in SPEEDS.iter().enumerate() {
        assert_eq!(nearest_speed(*speed), index, "{label}");
    }
    assert_eq!(nearest_speed(0), 0);
    assert_eq!(nearest_speed(u64::MAX), SPEEDS.len() - 1);
}
