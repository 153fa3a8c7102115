//! Lays the user's edits over a bank's settings, and finds the edit to blame for a refusal.

use super::form::Form;
use super::opening_payments::Typed;
use super::preset::range;
use super::timers::Timers;
use crate::model::command::settings::Field;
use raftbank_sim::sim::Config;

pub(super) const DELAYS: [Field; 2] = [Field::DelayMin, Field::DelayMax];
const TIMERS: [Field; 3] = [Field::ElectionMin, Field::ElectionMax, Field::Heartbeat];

/// The texts that the user has entered. All other settings come from the bank at the time of use,
/// so they cannot go out of date.
#[derive(Clone, Debug, Default)]
pub(super) struct Edits {
    /// The edited fields, with the newest edit last.
    texts: Vec<(Field, String)>,
    /// The meaning of the opening payments, if they are among the texts.
    payments: Option<Typed>,
    pub seed: Option<String>,
    /// Whether the user has asked for the timeouts that go with the delay.
    resets_timers: bool,
}

/// A reason why the edits cannot be applied, at the field that caused it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Refusal {
    pub field: Field,
    pub why: String,
    /// The label of the button for longer timeouts, if they are the cure.
    pub cure: Option<String>,
}

impl Edits {
    pub(super) fn set(&mut self, field: Field, text: String) {
        if field == Field::History {
            self.payments = Some(Typed::read(&text));
        }
        self.texts.retain(|(edited, _)| *edited != field);
        self.texts.push((field, text));
    }

    /// Takes these fields from other settings.
    pub(super) fn copy(&mut self, fields: &[Field], source: &Config) {
        let source = Form::of(source);
        for &field in fields {
            self.set(field, source.text(field).to_owned());
        }
    }

    pub(super) fn reset_timers(&mut self) {
        self.texts.retain(|(field, _)| !TIMERS.contains(field));
        self.resets_timers = true;
    }

    pub(super) fn timers_follow_delay(&self, bank: &Config) -> bool {
        !self.has_any(&TIMERS) && (self.resets_timers || Timers::of(bank).follow_a_delay())
    }

    /// Returns the bank's settings with the edits, and with whatever follows from them.
    pub(super) fn form(&self, bank: &Config) -> Form {
        let (typed, _) = self.over(bank).parse();
        let mut base = bank.clone();

        // Settings that single out some servers or clients must not block a change to all of them.
        if typed.servers != bank.servers {
            base.spares = 0;
        }
        let keeps_balances = !self.has_any(&[Field::Opening]);
        base.opening_exceptions
            .retain(|account, _| keeps_balances && account.number() <= typed.clients);

        if typed.network.validate().is_ok() {
            self.timers(bank, &typed).set_in(&mut base);
        }
        self.over(&base)
    }

    /// Chooses the timers that nobody has typed.
    fn timers(&self, bank: &Config, typed: &Config) -> Timers {
        let running = Timers::of(bank);
        let fitting = Timers::for_delay(&typed.network);
        let is_new_delay = fitting != Timers::for_delay(&bank.network);
        let is_new_bank = needs_new_bank(bank, typed);
        if self.resets_timers {
            return fitting;
        }
        // The client's timeout has no field, so it grows with the delay even if the others are set.
        if !running.follow_a_delay() {
            let client =
                if is_new_bank { running.client.max(fitting.client) } else { running.client };
            return Timers { client, ..running };
        }
        let follows = if is_new_bank {
            // Typing one timeout does not move its neighbours.
            is_new_delay || !self.has_any(&TIMERS)
        } else {
            // A running bank cannot change its timers, so it keeps them while they will do.
            is_new_delay && !running.are_close_to(fitting)
        };
        if follows { fitting } else { running }
    }

    /// Returns the edited settings, or the reasons why no bank could run with them.
    pub(super) fn check(&self, bank: &Config) -> Result<Config, Vec<Refusal>> {
        let form = self.form(bank);
        let refuse = |(field, why)| {
            let too_short = if field == Field::ElectionMax { self.too_short(&form) } else { None };
            too_short.unwrap_or_else(|| self.blame(field, why))
        };
        form.check().map_err(|errors| errors.into_iter().map(refuse).collect())
    }

    /// Returns the refusal that offers longer timeouts, if nothing else is wrong.
    fn too_short(&self, form: &Form) -> Option<Refusal> {
        let (mut config, errors) = form.parse();
        if !errors.is_empty() || !config.validate().is_empty() {
            return None;
        }
        let timeouts = |timers: Timers| range(timers.election_min, timers.election_max);
        let why = format!(
            "No leader could be elected with a delay of {} and timeouts of {}.",
            range(config.network.delay_min, config.network.delay_max),
            timeouts(Timers::of(&config)),
        );
        let longer = Timers::for_delay(&config.network);
        longer.set_in(&mut config);
        let causes = [Field::DelayMin, Field::DelayMax, Field::ElectionMax];
        config.validate_new().is_empty().then(|| Refusal {
            field: self.newest_of(&causes).unwrap_or(Field::ElectionMax),
            why,
            cure: Some(format!("Use timeouts of {}", timeouts(longer))),
        })
    }

    /// Moves the error of a field that nobody has touched to the edit that contradicts it.
    fn blame(&self, field: Field, why: String) -> Refusal {
        let causes: &[Field] = match field {
            _ if self.has_any(&[field]) => &[],
            Field::DelayMax => &[Field::DelayMin],
            Field::ElectionMax => &[Field::ElectionMin, Field::DelayMin],
            Field::Heartbeat => &[Field::ElectionMin],
            Field::Difficulty => &[Field::HashRate],
            Field::History => &[Field::Clients, Field::Opening],
            _ => &[],
        };
        let Some(cause) = self.newest_of(causes) else { return Refusal { field, why, cure: None } };
        let why = format!("This conflicts with “{}”. {why}", field.name());
        Refusal { field: cause, why, cure: None }
    }

    fn over(&self, base: &Config) -> Form {
        let mut form = Form::of(base);
        for (field, text) in &self.texts {
            form.set_text(*field, text.clone());
        }
        form.payments.clone_from(&self.payments);
        form
    }

    fn has_any(&self, fields: &[Field]) -> bool {
        self.newest_of(fields).is_some()
    }

    fn newest_of(&self, fields: &[Field]) -> Option<Field> {
        self.texts.iter().map(|(field, _)| *field).rfind(|field| fields.contains(field))
    }
}

/// Whether the settings differ in more than the network, which alone can change in a running bank.
pub(super) fn needs_new_bank(bank: &Config, edited: &Config) -> bool {
    *edited != Config { network: edited.network, ..bank.clone() }
}
