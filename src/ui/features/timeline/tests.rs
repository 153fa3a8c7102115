use super::*;
use crate::base::{ServerId, Span};
use crate::sim::history::{Branches, History, Moment};
use crate::sim::{Action, Config, Disks, Mirror, Simulation};

fn branches() -> Branches {
    let simulation = Simulation::new(Config::default(), 42, Disks::default());
    Branches::new(History::new(simulation.expect("the default settings begin a world")))
}

fn run(branches: &mut Branches, ms: u64) {
    let mut mirror = Mirror::new(crate::disk::MemoryDisk::new());
    let until = branches.shown().world().now() + Span::ms(ms);
    while branches.step_by(until, &mut mirror) {}
    branches.set_clock(until);
}

fn act(branches: &mut Branches, action: Action) {
    let mut mirror = Mirror::new(crate::disk::MemoryDisk::new());
    branches.act(action, &mut mirror).expect("it is possible");
}

fn look_at(branches: &mut Branches, time: Time) {
    let viewed = branches.viewed();
    let (id, mut seek) = (viewed.id(), viewed.seek(Moment::Time(time)));
    while !seek.advance(branches.viewed().history().tip(), 1000) {}
    branches.look_at(id, seek.into_simulation());
}

#[test]
fn the_film_shows_who_led_and_where_nobody_did() {
    let mut branches = branches();
    run(&mut branches, 2000);
    let leader = branches.shown().world().leaders().next().expect("somebody leads").id();
    act(&mut branches, Action::Crash { server: leader });
    run(&mut branches, 2000);
    let film = Clock::of(&branches, None).film;
    assert_eq!(film.reigns[0].name.as_deref(), Some(format!("{leader} leads").as_str()));
    assert!(film.leaderless.len() >= 2, "before the first leader and after it: {film:?}");
    assert!(film.signs.iter().any(|(_, sign)| *sign == Sign::Crash));
    assert!(film.head == film.end && film.end < 1.0, "what is to come has room");
    for stretch in &film.leaderless {
        let rules = |reign: &LeaderSpan| reign.from < stretch.1 && reign.until > stretch.0;
        assert!(!film.reigns.iter().any(rules), "{stretch:?} {film:?}");
    }
}

#[test]
fn two_leaders_at_once_have_a_row_each() {
    let mut branches = branches();
    run(&mut branches, 2000);
    let leader = branches.shown().world().leaders().next().expect("somebody leads").id();
    act(&mut branches, Action::Isolate { server: leader });
    run(&mut branches, 1500);
    let film = Clock::of(&branches, None).film;
    let rows: Vec<usize> = film.reigns.iter().filter(|it| it.rows == 2).map(|it| it.row).collect();
    assert!(rows.contains(&0) && rows.contains(&1), "{film:?}");
    let last = film.reigns.last().expect("somebody leads");
    let next = branches.shown().world().leaders().next().expect("somebody leads").id();
    assert_eq!((last.rows, last.name.clone()), (1, Some(format!("{next} leads"))));
    assert_eq!(film.cuts.len(), 1);
    assert_eq!(film.cuts[0].1, film.end, "it is still cut");
}

#[test]
fn a_place_on_the_film_is_a_time_and_beyond_the_end_is_now() {
    let mut branches = branches();
    run(&mut branches, 2000);
    let clock = Clock::of(&branches, None);
    assert_eq!((clock.now.as_str(), clock.unit, clock.is_past), ("2.000", "s", false));
    assert_eq!(clock.film.time_at(clock.film.end), None);
    let window = Window { from: Time(1_000_000), to: Time(2_100_000) };
    let (from, to) = clock.film.stretch(&window);
    assert!((from - clock.film.end / 2.0).abs() < 1e-6 && to > clock.film.end && to <= 1.0);
    let middle = clock.film.time_at(clock.film.end / 2.0).expect("it is in the past");
    assert!(middle.0.abs_diff(1_000_000) < 2, "{middle:?}");
    look_at(&mut branches, middle);
    let past = Clock::of(&branches, None);
    assert!(past.is_past && past.film.head < past.film.end);
    assert_eq!(past.film.end, 1.0, "the whole run is there to look at");
}

#[test]
fn what_is_done_in_the_past_names_its_branch() {
    let mut branches = branches();
    run(&mut branches, 3000);
    look_at(&mut branches, Time(1_200_000));
    let server = ServerId::new(2).expect("it is a number");
    let action = Action::Crash { server };
    let name = branch_name(&action, branches.shown().world().now());
    assert_eq!(name, "S2 crashes at 1.2 s");
    act(&mut branches, action);
    let clock = Clock::of(&branches, None);
    assert_eq!(clock.branches.len(), 2);
    assert_eq!(&*clock.branches[0].name, "Your bank");
    assert!(clock.branches[0].is_live && clock.branches[1].is_shown);
    assert!(clock.film.signs.iter().any(|(_, sign)| *sign == Sign::Fork));
}

#[test]
fn the_default_speed_is_a_fiftieth() {
    assert_eq!(SPEEDS[SPEED_DEFAULT], ("1/50", 1000 / 50));
    for (place, (words, speed)) in SPEEDS.iter().enumerate() {
        assert_eq!(nearest_speed(*speed), place, "{words}");
    }
    assert_eq!(nearest_speed(0), 0);
    assert_eq!(nearest_speed(u64::MAX), SPEEDS.len() - 1);
}
