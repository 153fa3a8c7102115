//! Converts between the field *Opening payments* and the text that a bank stores.
//!
//! The field is read like a file of payments. A bank stores plain lines, whose meaning cannot change,
//! but one from an earlier release may hold any text that its owner typed.

use raftbank_bank::bank::history::{self, Payment};
use raftbank_scenario::payment_file::{PaymentFileError, Reading, read_opening};
use raftbank_sim::sim::Config;
use std::sync::Arc;

/// Returns the field's text for a bank: the payments that it has made. The stored text itself could
/// mean something else in the field.
pub(super) fn text(stored: &str) -> String {
    history::parse(stored).map_or_else(|_| stored.to_owned(), |made| history::write(&made))
}

/// The meaning of a typed text. A long one takes a while to read, so it is read once, and shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Typed(Arc<Result<Reading, PaymentFileError>>);

impl Typed {
    pub(super) fn read(text: &str) -> Self {
        Self(Arc::new(read_opening(text)))
    }

    /// Returns the text to store in place of `stored`. The same payments are no change of the settings.
    pub(super) fn to_store(&self, stored: &str) -> Result<String, &PaymentFileError> {
        let payments = &self.reading()?.payments;
        let is_unchanged = history::parse(stored).is_ok_and(|made| are_same(payments, &made));
        Ok(if is_unchanged { stored.to_owned() } else { history::write(payments) })
    }

    /// Says how the text is read, unless that is plain.
    pub(super) fn note(&self) -> Option<String> {
        self.reading().ok().map(|reading| reading.notes.join(" ")).filter(|note| !note.is_empty())
    }

    /// Says why a bank with these settings cannot make the payments, with the line as it was typed.
    pub(super) fn refusal(&self, config: &Config) -> Option<String> {
        let opened = Config { history: String::new(), ..config.clone() }.opening().ok()?;
        history::replay(&opened, &self.reading().ok()?.payments).err().map(|why| why.to_string())
    }

    fn reading(&self) -> Result<&Reading, &PaymentFileError> {
        (*self.0).as_ref()
    }
}

fn are_same(left: &[Payment], right: &[Payment]) -> bool {
    let content = |payment: &Payment| (payment.from, payment.to, payment.amount);
    left.iter().map(content).eq(right.iter().map(content))
}

#[cfg(test)]
mod tests {
    use super::super::form::Form;
    use super::*;
    use crate::model::command::settings::Field;

    const TITLED: &str = "Payments to replay from the handout\nAlice Bob 10";

    fn typed(text: &str, config: &Config) -> Form {
        let mut form = Form::of(config);
        form.set(Field::History, text.to_owned());
        form
    }

    #[test]
    fn a_table_is_stored_as_plain_lines_and_the_field_says_how_it_was_read() {
        let table = "Rent,,\nPaid to,Paid by,Amount\nBen,Ann,$5.00\nAnn,Cy,2";
        let config = typed(table, &Config::default()).check().unwrap();
        assert_eq!(config.history, "Alice Bob 5\nCarol Alice 2");
        assert!(
            Typed::read(table).note().unwrap().contains("Ann is Alice, Ben is Bob and Cy is Carol")
        );
        assert_eq!(typed(TITLED, &Config::default()).check().unwrap().history, "Alice Bob 10");
    }

    #[test]
    fn text_that_an_earlier_release_misread_keeps_its_meaning() {
        let stored = Config { history: TITLED.to_owned(), ..Config::default() };
        assert_eq!(Form::of(&stored).text(Field::History), "Bob Alice 10");
        assert_eq!(Form::of(&stored).check(), Ok(stored.clone()));
        let added = typed("Bob Alice 10\nA C 1", &stored).check().unwrap();
        assert_eq!(added.history, "Bob Alice 10\nAlice Carol 1");
    }

    #[test]
    fn an_overdraft_is_reported_at_the_line_that_was_typed() {
        let errors = typed("from,to,amount\n\nA,B,500", &Config::default()).check().unwrap_err();
        assert!(errors[0].1.starts_with("Line 3, 'Alice Bob 500'"), "{errors:?}");
    }
}
