//! The sentences of a story that are no decisions: its title, its opening, its ending and its question.

use super::highlight::{Highlight, Topic, leading};
use super::record::{Asked, FAILURES_MAX, Opening};
use super::shown::{Availability, Expected, Progress, ShownStory};
use crate::features::attacks::{self, Family, Finding};
use crate::features::tracker;
use crate::model::explanation::Explanation;
use crate::model::standing::{Claim, Headline, Loss};
use crate::model::story_line::{Outcome, Tone};
use crate::model::workspace::requests::OUTCOME_UNKNOWN;
use crate::text::prose::{block, duration, names};
use raftbank_bank::bank::{Operation, RequestId, Verdict};
use raftbank_bank::base::ServerId;
use raftbank_bank::client::{RequestState, Status};
use raftbank_scenario::Target;
use raftbank_sim::sim::history::Service;
use raftbank_text::{capitalize, list, plural};
use raftbank_why::decision::{Kind, Tense};

/// The outcome and the sentence of a story that the run's history has forgotten.
const NOT_ON_RECORD: &str = "not on record";
const FORGOTTEN: &str = "Not on record.";

const BALANCE_NEEDS_MAJORITY: &str = "A balance needs a majority too. Without one, no server can be sure that it has the latest payments.";

impl ShownStory<'_> {
    pub(super) fn title(&self) -> String {
        match &self.story.opening {
            Opening::Start if self.scene.attacks.score().has_power_cut() => {
                "You reloaded the page".into()
            }
            Opening::Start => "The servers started".into(),
            Opening::Presses(presses) => {
                let title = presses.titles.iter().rfind(|(event, _)| *event <= self.last);
                title.map_or_default(|(_, title)| title.clone())
            }
            Opening::Request(asked) => tracker::title(asked.request.id, asked.request.operation),
            Opening::Later => "Later, without a press".into(),
        }
    }

    /// Returns the large sentence: that of the newest highlight, or else one on the press itself.
    pub(super) fn large(
        &self,
        highlights: &[Highlight],
        progress: &Progress,
    ) -> (Topic, Explanation) {
        if let Some(highlight) = leading(highlights, progress) {
            return (highlight.topic, highlight.decision.wording(Tense::Present).into());
        }
        let opening = match (&self.story.opening, progress) {
            (Opening::Request(asked), _) => return self.asking(asked, progress),
            (Opening::Start, _) if let Some(report) = &self.scene.record.recovery => {
                return (Topic::Recovery, report.clone());
            }
            _ if self.story.is_chaotic => Explanation::plain(
                "Random faults are on.",
                "Servers crash and links fail by themselves. Make a payment, and see whether it gets through.",
            ),
            (_, Progress::Going(expected)) => self.expecting(expected),
            (_, Progress::Stuck | Progress::Over) => return (Topic::Standing, self.standing()),
        };
        (Topic::Opening, opening)
    }

    /// Tells a request on which nothing is decided yet, with what holds it up.
    fn asking(
        &self,
        Asked { request, to, .. }: &Asked,
        progress: &Progress,
    ) -> (Topic, Explanation) {
        let client = request.id.client;
        let say = |circumstance: &str, reason: &str| match to {
            Some(to) => {
                let headline = format!("{client} asks [{to}]{circumstance}.");
                Explanation::pointing(Target::Server(*to), &headline, reason)
            }
            None => Explanation::plain(&format!("{client} asks the bank{circumstance}."), reason),
        };
        let was_electing = self.availability().is_some_and(|bank| bank.before == Service::Electing);
        let delay = match progress {
            Progress::Stuck => {
                let reason = match request.operation {
                    Operation::Balance => BALANCE_NEEDS_MAJORITY.to_owned(),
                    Operation::Transfer { .. } => self.reason_for_standing(),
                };
                say(", but the bank is closed", &reason)
            }
            Progress::Going(_) if let Some(absence) = to.and_then(|to| self.unseen_absence(to)) => {
                say("", &format!("{absence} If no reply comes, it asks another server."))
            }
            Progress::Going(_) if was_electing => Explanation::plain(
                &format!("{client} has no reply yet."),
                "There was no leader when the request was sent, and it needs one. A client asks again until it gets a reply.",
            ),
            _ => return (Topic::Asking, say("", "")),
        };
        (Topic::Delay, delay)
    }

    /// Says why a server will probably not answer, if it takes no part.
    fn unseen_absence(&self, asked: ServerId) -> Option<String> {
        let absence = Headline::of(self.scene.world()).absence_of(asked)?;
        Some(format!("{absence}, but a client cannot see that."))
    }

    /// Words the opening as a line above the later highlights, if it says more than the title.
    pub(super) fn opening_line(&self) -> Option<String> {
        match &self.story.opening {
            Opening::Start => self.scene.record.recovery.as_ref().map(Explanation::text),
            Opening::Request(asked)
                if let Asked { request, to: Some(to), forwarded, .. } = &**asked =>
            {
                let asked = format!("{} asked {to}", request.id.client);
                Some(match forwarded.filter(|(event, _)| *event <= self.last) {
                    Some((_, leader)) => format!("{asked}, which passed that on to {leader}."),
                    None => format!("{asked}."),
                })
            }
            _ => None,
        }
    }

    /// Says in a few words what is about to happen. The first highlight follows when they have been read.
    fn expecting(&self, expected: &Expected) -> Explanation {
        match expected {
            Expected::Reply => Explanation::plain("A request is under way.", ""),
            Expected::Election => {
                Explanation::pointing(Target::Followers, "The [servers] need a leader.", "")
            }
            Expected::Timeout(servers) => {
                let target =
                    if let [only] = servers[..] { Target::Server(only) } else { Target::Followers };
                let hear = plural(servers.len(), "hears", "hear");
                let subject = capitalize(&names(servers));
                Explanation::pointing(target, &format!("[{subject}] {hear} no leader."), "")
            }
            Expected::Campaign(id) => {
                Explanation::pointing(Target::Server(*id), &format!("[{id}] runs for leader."), "")
            }
            Expected::CatchUp => Explanation::plain("Messages are on their way.", ""),
        }
    }

    /// Tells a story in which nothing needed deciding.
    fn standing(&self) -> Explanation {
        let availability = self.availability();
        let was_open = availability.is_some_and(|availability| availability.before.is_open());
        let is_open = if self.is_current {
            Headline::of(self.scene.world()).service.is_open()
        } else {
            availability.is_some_and(|availability| availability.after.is_open())
        };
        let statement = match (was_open, is_open) {
            _ if availability.is_none() => FORGOTTEN,
            (true, true) => "The bank stays open.",
            (true, false) => "The bank has closed.",
            (false, true) => "The bank has opened.",
            (false, false) => "The bank is still closed.",
        };
        Explanation::plain(statement, &self.reason_for_standing())
    }

    /// Explains the bank's standing. The reason is known only for the present.
    fn reason_for_standing(&self) -> String {
        let simulation = self.scene.branches.shown();
        let reason = self.is_current.then(|| Headline::of(simulation.world()).reason(simulation));
        reason.unwrap_or_default()
    }

    /// Lists the small lines below the large sentence.
    pub(super) fn notes(&self, highlights: &[Highlight]) -> Vec<String> {
        let last = highlights.last().filter(|_| self.is_current);
        let background = last.and_then(|last| match self.story.asked() {
            Some(asked) => self.request_note(asked.request.id, last),
            None => self.press_note(),
        });
        // Below a press's own later decision, it would read as one more result of that press.
        let is_overtaken = |aside: &Highlight| {
            self.story.asked().is_none()
                && highlights.last().is_some_and(|last| last.event > aside.event)
        };
        let aside = self.latest_aside().filter(|aside| !is_overtaken(aside));
        let aside = aside
            .map(|aside| format!("Meanwhile: {}", aside.decision.wording(Tense::Past).statement));
        [self.failure_line(highlights), aside, background].into_iter().flatten().collect()
    }

    /// Explains a reply that leaves out an earlier payment, or a retry that will not help.
    fn request_note(&self, id: RequestId, last: &Highlight) -> Option<String> {
        match last.decision.kind {
            _ if self.answered().is_some() => self
                .has_earlier_request(id)
                .then(|| format!("An earlier request of {}’s still waits.", id.client)),
            Kind::Retries { to, .. } => self.unseen_absence(to),
            _ => None,
        }
    }

    /// Relates a press to the bank's standing, which a decision does not mention.
    fn press_note(&self) -> Option<String> {
        let Availability { before, after, .. } = self.availability()?;
        let view = self.scene.world().view();
        let result = match (before, after) {
            (_, Service::Stopped) => return None,
            (Service::Electing, _) if self.story.is_about(Family::Fault) => {
                "a leader can be elected. The bank had closed before this press"
            }
            (_, Service::Electing) => "the bank can open after an election",
            (Service::Stopped, Service::Open(_)) => "the bank has opened",
            (_, Service::Open(_)) => return None,
        };
        let anchor = match after {
            Service::Open(leader) => leader,
            _ => *view.connected_voters().first()?,
        };
        let majority = view.reach(anchor)?.counted;
        let are = plural(majority.len(), "is", "are");
        Some(format!("{} {are} enough for a majority, so {result}.", list(&majority)))
    }

    /// Counts the failed elections, unless they are those of a server that an earlier press has cut off.
    fn failure_line(&self, highlights: &[Highlight]) -> Option<String> {
        let count = self.failures();
        let more = if self.story.failures.len() == FAILURES_MAX { "+" } else { "" };
        let is_closed =
            self.availability().is_some_and(|availability| !availability.after.is_open());
        let matters =
            is_closed || highlights.last().is_some_and(|last| last.topic == Topic::Timeout);
        (count > 0 && matters && self.story.asked().is_none())
            .then(|| format!("Failed elections: {count}{more}."))
    }

    /// Says what came of the story, or what it waits for. Returns `None` while it goes on.
    pub(super) fn ending(&self, highlights: &[Highlight], progress: &Progress) -> Option<String> {
        let availability = match progress {
            Progress::Going(_) => None,
            Progress::Stuck => Some(self.waiting()),
            Progress::Over if let Some(state) = self.answered() => Some(reply(state)),
            Progress::Over if highlights.is_empty() || self.story.asked().is_some() => None,
            Progress::Over => self
                .availability()
                .map(|availability| self.availability_text(availability, highlights)),
        };
        // The line on money has the words of a loss.
        let finding = self.finding().filter(|finding| finding.outcome() != attacks::Outcome::Lost);
        let sentences =
            Vec::from_iter(availability.into_iter().chain(finding.map(Finding::to_string)));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    fn waiting(&self) -> String {
        let missing = match Headline::of(self.scene.world()).leadership {
            Claim::NoMajority { .. } | Claim::AllDown => "a majority is back",
            Claim::TooDamaged(_) => "enough servers are repaired",
            _ => "that fault ends",
        };
        match self.story.asked() {
            Some(asked) => format!("{} waits until {missing}.", asked.request.id.client),
            None => format!("Nothing can be paid until {missing}."),
        }
    }

    fn availability_text(&self, availability: Availability, highlights: &[Highlight]) -> String {
        let Service::Open(leader) = availability.after else {
            return "The bank was left closed.".into();
        };
        let closure = match availability.closed_for {
            _ if matches!(self.story.opening, Opening::Start) => "The bank has opened.".to_owned(),
            Some(span) => format!("The bank was closed for {}.", duration(span)),
            None => "The bank stayed open.".to_owned(),
        };
        // A timeout that is the last highlight has led to no win.
        let electable = self.scene.world().view().connected_voters();
        match highlights
            .last()
            .filter(|highlight| self.is_current && highlight.topic == Topic::Timeout)
        {
            Some(Highlight { decision, .. })
                if !decision.servers.iter().any(|id| electable.contains(id)) =>
            {
                format!(
                    "{} cannot reach a majority, so {leader} still leads. {closure}",
                    list(&decision.servers)
                )
            }
            _ => format!("{closure} {leader} leads."),
        }
    }

    fn rival(&self, highlights: &[Highlight]) -> Option<ServerId> {
        highlights.iter().rev().find_map(|highlight| self.rival_of(highlight))
    }

    /// Sums the story up in a few words.
    pub(crate) fn outcome(&self, highlights: &[Highlight]) -> Outcome {
        if self.story.asked().is_some() {
            return self.request_outcome();
        }
        let has = |topic| highlights.iter().any(|highlight| highlight.topic == topic);
        let (words, tone) = match (self.finding(), self.availability()) {
            (Some(found), _) if found.outcome() == attacks::Outcome::Lost => {
                ("money lost", Tone::Bad)
            }
            (Some(Finding::Broken), _) => ("an invariant broke", Tone::Bad),
            (Some(Finding::Refused(_) | Finding::ProvedLie(_)), _) => {
                ("it was caught", Tone::Plain)
            }
            _ if self.story.is_chaotic => ("amid random faults", Tone::Plain),
            (_, None) => (NOT_ON_RECORD, Tone::Plain),
            (_, Some(Availability { before, after, closed_for })) => match (before, after) {
                (Service::Open(_), Service::Electing) if has(Topic::StepDown) => {
                    ("the leader stepped down", Tone::Open)
                }
                (Service::Open(_), Service::Electing | Service::Stopped) => {
                    ("the bank closed", Tone::Open)
                }
                (_, Service::Electing | Service::Stopped) => ("the bank stayed closed", Tone::Open),
                _ if has(Topic::Overwrite) => ("a fork ended", Tone::Plain),
                _ if self.rival(highlights).is_some() => ("two leaders", Tone::Plain),
                _ if matches!(self.story.opening, Opening::Start) => {
                    ("the bank opened", Tone::Plain)
                }
                (Service::Stopped, _) => ("the bank opened", Tone::Plain),
                (_, Service::Open(leader)) if before != after => {
                    return Outcome::new(format!("{leader} took over"), Tone::Plain);
                }
                _ if closed_for.is_some() => ("closed for a while", Tone::Plain),
                _ if has(Topic::CatchUp) => ("caught up", Tone::Plain),
                _ => ("the bank stayed open", Tone::Plain),
            },
        };
        Outcome::new(words, tone)
    }

    fn request_outcome(&self) -> Outcome {
        let Some(state) = self.answered() else { return Outcome::new("waiting", Tone::Open) };
        let simulation = self.scene.branches.shown();
        // An audit is costly, and a sound bank needs none.
        let may_have_lost =
            self.scene.attacks.score().has_lost || !simulation.checkers().is_clean();
        let loss = may_have_lost.then(|| Loss::of(simulation, state)).flatten();
        let Status::Done { verdict, .. } = state.status else {
            return Outcome::new(NOT_ON_RECORD, Tone::Plain);
        };
        match verdict {
            _ if let Some(loss) = loss => Outcome::new(loss.status(), Tone::Bad),
            Verdict::Committed { .. } if state.attempts > 1 => {
                Outcome::new("paid once, after a retry", Tone::Good)
            }
            Verdict::Committed { .. } => Outcome::new("paid", Tone::Good),
            Verdict::Balance { committed, .. } => {
                Outcome::new(format!("was told {committed}"), Tone::Plain)
            }
            Verdict::Refused { .. } | Verdict::Invalid { .. } => Outcome::new("refused", Tone::Bad),
            Verdict::Stale { .. } | Verdict::Busy => Outcome::new(OUTCOME_UNKNOWN, Tone::Open),
        }
    }

    /// Returns the story's question, and the name of the lesson that answers it.
    pub(super) fn question(
        &self,
        highlights: &[Highlight],
        progress: &Progress,
    ) -> Option<(&'static str, &'static str)> {
        let weightiest = highlights
            .iter()
            .max_by_key(|highlight| highlight.topic.weight())
            .map(|highlight| highlight.topic);
        Some(match weightiest {
            _ if self.story.is_chaotic && highlights.is_empty() => return None,
            _ if matches!(progress, Progress::Going(_)) => return None,
            _ if self.rival(highlights).is_some() => {
                ("Can there be two leaders?", "two_leaders_at_once")
            }
            _ if *progress == Progress::Stuck => ("Why more than half?", "why_more_than_half"),
            None
            | Some(
                Topic::Asking | Topic::Delay | Topic::Opening | Topic::Standing | Topic::Stranded,
            ) => ("Why more than half?", "why_more_than_half"),
            Some(Topic::Timeout) => ("What is a term?", "terms"),
            Some(Topic::Win) => ("Who may lead?", "who_may_lead"),
            Some(Topic::StepDown) => ("Why step down?", "step_down"),
            Some(Topic::Overwrite) => ("How is a log repaired?", "repairing_a_chain"),
            Some(Topic::CatchUp) => ("How does it catch up?", "a_follower_catches_up"),
            Some(Topic::Snapshot) => ("What is a snapshot?", "snapshots"),
            Some(Topic::Recovery) => ("What must a server save?", "what_a_server_saves"),
            Some(Topic::Defect) => ("What if a disk is damaged?", "a_damaged_disk"),
            Some(Topic::Mining | Topic::Commit) => {
                ("When is a payment final?", "when_is_a_payment_final")
            }
            Some(Topic::Retry | Topic::Repeat) => ("Can a retry pay twice?", "paid_twice"),
            Some(Topic::Refusal) => ("Why record a refusal?", "receipts_in_log"),
            Some(Topic::Balance) => ("Can a balance be stale?", "reading_is_harder_than_it_looks"),
        })
    }
}

fn reply(state: &RequestState) -> String {
    let client = state.request.id.client;
    match state.status {
        Status::Done { verdict: Verdict::Committed { height }, .. } => {
            format!("{client} has the reply: paid, in {}.", block(height))
        }
        Status::Done { verdict: Verdict::Refused { .. } | Verdict::Invalid { .. }, .. } => {
            format!("{client} has the reply: refused.")
        }
        Status::Done { .. } => format!("{client} has the reply."),
        Status::Pending => FORGOTTEN.to_owned(),
    }
}
