//! The view model of the stories: one of them as a card, and the others as a line each.

use super::highlight::{Highlight, Topic, leading};
use super::record::{Opening, STORIES_MAX};
use super::shown::{Progress, Scene, ShownStory};
use super::step::Focus;
use crate::model::command::Command;
use crate::model::explanation::Explanation;
use crate::model::further_reading::FurtherReading;
use crate::model::queries::actions::{is_cut, remedy};
use crate::model::standing::{Claim, Headline, running};
use crate::model::story_line::{Line, Outcome};
use raftbank_bank::bank::RequestId;
use raftbank_sim::sim::{Action, World};
use raftbank_why::decision::Tense;

/// The most lines above a card's large sentence.
const LINES_MAX: usize = 3;

/// The words that the card and the earlier stories share. With the bank's standing and the line on
/// money, the sidebar then has about 100.
const WORDS_MAX: usize = 82;

/// The words of a card's links: a question, the paper and the code.
const LINK_WORDS: usize = 8;

/// The most earlier stories that are listed without being asked for.
const LISTED_MAX: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Column {
    pub card: Card,
    /// The other stories, newest first.
    pub others: Vec<Line>,
    /// The number of those that have room.
    pub listed: usize,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Card {
    pub title: String,
    /// The request that it is about, and that request's state.
    pub request: Option<(RequestId, Outcome)>,
    /// The earlier highlights, oldest first.
    pub lines: Vec<String>,
    pub explanation: Explanation,
    /// Small lines below that, such as the count of failed elections.
    pub notes: Vec<String>,
    /// What came of it, or what it waits for.
    pub ending: Option<String>,
    /// The label and the command of its one button: the end of the fault that it waits for, or a replay.
    pub offer: Option<(String, Command)>,
    pub reading: FurtherReading,
    /// Whether it is an earlier story that the visitor has opened.
    pub is_earlier: bool,
}

impl Column {
    /// Builds the column around one story.
    pub(crate) fn of(shown: &ShownStory, focus: Option<&Focus>) -> Self {
        let (scene, card) = (shown.scene, Card::of(shown, focus));
        let others = scene.stories().filter(|other| other.story.number != shown.story.number);
        let others = Vec::from_iter(scene.lines(others));
        let mut words = card.word_count();
        let has_room = |line: &&Line| {
            words += word_count([&line.title, &line.outcome.words]);
            words <= WORDS_MAX
        };
        let listed = others.iter().take(LISTED_MAX).take_while(has_room).count().max(1);
        Self { card, listed: listed.min(others.len()), others }
    }
}

impl Card {
    /// The result of a step takes the place of the current story's large sentence.
    pub(crate) fn of(shown: &ShownStory, focus: Option<&Focus>) -> Self {
        let focus = focus.filter(|_| shown.is_current);
        let (highlights, progress) = (shown.highlights(), shown.progress());
        let stepped = focus.and_then(|focus| focus.explain(shown.scene.branches.shown()));
        let decision = match focus {
            Some(focus) if stepped.is_some() => focus.decision(),
            _ => leading(&highlights, &progress).map(|highlight| &highlight.decision),
        };
        // A step through the decisions of one turn shows the highlights only as it gets to them.
        let earlier = highlights.iter().filter(|highlight| {
            decision.is_none_or(|large| {
                highlight.decision.kind != large.kind
                    && focus.is_none_or(|focus| focus.follows(highlight.event))
            })
        });
        let opening = shown.opening_line().filter(|_| decision.is_some());
        let mut reading = decision.map_or_default(FurtherReading::of);
        let of_highlights =
            highlights.iter().find_map(|highlight| FurtherReading::of(&highlight.decision).lesson);
        reading.lesson = of_highlights.or(shown.question(&highlights, &progress));
        Self {
            title: shown.title(),
            request: shown
                .story
                .asked()
                .map(|asked| (asked.request.id, shown.outcome(&highlights))),
            lines: lines(opening, earlier),
            notes: shown.notes(&highlights),
            ending: shown.ending(&highlights, &progress),
            offer: match progress {
                _ if !shown.is_current => {
                    let replay = vec![Command::Jump(shown.story.first.0), Command::Play(true)];
                    Some(("Replay".to_owned(), Command::All(replay)))
                }
                Progress::Stuck if !shown.scene.branches.viewed().looks_back() => {
                    way_out(shown.scene.world())
                }
                _ => None,
            },
            explanation: stepped.unwrap_or_else(|| shown.large(&highlights, &progress).1),
            reading,
            is_earlier: !shown.is_current,
        }
    }

    pub(crate) fn word_count(&self) -> usize {
        let sentences =
            [&self.title].into_iter().chain(&self.lines).chain(&self.notes).chain(&self.ending);
        let offer = self.offer.iter().map(|(label, _)| label);
        word_count(sentences.chain(offer)) + self.explanation.word_count() + LINK_WORDS
    }
}

impl<'a> Scene<'a> {
    /// Lists the lines that a reload keeps, newest first. A request without a reply is sent again, and
    /// then gets a story again.
    pub(crate) fn lasting_lines(self) -> Vec<Line> {
        let is_settled =
            |shown: &ShownStory| shown.story.asked().is_none() || shown.answered().is_some();
        self.lines(self.stories().filter(is_settled)).take(STORIES_MAX).collect()
    }

    /// Lists these stories, and then those from before a reload.
    fn lines(self, stories: impl Iterator<Item = ShownStory<'a>>) -> impl Iterator<Item = Line> {
        // That a new bank has started is no news later on.
        let is_news = move |shown: &ShownStory| {
            !matches!(shown.story.opening, Opening::Start) || self.attacks.score().has_power_cut()
        };
        stories
            .filter(is_news)
            .map(|shown| shown.line())
            .chain(self.attacks.earlier_lines.iter().cloned())
    }
}

impl ShownStory<'_> {
    pub(crate) fn line(&self) -> Line {
        Line {
            story: Some(self.story.number),
            title: self.title(),
            outcome: self.outcome(&self.highlights()),
        }
    }
}

/// Words the opening and the earlier highlights. If they are too many, the lightest and oldest are left out.
fn lines<'a>(
    opening: Option<String>,
    highlights: impl Iterator<Item = &'a Highlight>,
) -> Vec<String> {
    let highlights = highlights
        .map(|highlight| (highlight.topic, highlight.decision.wording(Tense::Past).statement));
    let mut lines =
        Vec::from_iter(opening.map(|line| (Topic::Opening, line)).into_iter().chain(highlights));
    while lines.len() > LINES_MAX {
        let lightest = (0..lines.len()).min_by_key(|position| lines[*position].0.weight());
        lines.remove(lightest.expect("there are too many"));
    }
    lines.into_iter().map(|(_, line)| line).collect()
}

/// Offers the next thing that a closed bank needs: a server while too few run, and else the network.
/// Of the servers, it is the one that would reach the most others.
fn way_out(world: &World) -> Option<(String, Command)> {
    let (headline, view) = (Headline::of(world), world.view());
    if matches!(headline.leadership, Claim::Leads(_)) {
        return None;
    }
    if is_cut(world) && !headline.lacks_servers() {
        return Some(("Heal the network".to_owned(), Command::Act(Action::Heal)));
    }
    let voters = world.nodes().map(|(id, _)| id).filter(|id| view.is_voter(*id));
    let out_of_reach = |id| running(world).filter(|other| view.is_cut(id, other.id())).count();
    let remedies = voters.filter_map(|id| remedy(world, id));
    let remedy = remedies.min_by_key(|remedy| out_of_reach(remedy.server))?;
    Some((format!("{} {}", remedy.verb, remedy.server), Command::Act(remedy.action)))
}

fn word_count<'a>(texts: impl IntoIterator<Item = &'a String>) -> usize {
    texts.into_iter().map(|text| text.split_whitespace().count()).sum()
}
