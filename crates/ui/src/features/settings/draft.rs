//! The state of Settings while it is open, and what each command does with it.

use super::SettingsSummary;
use super::edits::{DELAYS, Edits, Refusal, needs_new_bank};
use super::section::Section;
use crate::model::command::SettingsCommand;
use crate::model::command::settings::Field;
use crate::model::selection::Panel;
use crate::model::settings::Choice;
use crate::text::input;
use raftbank_bank::channel;
use raftbank_sim::sim::Config;

/// The open panel, and the bank that it is about.
pub(crate) struct Context {
    pub panel: Panel,
    pub run: SettingsSummary,
    /// The bank's settings, with the network as the user has left it.
    pub config: Config,
    pub keeping: Keeping,
}

/// The fate of what is shown, if a new bank starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Keeping {
    /// The bank stays in *Your banks*.
    Listed,
    /// The bank is dropped, because nobody has done anything in it.
    Unused,
    /// A branch, or a bank that this tab cannot store, is left behind.
    Unsaved,
    /// A lesson or another imported run gives way to a bank that is not saved either.
    Imported,
}

/// A change that Settings asks for.
pub(crate) enum Change {
    /// Changes the running bank's network. [`Draft::conclude`] takes the result.
    Network(channel::Settings),
    NewBank {
        config: Box<Config>,
        seed: u64,
    },
}

/// The result of the last attempt to apply the edits.
#[derive(Clone, Debug)]
pub(super) enum Outcome {
    Invalid(Vec<Refusal>),
    /// The bank has refused valid settings, as a challenge may.
    Failed(String),
    Applied(channel::Settings),
    Started,
    Unchanged,
}

/// The edits that are not applied yet. All panels of Settings share them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Draft {
    pub(super) edits: Edits,
    /// The fields that the open panel shows besides its own: those behind *Other*, and refused ones.
    pub(super) revealed: Vec<Field>,
    pub(super) outcome: Option<Outcome>,
}

impl Draft {
    /// Executes a command, and returns the change to make to the bank, if any.
    pub(crate) fn execute(
        &mut self,
        command: SettingsCommand,
        context: &Context,
    ) -> Option<Change> {
        let previous = self.outcome.take();
        match command {
            SettingsCommand::Edit(field, text) => {
                self.edits.set(field, text);
                self.reveal(&[field]);
            }
            SettingsCommand::EditSeed(text) => self.edits.seed = Some(text),
            SettingsCommand::Choose(choice) => {
                // The second half of a double press leaves the confirmation in view.
                self.outcome = previous.filter(|outcome| matches!(outcome, Outcome::Applied(_)));
                return self.choose(choice, context);
            }
            SettingsCommand::UseDefaults => {
                self.edits.copy(Section::of(context.panel)?.fields, &Config::default());
                if context.panel == Panel::Timing {
                    self.edits.reset_timers();
                }
            }
            SettingsCommand::FitTimeouts => self.edits.reset_timers(),
            SettingsCommand::Cancel => *self = Self::default(),
            SettingsCommand::Apply => return self.apply(previous, context),
            SettingsCommand::StartAgain => {
                return Some(self.start(context.config.clone(), context.run.seed));
            }
        }
        None
    }

    /// Records whether the running bank has taken a [`Change::Network`].
    pub(crate) fn conclude(&mut self, result: Result<channel::Settings, String>) {
        if result.is_ok() {
            self.edits = Edits::default();
        }
        self.outcome = Some(result.map_or_else(Outcome::Failed, Outcome::Applied));
    }

    /// Keeps only the edits, for another panel of Settings.
    pub(crate) fn leave_panel(&mut self) {
        self.revealed.clear();
        self.outcome = None;
    }

    /// Takes a choice. A delay that needs no new bank applies at once.
    fn choose(&mut self, choice: Choice, context: &Context) -> Option<Change> {
        let mut chosen = context.config.clone();
        match choice {
            Choice::Servers(servers) => chosen.servers = servers,
            Choice::Delay { min, max } => {
                chosen.network.delay_min = min;
                chosen.network.delay_max = max;
            }
            Choice::Difficulty(bits) => chosen.difficulty = bits,
            Choice::OtherDelay | Choice::OtherDifficulty => {
                self.reveal(choice.fields());
                return None;
            }
        }
        self.edits.copy(choice.fields(), &chosen);
        self.revealed.retain(|field| !choice.fields().contains(field));

        // Any other edit that is waiting goes on waiting for its button, and the delay with it.
        let config = self.check(context)?;
        if config != chosen || self.seed(context) != Ok(context.run.seed) {
            return None;
        }
        if config == context.config {
            self.edits = Edits::default();
        }
        (config.network != context.config.network).then_some(Change::Network(config.network))
    }

    fn apply(&mut self, previous: Option<Outcome>, context: &Context) -> Option<Change> {
        let config = self.check(context)?;
        let Ok(seed) = self.seed(context) else {
            self.outcome = Some(Outcome::Invalid(Vec::new()));
            return None;
        };
        if seed != context.run.seed || needs_new_bank(&context.config, &config) {
            return Some(self.start(config, seed));
        }
        if config != context.config {
            return Some(Change::Network(config.network));
        }

        // The second half of a double press finds nothing to do, and leaves the confirmation.
        let confirmation = previous.filter(|outcome| match outcome {
            Outcome::Applied(network) => *network == config.network,
            Outcome::Started => context.run.undo.is_some(),
            _ => false,
        });
        self.edits = Edits::default();
        self.outcome = confirmation.or(Some(Outcome::Unchanged));
        None
    }

    fn start(&mut self, config: Config, seed: u64) -> Change {
        self.edits = Edits::default();
        self.outcome = Some(Outcome::Started);
        Change::NewBank { config: Box::new(config), seed }
    }

    /// Returns the edited settings, or else brings every refused field into the open panel.
    fn check(&mut self, context: &Context) -> Option<Config> {
        let refusals = match self.edits.check(&context.config) {
            Ok(config) => return Some(config),
            Err(refusals) => refusals,
        };
        for refusal in &refusals {
            self.reveal(&[refusal.field]);
        }
        self.outcome = Some(Outcome::Invalid(refusals));
        None
    }

    fn reveal(&mut self, fields: &[Field]) {
        self.revealed.extend(fields);
        // A fixed order keeps a field in its place while somebody types in it.
        self.revealed.sort_by_key(|field| *field as usize);
        self.revealed.dedup();
    }

    pub(super) fn seed(&self, context: &Context) -> Result<u64, String> {
        self.edits.seed.as_deref().map_or(Ok(context.run.seed), input::seed)
    }
}

impl Choice {
    /// Returns the fields that this choice stands for.
    pub(super) fn fields(self) -> &'static [Field] {
        match self {
            Self::Servers(_) => &[Field::Servers],
            Self::Delay { .. } | Self::OtherDelay => &DELAYS,
            Self::Difficulty(_) | Self::OtherDifficulty => &[Field::Difficulty],
        }
    }
}
