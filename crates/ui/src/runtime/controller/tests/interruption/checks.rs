//! The promises that the page keeps, whatever the visitor does.

use super::super::tab::{Tab, View};
use crate::features::invariants;
use crate::features::lesson::first_answers::FirstAnswers;
use crate::model::command::{BankId, BanksCommand, Command, LessonCommand};
use crate::model::queries::losses;
use crate::model::tamper::TamperCommand;
use crate::runtime::controller::Platform;
use crate::runtime::session::tests::browser::wait;
use raftbank_bank::bank::{RequestId, Verdict};
use raftbank_bank::base::{Index, Map, Rule};
use raftbank_bank::client::Status;
use raftbank_sim::sim::{Action, ActionKind, Stamped};

type Checked = Result<(), String>;

/// The visitor's own record of the visit.
#[derive(Default)]
pub(super) struct Memory {
    /// The payments that each saved bank has confirmed, with their blocks.
    confirmed: Map<BankId, Map<RequestId, Index>>,
    /// The first answers, by the fingerprint of their lesson's questions and by their step.
    answers: Map<(String, usize), usize>,
    has_tampered: bool,
}

impl Memory {
    pub(super) fn note_press(&mut self, tab: &Tab, command: &Command) {
        match command {
            Command::Tamper(TamperCommand::Write) => self.has_tampered = true,
            Command::Story(LessonCommand::Answer(chosen)) => {
                let reader = tab.controller.reader();
                let question = (reader.prepared().questions_fingerprint(), reader.step_index());
                self.answers.entry(question).or_insert(*chosen);
            }
            _ => {}
        }
    }

    pub(super) fn note_payments(&mut self, tab: &Tab) {
        let session = &tab.controller.session;
        let world = session.own_run().branches.live().history().tip().world();
        for state in world.clients().flat_map(|client| client.requests()) {
            if let Status::Done { verdict: Verdict::Committed { height }, .. } = state.status {
                let bank = self.confirmed.entry(session.listing().open).or_default();
                bank.insert(state.request.id, height);
            }
        }
    }
}

/// Checks that a press has changed something in view. A refusal's reason is such a change.
pub(super) fn response(tab: &Tab, command: &Command, before: &View, after: &View) -> Checked {
    if before == after {
        return Err(format!("{command:?} shows nothing"));
    }
    // A lesson and Compare report on a payment in their own way.
    let run = &tab.controller.session.run;
    let is_free = run.script.reader.is_none() && run.compare.is_none();
    if is_free && matches!(command, Command::Act(Action::Submit { .. })) && !after.has_tracker {
        return Err("a new payment has no tracker".to_owned());
    }
    Ok(())
}

/// Words that claim something about the whole run, and the test of that claim.
type Claim = (&'static str, fn(&Tab) -> bool);

const CLAIMS: [Claim; 7] = [
    ("rule off", |tab| !tab.world().config().rules.all_on()),
    ("forgets which requests", |tab| !tab.world().config().rules.is_on(Rule::ExactlyOnce)),
    ("All the rules are on", |tab| !has_untolerated_fault(tab.world().actions())),
    ("has_lost: false", |tab| losses::losses(tab.world()).is_empty()),
    ("An unsaved", |tab| !tab.controller.session.status().is_saved()),
    ("back at your own bank", |tab| tab.controller.session.run.imported.is_none()),
    // This visitor opens nobody else's run, except for a lesson's.
    ("Somebody ", |tab| tab.has_opened_lesson),
];

pub(super) fn sentences(tab: &Tab, view: &View) -> Checked {
    match CLAIMS.iter().find(|(words, is_true)| view.sidebar.contains(words) && !is_true(tab)) {
        Some((words, _)) => Err(format!("the sidebar says “{words}”, which is false")),
        None => Ok(()),
    }
}

/// Checks a page that has come to rest: its pictures, its saved bank's faults, and its way on.
pub(super) fn settled(tab: &Tab, view: &View, memory: &Memory) -> Checked {
    invariants::check(tab.controller.branches())?;
    let saved = tab.controller.session.own_run().branches.live().history().tip().world();
    if !memory.has_tampered && has_untolerated_fault(saved.actions()) {
        return Err("the saved bank has a fault that Raft does not tolerate".to_owned());
    }
    if view.button("Back to your bank").is_some() && view.button("Next").is_none() {
        return Err("a sandbox has no Next".to_owned());
    }
    if view.buttons.iter().all(|button| button.command.is_none()) {
        return Err("there is no way on".to_owned());
    }
    Ok(())
}

/// Opens a copy of the storage, and looks for every confirmed payment and every first answer.
pub(super) fn stored(tab: &Tab, memory: &Memory) -> Checked {
    for (bank, payments) in &memory.confirmed {
        let site = tab.site.copy();
        let mut session = site.open();
        site.send_to_banks(&mut session, BanksCommand::Open(bank.clone()));
        wait(&mut session);
        let checkers = session.run.branches.shown().checkers();
        for (id, index) in payments {
            let block = checkers.committed().block(*index);
            if !block.is_some_and(|block| block.receipts().any(|(payment, _)| payment.id == *id)) {
                return Err(format!("the saved bank has lost {id}"));
            }
        }
        if !checkers.is_clean() && !memory.has_tampered {
            return Err("the saved bank opens with a violation".to_owned());
        }
    }
    let stored =
        FirstAnswers::parse(&tab.browser.storage_get("raftbank-answers").unwrap_or_default());
    for ((questions, step), chosen) in &memory.answers {
        if stored.chosen(questions, *step) != Some(*chosen) {
            return Err(format!("answer {chosen} of step {step} is not stored"));
        }
    }
    Ok(())
}

fn has_untolerated_fault(actions: &[Stamped]) -> bool {
    let mut kinds = actions.iter().map(|stamped| stamped.action.kind());
    kinds.any(|kind| matches!(kind, ActionKind::Lie { .. } | ActionKind::Edit { .. }))
}
