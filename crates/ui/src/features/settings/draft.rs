//! The edits in Settings that are not applied yet, and what each command does with them.

use super::SettingsSummary;
use super::form::{Errors, Field, Form};
use super::preset::Preset;
use crate::model::command::{Command, SettingsCommand};
use crate::model::selection::Panel;
use crate::text::input;
use raftbank_bank::base::Rules;
use raftbank_sim::sim::Config;

/// The open panel, and the bank that it is about.
pub(crate) struct Context {
    pub panel: Panel,
    pub run: SettingsSummary,
    pub config: Config,
}

/// The visible contents of a Settings panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SettingsView {
    Overview { run: SettingsSummary, presets: Vec<Preset>, seed: String },
    Rules(Rules),
    Form { panel: Panel, fields: Vec<FieldView> },
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FieldView {
    pub field: Field,
    pub text: String,
    pub error: Option<String>,
}

/// The edits in the open panel.
#[derive(Clone, Debug, Default)]
pub(crate) struct Draft {
    form: Option<Form>,
    errors: Errors,
    seed: Option<String>,
}

impl Draft {
    /// Executes a command, and returns the one that changes the bank, if any.
    pub(crate) fn execute(
        &mut self,
        command: SettingsCommand,
        context: &Context,
    ) -> Option<Command> {
        let form = self.form.get_or_insert_with(|| Form::of(&context.config));
        match command {
            SettingsCommand::Edit(field, text) => form.set(field, text),
            SettingsCommand::EditSeed(text) => self.seed = Some(text),
            SettingsCommand::UseDefaults => form.use_defaults(&fields(context.panel)),
            SettingsCommand::Apply if context.panel == Panel::ThisRun => {
                let seed = self.seed.as_deref().map_or(Ok(context.run.seed), input::seed).ok()?;
                self.seed = None;
                return Some(Command::Reset { seed });
            }
            SettingsCommand::Apply => {
                let checked = form.check();
                self.errors = checked.as_ref().err().cloned().unwrap_or_default();
                let at_once = context.panel == Panel::Network;
                let apply = if at_once { Command::Configure } else { Command::ResetWith };
                return Some(apply(Box::new(checked.ok()?)));
            }
        }
        None
    }

    pub(crate) fn view(&self, Context { panel, run, config }: &Context) -> SettingsView {
        let form = self.form.clone().unwrap_or_else(|| Form::of(config));
        let view = |field| FieldView {
            field,
            text: form.text(field).to_owned(),
            error: self.errors.iter().find(|(at, _)| *at == field).map(|(_, why)| why.clone()),
        };
        match *panel {
            Panel::ThisRun => SettingsView::Overview {
                run: run.clone(),
                presets: Preset::offered(config),
                seed: self.seed.clone().unwrap_or_else(|| run.seed.to_string()),
            },
            Panel::Rules => SettingsView::Rules(run.rules),
            panel => {
                SettingsView::Form { panel, fields: fields(panel).into_iter().map(view).collect() }
            }
        }
    }
}

fn fields(panel: Panel) -> Vec<Field> {
    match panel {
        Panel::Network => Field::NETWORK.to_vec(),
        Panel::Members => [&Field::MEMBERS[..], &[Field::History]].concat(),
        _ => Field::TIMING.to_vec(),
    }
}
