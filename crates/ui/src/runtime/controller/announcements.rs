//! Chooses what a screen reader hears after each update.

use super::Controller;
use crate::features::lesson::tour;
use crate::features::sidebar::announce;
use crate::model::explanation::Explanation;
use raftbank_scenario::prose;
use raftbank_text::sentence;

impl Controller {
    /// Announces what has happened since the last call. The guide, the tour and a step to a decision word
    /// that themselves, and it must not be heard twice.
    pub(super) fn announce_news(&mut self, in_view: Option<&Explanation>) {
        let news = self.news_of_run();
        let news = match self.explanation(in_view) {
            Some(explanation) => self.unheard(explanation),
            None => news,
        };
        if let Some(text) = news {
            self.screen.announcement = text.into();
        }
        self.skip_announcements();
    }

    /// Keeps the events up to the moment that is shown from being announced.
    pub(super) fn skip_announcements(&mut self) {
        self.screen.announced_up_to = self.simulation().trace().last_id();
    }

    /// Words the new events and results, which then count as heard.
    fn news_of_run(&mut self) -> Option<String> {
        let last_seen = self.screen.announced_up_to;
        let Some(attacker) = self.attacker() else {
            return announce::since(self.simulation(), last_seen);
        };
        let run = &mut self.session.run;
        run.attacks.announcement(&run.branches, attacker, last_seen)
    }

    /// Returns what the sidebar explains, or else the tour's step: the title of its sandbox, its
    /// headline, and the text below that.
    fn explanation(&self, in_view: Option<&Explanation>) -> Option<[String; 3]> {
        let world = self.simulation().world();
        if let Some(Explanation { headline, reason, .. }) = in_view.cloned() {
            let title = self.sandbox().map(|sandbox| sentence(&sandbox.title(world)));
            return Some([title.unwrap_or_default(), headline, reason]);
        }
        let player = self.tour_player().filter(|player| player.is_hands_on())?;
        let headline = self.narration().step().map(|step| {
            prose::plain(&format!("{} {}", step.explanation.headline, step.explanation.reason))
        });
        Some([None, headline, tour::feedback(player, world)].map(Option::unwrap_or_default))
    }

    /// Returns an explanation from its first new part on.
    fn unheard(&mut self, parts: [String; 3]) -> Option<String> {
        let before = std::mem::replace(&mut self.screen.announced, parts);
        let first = before.iter().zip(&self.screen.announced).position(|(old, new)| old != new)?;
        Some(self.screen.announced[first..].join(" ").trim().to_owned())
    }
}
