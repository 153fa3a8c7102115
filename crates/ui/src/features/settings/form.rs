//! The model of the settings form: the text of each field, parsed and validated into a [`Config`].

use crate::model::command::settings::Field;
use crate::text::decimal::{decimal, parse_decimal};

use super::opening_payments::{self, Typed};
use raftbank_bank::base::random::{Ppm, percent};
use raftbank_bank::base::{MAX_CLIENTS, MAX_SERVERS, Span, SpanError};
use raftbank_bank::chain::MAX_DIFFICULTY;
use raftbank_bank::channel::{DELAY_LONGEST, DELAY_SHORTEST, RATE_HIGHEST};
use raftbank_sim::sim::{Config, ConfigError};
use raftbank_text::sentence;
use std::ops::RangeInclusive;

impl Field {
    /// Each field with its name in a [`ConfigError`], its scale (stored units per displayed unit),
    /// and its label. The order is that of the variants. Durations are stored in microseconds, and
    /// rates in parts per million. An empty name matches no error.
    const ALL: [(Self, &str, u64, &str); 17] = [
        (Self::DelayMin, "", 1000, "Shortest delay, ms"),
        (Self::DelayMax, "network", 1000, "Longest delay, ms"),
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
    pub(crate) const NETWORK: [Self; 5] =
        [Self::DelayMin, Self::DelayMax, Self::Loss, Self::Duplication, Self::Corruption];

    pub(crate) fn label(self) -> &'static str {
        Self::ALL[self as usize].3
    }

    /// Returns the label without its unit or its range.
    pub(super) fn name(self) -> &'static str {
        self.label().split_once(',').map_or(self.label(), |(name, _)| name)
    }

    pub(crate) fn id(self) -> String {
        format!("setting-{}", self as usize)
    }

    fn scale(self) -> u64 {
        Self::ALL[self as usize].2
    }

    fn is_duration(self) -> bool {
        matches!(
            self,
            Self::DelayMin
                | Self::DelayMax
                | Self::ElectionMin
                | Self::ElectionMax
                | Self::Heartbeat
        )
    }

    /// Parses a typed value into stored units. A duration may have a unit of its own.
    fn parse(self, text: &str) -> Result<u64, FieldError> {
        if self.is_duration() {
            return Ok(Span::parse_in(text, Span(self.scale()))?.0);
        }
        let is_integer = self.scale() == 1;
        let error = if is_integer { FieldError::NotAnInteger } else { FieldError::NotANumber };
        parse_decimal(text, self.scale()).ok_or(error)
    }

    /// Returns the field at which to show an error of the engine, if the form has one.
    fn of_error(error: &ConfigError) -> Option<Self> {
        let name = match error.field {
            "opening_exceptions" => "opening_balance",
            name => name,
        };
        Self::ALL.into_iter().find(|(_, its_name, ..)| *its_name == name).map(|(field, ..)| field)
    }

    /// Checks a value, in stored units, against this field's own bounds.
    ///
    /// The engine reports its bounds only as text, so they are repeated here. A test compares the two.
    fn check_bounds(self, value: u64, servers: u8) -> Result<(), FieldError> {
        let require = |holds: bool, error: FieldError| if holds { Ok(()) } else { Err(error) };
        let is_valid_delay = (DELAY_SHORTEST.0..=DELAY_LONGEST.0).contains(&value);
        let is_valid_rate = value <= u64::from(RATE_HIGHEST);

        // The network's fields have errors of their own. The other bounds are in displayed units.
        let (bounds, unit) = match self {
            Self::DelayMin => return require(is_valid_delay, FieldError::Delay("least")),
            Self::DelayMax => return require(is_valid_delay, FieldError::Delay("most")),
            Self::Loss => return require(is_valid_rate, FieldError::Rate("loss")),
            Self::Duplication => return require(is_valid_rate, FieldError::Rate("duplication")),
            Self::Corruption => return require(is_valid_rate, FieldError::Rate("corruption")),
            Self::History => return Ok(()),
            Self::Servers => (1..=MAX_SERVERS.into(), ""),
            Self::Spares => (0..=servers.saturating_sub(1).into(), ""),
            Self::Clients => (1..=MAX_CLIENTS.into(), ""),
            Self::Difficulty => (0..=MAX_DIFFICULTY.into(), " bits"),
            Self::Capacity => (1..=32, " transactions"),
            Self::Compact => (2..=100_000, " blocks"),
            Self::HashRate => (100..=10_000_000, " a second"),
            Self::ElectionMin | Self::ElectionMax => (10..=600_000, " ms"),
            Self::Heartbeat => (1..=60_000, " ms"),
            Self::Opening => (0..=1_000_000_000_000, ""),
        };
        require(bounds.contains(&(value / self.scale())), FieldError::OutOfBounds { bounds, unit })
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

/// A reason why one field is invalid by itself.
///
/// The messages omit the typed value. It is shown right above them, and may have saturated in parsing.
#[derive(Debug, thiserror::Error)]
enum FieldError {
    #[error("write a whole number in plain digits")]
    NotAnInteger,
    #[error("write a number in plain digits")]
    NotANumber,
    #[error(transparent)]
    NotADuration(#[from] SpanError),
    #[error("write a whole number from {} to {}{unit}", .bounds.start(), .bounds.end())]
    OutOfBounds { bounds: RangeInclusive<u64>, unit: &'static str },
    #[error("the {0} delay must be {DELAY_SHORTEST} to {DELAY_LONGEST}")]
    Delay(&'static str),
    #[error("the {} must be 0% to {}", .0, percent(RATE_HIGHEST))]
    Rate(&'static str),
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
pub(crate) struct Form {
    texts: [String; Field::ALL.len()],
    /// The opening payments, once they have been edited.
    pub(super) payments: Option<Typed>,
    base: Config,
}

/// The validation messages, each with its field.
pub(crate) type Errors = Vec<(Field, String)>;

impl Form {
    pub(crate) fn of(config: &Config) -> Self {
        let mut base = config.clone();
        let texts = Field::ALL.map(|(field, _, scale, _)| match field.number(&mut base) {
            Some(number) => decimal(number.get(), scale),
            None => opening_payments::text(&config.history),
        });
        Self { texts, payments: None, base }
    }

    pub(crate) fn text(&self, field: Field) -> &str {
        &self.texts[field as usize]
    }

    #[cfg(test)]
    pub(crate) fn set(&mut self, field: Field, text: String) {
        if field == Field::History {
            self.payments = Some(Typed::read(&text));
        }
        self.set_text(field, text);
    }

    /// Sets a field's text, and leaves [`Self::payments`] to the caller.
    pub(super) fn set_text(&mut self, field: Field, text: String) {
        self.texts[field as usize] = text;
    }

    /// Parses and validates all fields. Settings are compared with each other only once each is valid
    /// by itself.
    pub(crate) fn check(&self) -> Result<Config, Errors> {
        let (config, mut errors) = self.parse();
        if errors.is_empty() {
            // All that can still be wrong with the network is the order of its delays.
            for error in config.validate_new() {
                let Some(field) = Field::of_error(&error) else { continue };
                let typed = self.payments.as_ref().filter(|_| field == Field::History);
                let why = typed.and_then(|typed| typed.refusal(&config)).unwrap_or(error.why);
                errors.push((field, sentence(&why)));
            }
        }
        if errors.is_empty() { Ok(config) } else { Err(errors) }
    }

    /// Parses each field by itself. A setting whose text is no number keeps its value.
    pub(super) fn parse(&self) -> (Config, Errors) {
        let (mut config, mut errors) = (self.base.clone(), Errors::new());
        match self.payments.as_ref().map(|typed| typed.to_store(&self.base.history)) {
            Some(Ok(history)) => config.history = history,
            Some(Err(error)) => errors.push((Field::History, sentence(&error.to_string()))),
            None => {}
        }
        for (field, ..) in Field::ALL {
            if let Err(error) = self.parse_into(field, &mut config) {
                errors.push((field, sentence(&error.to_string())));
            }
        }
        (config, errors)
    }

    fn parse_into(&self, field: Field, config: &mut Config) -> Result<(), FieldError> {
        // `Field::ALL` has the servers before the spares, whose bounds depend on them.
        let servers = config.servers;
        let Some(number) = field.number(config) else { return Ok(()) };
        let value = field.parse(self.text(field).trim())?;
        number.set(value);
        field.check_bounds(value, servers)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_config_survives_a_round_trip_through_the_form() {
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
    fn a_duration_may_have_a_unit() {
        let mut form = Form::of(&Config::default());
        form.set(Field::ElectionMin, "0.5s".to_owned());
        form.set(Field::ElectionMax, "2min".to_owned());
        let config = form.check().expect("both are in bounds");
        let timeouts = (config.election_timeout_min, config.election_timeout_max);
        assert_eq!(timeouts, (Span::ms(500), Span::secs(120)));
    }

    #[test]
    fn malformed_and_huge_values_are_reported_at_their_field() {
        for field in Field::NUMBERS {
            let huge = "9".repeat(40);
            let unusual = if field.is_duration() { ["2m", "1,5s"] } else { ["1e3", "+1"] };
            for text in ["", "-1", "ten", huge.as_str()].into_iter().chain(unusual) {
                let mut form = Form::of(&Config::default());
                form.set(field, text.to_owned());
                let errors = form.check().expect_err(text);
                assert!(errors.iter().any(|(at, _)| *at == field), "{field:?} '{text}' {errors:?}");
            }
        }
    }

    #[test]
    fn the_bounds_of_each_field_are_those_of_the_engine() {
        // The widest relations, so that only the field's own bounds can refuse a value.
        let mut wide = Config { election_timeout_max: Span(600_000_999), ..Config::default() };
        wide.heartbeat_interval = Span::ms(1);
        wide.network.delay_min = DELAY_SHORTEST;
        for field in Field::NUMBERS {
            let is_valid_in_engine = |value| {
                let mut config = wide.clone();
                field.number(&mut config).expect("the field is numeric").set(value);
                match field {
                    Field::DelayMin => config.network.delay_max = DELAY_LONGEST,
                    Field::ElectionMax => config.election_timeout_min = Span::ms(10),
                    Field::Heartbeat => config.election_timeout_min = Span::secs(600),
                    _ => {}
                }
                config.validate().is_empty()
            };
            let is_valid = |value| field.check_bounds(value, wide.servers).is_ok();
            let valid = field.number(&mut Config::default()).expect("the field is numeric").get();
            for limit in [0, u64::MAX] {
                // Bisects for the last valid value on the way to the limit.
                let (mut inside, mut outside) = (valid, limit);
                while inside.abs_diff(outside) > 1 {
                    let middle = inside.midpoint(outside);
                    *(if is_valid(middle) { &mut inside } else { &mut outside }) = middle;
                }
                for value in [inside, outside] {
                    assert_eq!(is_valid(value), is_valid_in_engine(value), "{field:?} {value}");
                }
            }
        }
    }

    #[test]
    fn messages_state_the_bounds() {
        for (field, text, message) in [
            (Field::Servers, "10", "Write a whole number from 1 to 9."),
            (Field::Servers, "300", "Write a whole number from 1 to 9."),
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
