//! Tests of run files and links: they round-trip exactly, replay to their seals, and no corruption
//! causes a panic.

use super::link::{self, LinkError, Packed};
use super::*;
use crate::sim::{Action, swarm};
use raftbank_bank::base::{Hash, ServerId, Span};
use std::assert_matches;
use test_effort::effort;

fn sealed(run: &Run) -> Run {
    let mut replay = run.clone().replay_sealing().expect("the replay starts");
    while !replay.advance(10_000).expect("the replay is exact") {}
    Run { seal: replay.seal(), ..run.clone() }
}

fn replayed(run: Run) -> Result<Replay, RunError> {
    let mut replay = run.replay_sealing()?;
    while !replay.advance(10_000)? {}
    Ok(replay)
}

/// Returns a short run with a crash and a restart.
fn small() -> Run {
    let mut simulation = Simulation::new(Config::default(), 3, Disks::default()).unwrap();
    simulation.run_until(Time(700_000));
    simulation.act(Action::Crash { server: ServerId::new(2).unwrap() }).unwrap();
    simulation.run_until(Time(900_000));
    simulation.act(Action::Restart { server: ServerId::new(2).unwrap() }).unwrap();
    simulation.run_until(Time(1_200_000));
    simulation.to_run()
}

#[test]
fn random_runs_survive_files_and_links() {
    for seed in 0..effort(6, 60) {
        let (simulation, hash) = swarm::draw(seed);
        let run = sealed(&simulation.to_run());
        let events = simulation.trace().last_id().0;
        assert_eq!(run.seal, Some(ReplayChecksum { events, hash }), "seed {seed}");

        let from_file = Run::from_json(&run.to_json()).expect("the run parses");
        assert_eq!(from_file, run, "seed {seed}");
        let from_link = link::read(&link::write(&run)).expect("the run parses");
        assert_eq!(from_link, run, "seed {seed}");
        let replay = replayed(from_link).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        assert_eq!(replay.finding(), Finding::Same(run.seal.unwrap()), "seed {seed}");
        assert_eq!(replay.simulation().world().now(), simulation.world().now());
    }
}

/// JavaScript would round the seed 9007199254740993 to another number.
#[test]
fn a_seed_above_javascripts_safe_range_is_written_as_a_string() {
    for (seed, written) in [
        (0, "0"),
        ((1 << 53) - 1, "9007199254740991"),
        ((1 << 53) + 1, r#""9007199254740993""#),
        (u64::MAX, r#""18446744073709551615""#),
    ] {
        let run = Run { seed, ..small() };
        let text = run.to_json();
        let field = format!(r#""seed":{written},"#);
        assert!(text.contains(&field), "{field}");
        assert_eq!(Run::from_json(&text), Ok(run.clone()));
        // Either form is read, so older files open too.
        for other in [format!(r#""seed":{seed},"#), format!(r#""seed":"{seed}","#)] {
            assert_eq!(Run::from_json(&text.replace(&field, &other)), Ok(run.clone()));
        }
    }
    let text = small().to_json();
    for wrong in [r#""""#, r#""-1""#, r#""0x10""#, "1.5", "null", r#""18446744073709551616""#] {
        let wrong = text.replace(r#""seed":3,"#, &format!(r#""seed":{wrong},"#));
        let why = Run::from_json(&wrong).expect_err("this is no seed").to_string();
        assert!(why.contains("seed: "), "{why}");
    }
}

#[test]
fn the_initial_view_is_saved_and_bounded() {
    let initial_view = InitialView {
        from: Some(Stamp::BEGINNING),
        chosen: ServerId::new(3),
        speed: Some(20),
        caption: Some("Watch <b>S3</b> & \"wait\"".to_owned()),
    };
    let run = Run { name: Some("Friday".to_owned()), initial_view, ..small() };
    assert_eq!(link::read(&link::write(&run)), Ok(run.clone()));
    assert_eq!(Run::from_json(&run.to_json()), Ok(run.clone()));

    let named = Run { name: Some("é".repeat(MAX_NAME + 1)), ..run.clone() };
    assert_eq!(Run::from_json(&named.to_json()), Err(RunError::Text("name", MAX_NAME)));
    let caption = Some("x".repeat(MAX_CAPTION + 1));
    let captioned = Run { initial_view: InitialView { caption, ..InitialView::default() }, ..run };
    assert_matches!(Run::from_json(&captioned.to_json()), Err(RunError::Text("caption", _)));
}

#[test]
fn a_diverging_run_is_reported_and_replays_by_its_times() {
    let run = sealed(&small());
    let seal = run.seal.unwrap();
    let hash = Hash::of(b"another engine");
    let other = Run { seal: Some(ReplayChecksum { hash, ..seal }), ..run.clone() };
    let replay = replayed(other).unwrap();
    let differs =
        Finding::Differs { said: Some(ReplayChecksum { hash, ..seal }), seen: seal, skipped: 0 };
    assert_eq!(replay.finding(), differs);

    // With other step counts the run cannot be replayed exactly, but it can by its times.
    let mut other = run.clone();
    other.actions[1].after_steps += 3;
    other.steps += 3;
    assert_eq!(replayed(other.clone()).unwrap_err(), RunError::Stamps);
    let mut replay = other.replay_sealing().unwrap().by_times();
    while !replay.advance(100).unwrap() {}
    assert_eq!(replay.simulation().world().now(), run.until);
    assert_eq!(replay.simulation().world().actions().len(), 2);
    assert_matches!(replay.finding(), Finding::Differs { skipped: 0, .. });

    let mut other = run.clone();
    other.actions.insert(1, other.actions[0].clone());
    assert_matches!(replayed(other.clone()).unwrap_err(), RunError::Action(..));
    let mut replay = other.replay_sealing().unwrap().by_times();
    while !replay.advance(100).unwrap() {}
    assert_matches!(replay.finding(), Finding::Differs { skipped: 1, .. });
}

#[test]
fn a_run_without_a_seal_is_reported_as_unsealed() {
    assert_eq!(replayed(small()).unwrap().finding(), Finding::Unsealed);
}

#[test]
fn a_run_that_was_split_continues_as_before() {
    let run = sealed(&small());
    let second = run.actions[1].clone();
    let mut simulation = Simulation::new(Config::default(), 3, Disks::default()).unwrap();
    simulation.run_until(Time(700_000));
    simulation.act(run.actions[0].action.clone()).unwrap();
    simulation.run_until(Time(800_000));
    let between = Stamp { at: Time(800_000), after_steps: simulation.world().steps() };
    for (from, left) in [
        (Stamp::BEGINNING, 2),
        (between, 1),
        (Stamp { at: second.at, after_steps: second.after_steps }, 1),
        (Stamp { at: run.until, after_steps: run.steps }, 0),
        (Stamp { at: Time(u64::MAX), after_steps: u64::MAX }, 0),
    ] {
        let (before, to_come) = run.clone().split_at(from);
        assert_eq!(to_come.len(), left, "{from:?}");
        let mut simulation = replayed(before).unwrap().into_simulation();
        for stamped in to_come {
            while simulation.world().steps() < stamped.after_steps {
                assert!(simulation.step_by(stamped.at));
            }
            simulation.set_clock(stamped.at);
            simulation.act(stamped.action).unwrap();
        }
        simulation.run_until(run.until);
        assert_eq!(simulation.trace().last_id().0, run.seal.unwrap().events, "{from:?}");
    }
}

#[test]
fn contradictory_stamps_are_refused() {
    let run = small();
    let with = |change: &dyn Fn(&mut Run)| {
        let mut run = run.clone();
        change(&mut run);
        Run::from_json(&run.to_json()).and_then(replayed).map(|_| ())
    };
    assert_eq!(with(&|_| ()), Ok(()));
    assert_eq!(with(&|run| run.actions[0].at = Time(0)), Err(RunError::Stamps));
    assert_eq!(with(&|run| run.actions[1].at = Time(u64::MAX)), Err(RunError::Stamps));
    assert_eq!(with(&|run| run.actions[1].at = Time(1_000_000)), Err(RunError::Stamps));
    assert_eq!(with(&|run| run.actions[1].after_steps = u64::MAX), Err(RunError::Stamps));
    assert_eq!(with(&|run| run.actions.swap(0, 1)), Err(RunError::Stamps));
    assert_eq!(with(&|run| run.steps += 1), Err(RunError::Stamps));
    assert_eq!(with(&|run| run.steps = u64::MAX), Err(RunError::TooManySteps(u64::MAX)));
    // With an unknown end time, the clock stops at the next scheduled item.
    assert_eq!(with(&|run| run.until = OPEN_END), Ok(()));
    assert_eq!(with(&|run| run.until = LATEST), Ok(()));
    assert_eq!(with(&|run| run.until = LATEST + Span(1)), Err(RunError::Stamps));
}

/// With no server up and no client waiting, nothing is ever due. The clock could then jump to
/// `u64::MAX`, where adding a message delay no longer advances it.
#[test]
fn the_clock_of_an_idle_world_is_bounded() {
    let mut simulation = Simulation::new(Config::default(), 3, Disks::default()).unwrap();
    simulation.run_until(Time(700_000));
    for server in Config::default().server_ids() {
        simulation.act(Action::Crash { server }).unwrap();
    }
    let idle = simulation.to_run();
    let server = ServerId::new(1).unwrap();
    let restart = |at| Stamped { at, after_steps: idle.steps, action: Action::Restart { server } };
    for (until, wakes, right) in [
        (OPEN_END, None, Ok(())),
        (LATEST, Some(LATEST), Ok(())),
        (OPEN_END, Some(LATEST + Span(1)), Err(RunError::Stamps)),
        (OPEN_END, Some(Time(u64::MAX)), Err(RunError::Stamps)),
    ] {
        let mut run = Run { until, ..idle.clone() };
        run.actions.extend(wakes.map(restart));
        for by_times in [false, true] {
            let replay = run.clone().replay();
            let replay = replay.map(|replay| if by_times { replay.by_times() } else { replay });
            let ended = replay.and_then(|mut replay| {
                while !replay.advance(10_000)? {}
                Ok(replay.into_simulation())
            });
            // The world must still be able to continue after the replay.
            let result = ended.map(|mut simulation| {
                let _ = simulation.act(Action::Restart { server });
                (0..10_000).for_each(|_| _ = simulation.step());
            });
            assert_eq!(result, right, "{until:?}, {wakes:?}, {by_times}");
        }
    }
}

#[test]
fn versions_are_read_up_to_our_own() {
    let text = small().to_json();
    let version = |number: &str| text.replacen("\"version\":4", number, 1);
    let mut oldest = small();
    oldest.config.rules.revision = Revision::OLDEST;
    assert_eq!(Run::from_json(&version("\"version\":1")), Ok(oldest), "the oldest form");
    let newer = Run::from_json(&version("\"version\":5"));
    assert_eq!(newer, Err(RunError::Version(5)));
    let message = newer.unwrap_err().to_string();
    assert!(message.contains("version 5") && message.contains("up to 4"), "{message}");
    assert_eq!(Run::from_json(&version("\"version\":0")), Err(RunError::Version(0)));
    for wrong in ["\"version\":-1", "\"version\":\"3\"", "\"version\":1e99", "\"versio\":3"] {
        assert_matches!(Run::from_json(&version(wrong)), Err(RunError::Malformed(_)), "{wrong}");
    }
}

#[test]
fn links_are_found_among_other_parameters() {
    let address = "https://example.org/bank/?x=1#view=lecture&run=2.abc&at=7";
    assert_eq!(link::parameter(address, link::KEY), Some("2.abc"));
    assert_eq!(link::parameter(address, "view"), Some("lecture"));
    assert_eq!(link::parameter("#cluster", link::KEY), None);
    assert_eq!(link::parameter("no fragment run=1", link::KEY), None);
}

#[test]
fn uncompressed_links_are_read() {
    let run = small();
    // The output of a browser's `btoa`, in the URL-safe alphabet.
    assert_eq!(link::unpack("eyJ2ZXJzaW9uIjo5OX0"), Ok(Packed::Plain("{\"version\":99}".into())));
    assert_eq!(link::read("eyJ2ZXJzaW9uIjo5OX0"), Err(LinkError::Run(RunError::Version(99))));
    let plain = link::pack(run.to_json().as_bytes());
    assert_eq!(link::read(plain.strip_prefix("2.").unwrap()), Ok(run));
}

#[test]
fn broken_links_are_refused_with_a_reason() {
    let code = link::write(&small());
    assert_eq!(link::read(&code[..code.len() / 2]), Err(LinkError::Damaged));
    assert_eq!(link::read("***"), Err(LinkError::Letter('*')));
    assert_eq!(link::read(&code.replacen("2.", "3.", 1)), Err(LinkError::Form("3".to_owned())));
    assert_eq!(link::read("2.A"), Err(LinkError::Damaged));
    assert_eq!(link::read("2."), Err(LinkError::Damaged));
    assert_matches!(link::read(""), Err(LinkError::Run(RunError::Malformed(_))));
}

#[test]
fn a_decompression_bomb_is_rejected() {
    let bomb = miniz_oxide::deflate::compress_to_vec(&vec![b' '; link::MAX_INFLATED + 1], 10);
    assert!(bomb.len() < 40_000, "{} bytes make too many", bomb.len());
    assert_eq!(link::read(&link::pack(&bomb)), Err(LinkError::TooLarge));
    let large = miniz_oxide::deflate::compress_to_vec(&vec![b' '; link::MAX_INFLATED], 10);
    assert_matches!(link::read(&link::pack(&large)), Err(LinkError::Run(_)));
}

#[test]
fn a_link_that_is_too_long_is_refused_before_it_is_read() {
    assert_eq!(link::read(&"%".repeat(1 << 20)), Err(LinkError::TooLong));
}

mod damaged {
    use super::*;
    use proptest::prelude::*;
    use std::sync::OnceLock;
    use test_effort::effort;

    fn original() -> &'static Run {
        static ORIGINAL: OnceLock<Run> = OnceLock::new();
        ORIGINAL.get_or_init(|| sealed(&small()))
    }

    /// Asserts that a corrupted run replays or fails with a real message, and matches no seal but
    /// the original's.
    fn assert_handled(read: Result<Run, LinkError>) {
        let result = read.and_then(|run| {
            // A run of millions of steps is refused or replayed, but here it takes too long.
            if run.steps > 50_000 { Ok(None) } else { Ok(Some(replayed(run)?)) }
        });
        match result {
            Ok(None) => {}
            Ok(Some(replay)) => {
                if let Finding::Same(seal) = replay.finding() {
                    assert_eq!(Some(seal), original().seal);
                }
            }
            Err(error) => assert!(error.to_string().len() > 20, "{error}"),
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(effort(32, 300)))]

        #[test]
        fn links_never_panic(place in 0.0..1.0_f64, bit in 0..6_u32, cut in 0.0..1.0_f64) {
            let code = link::write(original());
            let at = (place * code.len() as f64) as usize;
            let mut flipped = code.clone().into_bytes();
            flipped[at] ^= 1 << bit;
            if let Ok(flipped) = String::from_utf8(flipped) {
                assert_handled(link::read(&flipped));
            }
            let end = (cut * code.len() as f64) as usize;
            prop_assert!(link::read(&code[..end]).is_err(), "a part is no run");
        }

        #[test]
        fn files_never_panic(place in 0.0..1.0_f64, put in "[0-9]{1,20}|[-.,:{}\"a-z\\[\\]]{1,3}",
                             over in 0..3_usize) {
            let mut text = original().to_json();
            let at = (place * text.len() as f64) as usize;
            let end = (at + over).min(text.len());
            text.replace_range(at..end, &put);
            assert_handled(Run::from_json(&text).map_err(LinkError::Run));
        }

        #[test]
        fn numbers_never_panic(which in 0..200_usize, put in prop_oneof![
            Just(u64::MAX), Just(0), Just(u64::from(u32::MAX)), any::<u64>(), 0..5_000_000_u64
        ]) {
            let text = original().to_json();
            let numbers: Vec<_> = numbers(&text).collect();
            let (from, to) = numbers[which % numbers.len()];
            let text = format!("{}{put}{}", &text[..from], &text[to..]);
            assert_handled(Run::from_json(&text).map_err(LinkError::Run));
        }
    }

    /// Returns the byte ranges of the numbers in a JSON text.
    fn numbers(text: &str) -> impl Iterator<Item = (usize, usize)> {
        let bytes = text.as_bytes();
        let digit = |at: usize| bytes.get(at).is_some_and(u8::is_ascii_digit);
        let starts =
            (1..bytes.len()).filter(move |at| digit(*at) && matches!(bytes[at - 1], b':' | b','));
        starts.map(move |from| (from, (from..).find(|at| !digit(*at)).unwrap_or(from)))
    }
}
