//! Gives a story's large sentences their time at Auto speed.
//!
//! A sentence is never held back, since it describes what is drawn. Instead a copy of the run is played
//! ahead to the next highlight, and the time up to there is spread over the seconds that the reader
//! needs. So a long timeout passes quickly, a quick election slowly, and the picture always moves.

use super::highlight::{Selector, Source, Topic};
use super::record::awaited;
use super::shown::{Expected, Progress, ShownStory};
use crate::features::timeline::auto_speed::{Pace, STEPS_AHEAD_MAX};
use crate::model::standing::Awaited;
use raftbank_bank::base::{Map, Time};
use raftbank_bank::client;
use raftbank_sim::sim::history::{BranchId, LEAD_IN};
use raftbank_sim::trace::{Event, EventId, EventKind, Trace};

/// The number of readings after which a kind of sentence is familiar.
const READINGS_MAX: u32 = 3;

/// The share of the reading time that a kind of sentence gets between its first reading and that.
const SECOND_READING: f64 = 0.6;

/// The real time of a familiar sentence, in milliseconds.
const FAMILIAR_MS: f64 = 1_100.0;

/// The longest real time from a press to the first highlight, in milliseconds.
const OPENING_MS_MAX: f64 = 2_500.0;

/// The real time in which a reply arrives, or a highlight that nothing has to wait for, in milliseconds.
const HURRY_MS: f64 = 400.0;

/// The visitor as a reader.
#[derive(Debug, Default)]
pub(crate) struct Reader {
    /// The number of times that each kind of sentence has stayed for its whole time.
    readings: Map<Topic, u32>,
    hold: Option<Hold>,
}

/// The time of the large sentence that is shown.
#[derive(Debug)]
struct Hold {
    sentence: Sentence,
    topic: Topic,
    /// The real time that its reader still needs.
    left_ms: f64,
    forecast: Option<Forecast>,
}

/// The identity of a large sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Sentence {
    branch: BranchId,
    story: usize,
    actions: usize,
    highlights: usize,
}

/// The next thing that will happen in a story, if nobody acts.
#[derive(Clone, Copy, Debug)]
struct Forecast {
    next: Next,
    made_at: Time,
    at: Time,
    /// The real time in which playback is to get there.
    left_ms: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Next {
    Highlight,
    Reply,
    /// Nothing happens as far as the copy was played.
    Nothing,
}

impl Reader {
    /// Forgets the sentence that is shown, because another run is.
    pub(crate) fn look_away(&mut self) {
        self.hold = None;
    }

    /// Chooses the pace of a frame that lasts `frame_ms`, and counts that time as read. Returns the time
    /// at which the frame must end too, so that the next sentence comes with its picture.
    pub(crate) fn pace(&mut self, shown: &ShownStory, frame_ms: f64) -> (Pace, Option<Time>) {
        let (world, progress) = (shown.scene.world(), shown.progress());
        let is_awaited = matches!(progress, Progress::Going(_))
            || (progress == Progress::Stuck && shown.story.asked().is_some());
        let hold = self.hold_of(shown, &progress);

        let now = world.now();
        hold.forecast.take_if(|forecast| !(forecast.made_at..forecast.at).contains(&now));
        if hold.forecast.is_none() && (is_awaited || hold.left_ms > 0.0) {
            let (next, at) = forecast(shown);
            let left_ms =
                if next == Next::Highlight { hold.left_ms.max(HURRY_MS) } else { HURRY_MS };
            hold.forecast = Some(Forecast { next, made_at: now, at, left_ms });
        }

        let planned =
            hold.forecast.filter(|forecast| forecast.next != Next::Nothing && forecast.at > now);
        let speed =
            planned.map(|forecast| forecast.at.since(now).0 as f64 / forecast.left_ms.max(1.0));
        let pace = match speed {
            Some(speed) if is_awaited => Pace::Exactly(speed),
            Some(speed) if hold.left_ms > 0.0 => Pace::AtMost(speed),
            None if matches!(
                progress,
                Progress::Going(Expected::Timeout(_) | Expected::CatchUp)
            ) =>
            {
                Pace::Fast
            }
            _ => Pace::Free,
        };
        hold.forecast.iter_mut().for_each(|forecast| forecast.left_ms -= frame_ms);
        let (was_unread, topic) = (hold.left_ms > 0.0, hold.topic);
        hold.left_ms -= frame_ms;
        if was_unread && hold.left_ms <= frame_ms / 2.0 {
            hold.left_ms = 0.0;
            *self.readings.entry(topic).or_default() += 1;
        }
        (pace, planned.map(|forecast| forecast.at))
    }

    fn hold_of(&mut self, shown: &ShownStory, progress: &Progress) -> &mut Hold {
        let highlights = shown.highlights();
        let sentence = Sentence {
            branch: shown.scene.branches.viewed().id(),
            story: shown.story.number,
            actions: shown.scene.world().actions().len(),
            highlights: highlights.len(),
        };
        self.hold.take_if(|hold| hold.sentence != sentence);
        self.hold.get_or_insert_with(|| {
            let (topic, explanation) = shown.large(&highlights, progress);
            let reading_ms = match self.readings.get(&topic).copied().unwrap_or_default() {
                // Each of these topics has several sentences.
                _ if matches!(topic, Topic::Delay | Topic::Opening | Topic::Standing) => {
                    explanation.reading_ms()
                }
                0 => explanation.reading_ms(),
                1..READINGS_MAX => (explanation.reading_ms() * SECOND_READING).max(FAMILIAR_MS),
                _ => FAMILIAR_MS,
            };
            // A press that has joined a story is not kept waiting by that story's last sentence.
            let follows_press = topic == Topic::Opening
                || highlights.last().is_some_and(|highlight| highlight.at < shown.story.begun_at);
            let left_ms = if follows_press { reading_ms.min(OPENING_MS_MAX) } else { reading_ms };
            Hold { sentence, topic, left_ms, forecast: None }
        })
    }
}

fn forecast(shown: &ShownStory) -> (Next, Time) {
    let (scene, history) = (shown.scene, shown.scene.branches.viewed().history());
    let stories = scene.record.stories(scene.branches);

    // In the past, the record has what comes next. A copy would lack the later presses.
    if scene.branches.viewed().looks_back() {
        let highlights =
            stories.iter().flat_map(|story| &story.highlights).map(|highlight| highlight.at);
        let later = highlights.chain(stories.iter().map(|story| story.begun_at));
        let next = later.filter(|at| *at > scene.world().now()).min();
        return next
            .map_or((Next::Nothing, history.tip().world().now()), |at| (Next::Highlight, at));
    }

    let (told, awaited) = (shown.highlights(), awaited(stories, shown.last));
    let (mut world, mut service) = (scene.world().clone(), history.service().latest());
    let mut trace = recent_events(history.tip().trace());
    // A server may rejoin without a highlight. The opening then gives way to the bank's standing.
    let awaits_rejoin = told.is_empty() && shown.progress() == Progress::Going(Expected::CatchUp);
    for _ in 0..STEPS_AHEAD_MAX {
        let read = trace.last_id();
        if !world.step() {
            break;
        }
        world.drain_events().into_iter().for_each(|event| trace.push(event));
        service.observe(trace.after(read), &world);
        let source = Source { world: &world, trace: &trace, service: &service };
        let selector = Selector { source: &source, story: shown.story, awaited: &awaited };
        let is_reply = |event: &Event| match event.kind {
            EventKind::Client(_, client::Event::Answered { id, .. }) => awaited.contains(&id),
            _ => false,
        };
        let is_new = |event: &Event| {
            selector.highlight(event).is_some_and(|highlight| {
                highlight.is_new_after(&told)
                    && !shown.story.sets_aside(&highlight, history.service())
            })
        };
        if trace.after(read).any(is_new) || (awaits_rejoin && Awaited::of(&world).is_none()) {
            return (Next::Highlight, world.now());
        } else if trace.after(read).any(is_reply) {
            return (Next::Reply, world.now());
        }
    }
    (Next::Nothing, world.now())
}

/// Copies as much of a trace as the decisions after it need.
fn recent_events(trace: &Trace) -> Trace {
    let skipped = EventId(trace.last_id().0.saturating_sub(LEAD_IN).max(trace.forgotten()));
    let mut recent = Trace::starting_after(usize::MAX, skipped);
    trace.after(skipped).for_each(|event| recent.push(event.clone()));
    recent
}
