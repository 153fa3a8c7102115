//! The real seconds of every lesson's steps, and of every challenge's solution.

use super::*;
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::timeline::{SPEED_DEFAULT, SPEEDS};
use crate::runtime::session::Script;
use crate::testing::end_of;
use raftbank_scenario::library::{LIBRARY, LOSE_MONEY};
use raftbank_scenario::{Moment, Scenario, prepare_lesson_exactly};
use raftbank_sim::sim::Stamped;
use std::collections::VecDeque;
use std::rc::Rc;

const FRAME_MS: f64 = 1000.0 / 60.0;

/// A lesson's run, with its recorded actions applied on time.
struct Performance {
    simulation: Simulation,
    actions: VecDeque<Stamped>,
    player: LessonPlayer,
}

impl Playhead for Performance {
    fn world(&self) -> &World {
        self.simulation.world()
    }

    fn advance(&mut self, limit: Time) -> Advance {
        let steps = self.world().steps();
        let advance =
            match self.actions.pop_front_if(|next| next.after_steps == steps && next.at <= limit) {
                Some(next) => {
                    self.simulation.set_clock(next.at);
                    self.simulation.act(next.action).expect("the recorded action is allowed");
                    Advance::Stepped
                }
                None => self.simulation.advance(limit),
            };
        self.player.observe(&self.simulation);
        advance
    }
}

impl Performance {
    fn of(mut player: LessonPlayer) -> Self {
        let (from, run): (Moment, _) = (player.from(), &player.playback().run);
        let actions = run.actions[from.actions..].to_vec().into();
        let simulation = end_of(from.part_of(run));
        player.begin_attempt(&simulation);
        Self { simulation, actions, player }
    }

    /// Plays until `is_over`, and returns the real seconds.
    fn until(&mut self, is_over: impl Fn(&Self) -> bool) -> f64 {
        let (mut pacer, mut seconds) = (Pacer::default(), 0.0);
        while !is_over(self) && seconds < SECONDS_MAX {
            let demand = Script::default().demand(Some(&self.player), self.world().now(), true);
            pacer.play(self, FRAME_MS, demand);
            seconds += FRAME_MS / 1000.0;
        }
        seconds
    }
}

/// Also prints the seconds at a fixed speed: a step's own pace, and 1/50 in a challenge.
#[test]
fn no_lesson_or_challenge_drags_at_auto_speed() {
    let (mut steps, mut solutions) = (Vec::new(), Vec::new());
    let seconds_at = |span: Span, speed: usize| span.0 as f64 / SPEEDS[speed].1 as f64 / 1000.0;
    // Its rounds are free play, without an end to wait for.
    for entry in LIBRARY.iter().filter(|entry| entry.name != LOSE_MONEY) {
        let scenario = Scenario::parse(entry.text()).expect("the lesson parses");
        let lesson = Rc::new(prepare_lesson_exactly(&scenario).expect("the lesson plays"));
        let player = |step| LessonPlayer::new(lesson.clone(), Source::Course(entry), step);
        let (mut auto, mut fixed) = (0.0, 0.0);
        for player in (0..lesson.step_count()).map(player) {
            let stop = player.stop().expect("a step has an end").at;
            let paced = seconds_at(stop.since(player.from().at), player.pace());
            fixed += paced;
            let seconds =
                Performance::of(player).until(|performance| performance.world().now() >= stop);
            assert!(seconds > paced / 2.0 - 0.1, "{}: a step flashes by", entry.name);
            auto += seconds;
            steps.push(seconds);
        }
        println!("{}: steps {auto:.0} s, fixed {fixed:.0} s", entry.name);
        if let Some(challenge) = lesson.challenge() {
            let mut attempt = Performance::of(player(lesson.step_count()));
            let is_won = |performance: &Performance| performance.player.is_done();
            let auto = attempt.until(is_won);
            let fixed = seconds_at(attempt.world().now().since(challenge.from.at), SPEED_DEFAULT);
            println!("{}: solution {auto:.0} s, fixed {fixed:.0} s", entry.name);
            solutions.push(auto);
        }
    }
    assert_seconds("lesson step", steps, 0.0, 11.0);
    assert_seconds("challenge solution", solutions, 0.0, 50.0);
}
