//! View models for the inspector's *In the paper* section, which shows a server or a message under
//! the field names of Figures 2 and 13 of the Raft paper.
//!
//! The names are the paper's; the explanations are ours. The receiver's decision comes from
//! [`why::delivery`](raftbank_why::delivery), and is only worded here.

use crate::widgets::entry::EntryState;
use raftbank_bank::base::MessageId;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct InPaper {
    /// The reference to the paper: `Figure 2, §5.3`.
    pub(crate) source: &'static str,
    pub(crate) tables: Vec<Fields>,
    /// A remark on the tables.
    pub(crate) note: Option<String>,
    /// For a message: how its receiver handles it.
    pub(crate) receiver: Option<Receiver>,
}

/// A titled table of fields.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Fields {
    pub title: &'static str,
    pub rows: Vec<Field>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Field {
    pub name: &'static str,
    pub value: String,
    pub meaning: String,
    /// The newest entries of a log or a message: index, term and state.
    pub entries: Vec<(u64, u64, EntryState)>,
    /// Whether the paper's figures have this field.
    pub is_in_figure: bool,
    /// Whether the deciding check reads this field.
    pub decides: bool,
}

/// The handling of a message by its receiver.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Receiver {
    /// `What S2 did with it`.
    pub title: String,
    /// The reason why there are no checks, or a warning that they are a forecast.
    pub note: Option<String>,
    pub checks: Vec<Check>,
    pub reply: Option<Reply>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Check {
    /// The check, phrased by the receiver: `Do I have a block 6 from term 3?`
    pub text: String,
    pub answer: String,
    pub detail: Option<String>,
    pub state: CheckState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CheckState {
    Passed,
    /// The check that settles whether the message is accepted.
    Deciding,
    /// An earlier check has stopped the message.
    Skipped,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Reply {
    pub rows: Vec<Field>,
    pub note: Option<String>,
    /// The reply message, once it has been sent.
    pub message: Option<MessageId>,
}

impl Field {
    pub(super) fn new(
        name: &'static str,
        value: impl ToString,
        meaning: impl Into<String>,
    ) -> Self {
        let (value, meaning) = (value.to_string(), meaning.into());
        Self { name, value, meaning, entries: Vec::new(), is_in_figure: true, decides: false }
    }

    /// Creates a field that the paper's figures do not have.
    pub(super) fn extra(
        name: &'static str,
        value: impl ToString,
        meaning: impl Into<String>,
    ) -> Self {
        Self { is_in_figure: false, ..Self::new(name, value, meaning) }
    }
}

impl InPaper {
    /// Returns all its prose, for typesetting.
    pub(super) fn texts(&mut self) -> Vec<&mut String> {
        let mut texts: Vec<&mut String> = self.note.iter_mut().collect();
        let mut rows: Vec<&mut Field> =
            self.tables.iter_mut().flat_map(|table| &mut table.rows).collect();
        if let Some(Receiver { note, checks, reply, .. }) = &mut self.receiver {
            texts.extend(note);
            for Check { text, detail, .. } in checks {
                texts.push(text);
                texts.extend(detail);
            }
            if let Some(reply) = reply {
                texts.extend(&mut reply.note);
                rows.extend(&mut reply.rows);
            }
        }
        texts.extend(rows.into_iter().map(|row| &mut row.meaning));
        texts
    }
}
