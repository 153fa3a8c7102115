//! Keeps *Your attacks* in step with the run, and carries out what its *Next* button has started.
//!
//! *Your attacks* is the sidebar's list of the faults that the user has caused, each with its
//! result. *Next* brings the bank into the state that a suggested attack needs, and then makes the
//! attack.

use super::switch::named;
use super::{Controller, Effect};
use crate::features::attacks::{Panel, Setting, Step};
use crate::features::lesson::tour;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::features::sidebar::{Narration, Tone, announce};
use crate::platform::address::Display;
use std::rc::Rc;

impl Controller {
    /// Starts the attack that is on offer. The last one takes place in a bank of its own.
    pub(super) fn begin_next_attack(&mut self) {
        self.finish_seek();
        self.play(true);
        let Some(setting) = self.attack_setting() else { return };
        let run = &mut self.session.run;
        let Some((history, campaign)) = run.attacks.press_next(&run.branches, setting) else {
            return;
        };
        let caption = Some("This bank forgets which requests it has paid.".into());
        let imported = ImportedRun { caption, ..named(Origin::Memory, "One rule off") };
        self.session.expect_import();
        self.show_imported(history, imported);
        self.session.run.attacks = campaign;
        self.skip_announcements();
        self.play(true);
    }

    /// Takes the step of a prepared attack that is due, and updates the score.
    pub(super) fn follow_attacks(&mut self) {
        let Some(setting) = self.attack_setting() else { return };
        // An action would finish a seek, and land in the past.
        let may_act = self.session.run.seeking.is_none() && !self.session.is_switching();
        let run = &mut self.session.run;
        let step = if may_act { run.attacks.advance(&run.branches) } else { None };
        match step {
            Some(Step::Act(actions)) => actions.into_iter().for_each(|action| self.act(action)),
            Some(Step::Reload) => self.effects.push_back(Effect::Reload),
            Some(Step::GiveUp) => {
                self.show_notice("the bank did not get ready for that attack, so it is left out");
            }
            None => {}
        }
        let run = &mut self.session.run;
        run.attacks.update(&run.branches, setting);
    }

    /// Returns the text for screen readers about what has happened since the last one.
    pub(super) fn news(&mut self) -> Option<String> {
        let last_seen = self.screen.announced_up_to;
        let Some(setting) = self.attack_setting() else {
            // The tour words a step's result itself, and it must not be heard twice.
            let reader = self.session.run.script.reader.as_ref();
            return match reader.filter(|reader| tour::is_tour(reader) && reader.is_hands_on()) {
                Some(reader) => tour::feedback(reader, self.simulation().world()),
                None => announce::since(self.simulation(), last_seen),
            };
        };
        let run = &mut self.session.run;
        run.attacks.announcement(&run.branches, setting, last_seen)
    }

    /// Builds *Your attacks*, if the sidebar shows an alarm or the state of the bank. The latter is
    /// the narration that has a "Why?".
    pub(crate) fn attacks_panel(&self, narration: &Narration) -> Option<Rc<Panel>> {
        if narration.why.is_none() && narration.tone != Tone::Alarm {
            return None;
        }
        self.session.run.attacks.panel(self.branches(), self.attack_setting()?).map(Rc::new)
    }

    /// Returns the kind of run that is attacked. Returns `None` in a lesson and in Compare, which
    /// report on their faults themselves, and in an embed, which has no room.
    fn attack_setting(&self) -> Option<Setting> {
        let run = &self.session.run;
        let is_embed = self.screen.display == Display::Embed;
        if run.script.reader.is_some() || run.compare.is_some() || is_embed {
            None
        } else if run.imported.is_some() {
            Some(Setting::Imported)
        } else if self.session.saves_live_branch() {
            Some(Setting::Saved)
        } else {
            Some(Setting::Unsaved)
        }
    }
}
