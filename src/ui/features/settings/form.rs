//! The model of the settings form: the text of each field, parsed and validated into a [`Config`].

pub use crate::ui::text::decimal::{decimal, in_parts};

use crate::base::random::Ppm;
use crate::channel::{self, DELAY_LONGEST, DELAY_SHORTEST};
use crate::sim::Config;
use crate::ui::text::words;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    DelayMin,
    DelayMax,
    Loss,
    Duplication,
    Corruption,
    Servers,
    Spares,
    Clients,
    Difficulty,
    Capacity,
    Compact,
    HashRate,
    ElectionMin,
    ElectionMax,
    Heartbeat,
    Opening,
    History,
}

impl Field {
    /// Each field with its name in a [`ConfigError`], its scale (stored units per displayed unit),
    /// and its label.
    const ALL: [(Self, &str, u64, &str); 17] = [
        (Self::DelayMin, "", 1000, "Shortest delay, ms"),
        (Self::DelayMax, "", 1000, "Longest delay, ms"),
        (Self::Loss, "", 10_000, "Lost, %"),
        (Self::Duplication, "", 10_000, "Duplicated, %"),
        (Self::Corruption, "", 10_000, "Damaged, %"),
        (Self::Servers, "servers", 1, "Servers, 1 to 9"),
        (Self::Spares, "spares", 1, "Spare servers"),
        (Self::Clients, "clients", 1, "Clients, 1 to 8"),
        (Self::Difficulty, "difficulty", 1, "Difficulty, 0 to 24 bits"),
        (Self::Capacity, "block_capacity", 1, "Payments per block"),
        (Self::Compact, "compact_after", 1, "Blocks between snapshots"),
        (Self::HashRate, "attempts_per_second", 1, "Hashes per second"),
        (Self::ElectionMin, "election_timeout_min", 1000, "Shortest timeout, ms"),
        (Self::ElectionMax, "election_timeout_max", 1000, "Longest timeout, ms"),
        (Self::Heartbeat, "heartbeat_interval", 1000, "Heartbeat, ms"),
        (Self::Opening, "opening_balance", 1, "Each client begins with"),
        (Self::History, "history", 1, "Opening payments, one per line: from, to, amount"),
    ];

    /// The network's fields, which apply at once.
    pub const NETWORK: [Self; 5] =
        [Self::DelayMin, Self::DelayMax, Self::Loss, Self::Duplication, Self::Corruption];

    /// The servers and clients, which apply from the next restart.
    pub const MEMBERS: [Self; 4] = [Self::Servers, Self::Spares, Self::Clients, Self::Opening];

    /// Mining and timers, which apply from the next restart.
    pub const TIMING: [Self; 7] = [
        Self::ElectionMin,
        Self::ElectionMax,
        Self::Heartbeat,
        Self::Difficulty,
        Self::HashRate,
        Self::Capacity,
        Self::Compact,
    ];

    pub fn label(self) -> &'static str {
        Self::ALL[self as usize].3
    }

    pub fn id(self) -> String {
        format!("setting-{}", self as usize)
    }

    /// Returns the setting that this field edits, or `None` for the opening payments, which are
    /// text.
    fn number(self, config: &mut Config) -> Option<Number<'_>> {
        let network = &mut config.network;
        Some(match self {
            Self::DelayMin => Number::Whole(&mut network.delay_min.0),
            Self::DelayMax => Number::Whole(&mut network.delay_max.0),
            Self::Loss => Number::Rate(&mut network.loss),
            Self::Duplication => Number::Rate(&mut network.duplication),
            Self::Corruption => Number::Rate(&mut network.corruption),
            Self::Servers => Number::Byte(&mut config.servers),
            Self::Spares => Number::Byte(&mut config.spares),
            Self::Clients => Number::Byte(&mut config.clients),
            Self::Difficulty => Number::Byte(&mut config.difficulty),
            Self::Capacity => Number::Whole(&mut config.block_capacity),
            Self::Compact => Number::Whole(&mut config.compact_after),
            Self::HashRate => Number::Whole(&mut config.attempts_per_second),
            Self::ElectionMin => Number::Whole(&mut config.election_timeout_min.0),
            Self::ElectionMax => Number::Whole(&mut config.election_timeout_max.0),
            Self::Heartbeat => Number::Whole(&mut config.heartbeat_interval.0),
            Self::Opening => Number::Whole(&mut config.opening_balance),
            Self::History => return None,
        })
    }
}

/// A mutable reference to a numeric setting of any width.
enum Number<'a> {
    Byte(&'a mut u8),
    Rate(&'a mut Ppm),
    Whole(&'a mut u64),
}

impl Number<'_> {
    fn get(&self) -> u64 {
        match self {
            Self::Byte(number) => (**number).into(),
            Self::Rate(number) => (**number).into(),
            Self::Whole(number) => **number,
        }
    }

    /// Saturates: the type's maximum is out of bounds, too.
    fn set(self, value: u64) {
        match self {
            Self::Byte(number) => *number = value.try_into().unwrap_or(u8::MAX),
            Self::Rate(number) => *number = value.try_into().unwrap_or(Ppm::MAX),
            Self::Whole(number) => *number = value,
        }
    }
}

/// The typed text of each field, valid or not, and the settings that have no field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    texts: [String; Field::ALL.len()],
    base: Config,
}

/// The validation messages, each with its field.
pub type Errors = Vec<(Field, String)>;

impl Form {
    pub fn of(config: &Config) -> Self {
        let mut base = config.clone();
        let texts = Field::ALL.map(|(field, _, parts, _)| match field.number(&mut base) {
            Some(number) => decimal(number.get(), parts),
            None => config.history.clone(),
        });
        Self { texts, base }
    }

    pub fn text(&self, field: Field) -> &str {
        &self.texts[field as usize]
    }

    pub fn set(&mut self, field: Field, text: String) {
        self.texts[field as usize] = text;
    }

    pub fn check(&self) -> Result<Config, Errors> {
        let (mut config, mut errors) = (self.base.clone(), Errors::new());
        config.history = self.text(Field::History).to_owned();
        for (field, _, parts, _) in Field::ALL {
            let Some(number) = field.number(&mut config) else { continue };
            match in_parts(self.text(field).trim(), parts) {
                Some(value) => number.set(value),
                None => {
                    let kind = if parts == 1 { "whole number" } else { "number" };
                    errors.push((field, format!("Write a {kind} in plain digits.")));
                }
            }
        }
        if errors.is_empty() {
            check_network(&mut config, &mut errors);
            for error in config.validate_new() {
                let name = error.field.replace("opening_exceptions", "opening_balance");
                // The network's complaints are made above, each at its own field.
                let field = Field::ALL.into_iter().find(|(_, its, ..)| *its == name);
                errors.extend(field.map(|(field, ..)| (field, sentence(&error.why))));
            }
        }
        if errors.is_empty() { Ok(config) } else { Err(errors) }
    }
}

/// Tries each of the network's settings among others that are right, so that a complaint is known
/// to be about that one.
fn check_network(config: &mut Config, errors: &mut Errors) {
    let network = config.network;
    for field in Field::NETWORK {
        let value = field.number(config).map_or(0, |number| number.get());
        config.network = channel::Settings {
            delay_min: DELAY_SHORTEST,
            delay_max: DELAY_LONGEST,
            loss: 0,
            duplication: 0,
            corruption: 0,
        };
        field.number(config).into_iter().for_each(|number| number.set(value));
        if let Err(why) = config.network.validate() {
            errors.push((field, sentence(&why)));
        }
        config.network = network;
    }
    if errors.is_empty()
        && let Err(why) = network.validate()
    {
        errors.push((Field::DelayMax, sentence(&why)));
    }
}

/// A complaint as a sentence of its own, without the number that was typed, which stands above it.
fn sentence(why: &str) -> String {
    let why = why.split_once(", not ").map_or(why, |(before, _)| before);
    let why = why.split_once("; it is ").map_or(why, |(before, _)| before);
    words::sentence(why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Span;

    #[test]
    fn a_form_comes_back_as_it_was() {
        for config in [Config::default(), Config::original()] {
            assert_eq!(Form::of(&config).check(), Ok(config));
        }
        let mut form = Form::of(&Config::default());
        form.set(Field::Loss, "0.25".to_owned());
        form.set(Field::DelayMax, "30.5".to_owned());
        let config = form.check().expect("both are in bounds");
        assert_eq!((config.network.loss, config.network.delay_max), (2500, Span(30_500)));
        assert_eq!(Form::of(&config), Form { base: config.clone(), ..form });
    }

    #[test]
    fn each_field_refuses_rubbish_and_what_is_out_of_bounds_at_its_own_place() {
        for field in [&Field::NETWORK[..], &Field::MEMBERS, &Field::TIMING].concat() {
            let huge = "9".repeat(40);
            for text in ["", "-1", "ten", "1e3", "+1", huge.as_str()] {
                let mut form = Form::of(&Config::default());
                form.set(field, text.to_owned());
                let errors = form.check().expect_err(text);
                assert!(errors.iter().any(|(at, _)| *at == field), "{field:?} '{text}' {errors:?}");
            }
        }
    }

    #[test]
    fn messages_say_the_bounds() {
        for (field, text, message) in [
            (Field::Servers, "10", "Write a whole number from 1 to 9."),
            (Field::Difficulty, "25", "Write a whole number from 0 to 24 bits."),
            (Field::Loss, "91", "The loss must be 0% to 90%."),
            (Field::DelayMin, "0", "The least delay must be 100us to 60s."),
        ] {
            let mut form = Form::of(&Config::default());
            form.set(field, text.to_owned());
            assert_eq!(form.check().expect_err(text), [(field, message.to_owned())]);
        }
    }

    #[test]
    fn fields_that_contradict_each_other_are_refused() {
        for (field, text) in [
            (Field::DelayMax, "5"),
            (Field::ElectionMax, "100"),
            (Field::Heartbeat, "300"),
            (Field::History, "Alice Bob lots"),
        ] {
            let mut form = Form::of(&Config::default());
            form.set(field, text.to_owned());
            assert_eq!(form.check().expect_err(text)[0].0, field);
        }
    }
}
