//! *In the paper*: a server or a message under the names of the Raft paper's Figures 2 and 13.
//!
//! The paper's names are its own; all explanations are ours. What a receiver decided comes from
//! [`why::delivery`](crate::why::delivery), and is only put into words here.

use crate::trace::MessageId;
use crate::ui::widgets::entry::EntryState;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct InPaper {
    /// Where it is described: `Figure 2, §5.3`.
    pub source: &'static str,
    pub tables: Vec<Fields>,
    /// What there is to say of the tables.
    pub note: Option<String>,
    /// What the receiver of a message does with it.
    pub receiver: Option<Receiver>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Fields {
    pub title: &'static str,
    pub rows: Vec<Field>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    pub name: &'static str,
    pub value: String,
    pub meaning: String,
    /// The newest entries of a log or a message: index, term and state.
    pub entries: Vec<(u64, u64, EntryState)>,
    /// False if the paper's figures have no such field.
    pub is_in_figure: bool,
    /// True if the deciding check reads it.
    pub decides: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Receiver {
    /// `What S2 did with it`.
    pub title: String,
    /// Why there are no checks, or that they are a forecast.
    pub note: Option<String>,
    pub checks: Vec<Check>,
    pub reply: Option<Reply>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Check {
    /// In the receiver's voice: `Do I have a block 6 from term 3?`
    pub text: String,
    pub answer: String,
    pub detail: Option<String>,
    pub state: CheckState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckState {
    Passed,
    Deciding,
    Skipped,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reply {
    pub rows: Vec<Field>,
    pub note: Option<String>,
    /// The reply itself, once it has left.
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

    /// A field that the paper's figures do not have.
    pub(super) fn extra(
        name: &'static str,
        value: impl ToString,
        meaning: impl Into<String>,
    ) -> Self {
        Self { is_in_figure: false, ..Self::new(name, value, meaning) }
    }
}

impl InPaper {
    /// All its prose, to be typeset.
    pub(super) fn texts(&mut self) -> Vec<&mut String> {
        let mut texts: Vec<&mut String> = self.note.iter_mut().collect();
        let mut rows: Vec<&mut Field> =
            self.tables.iter_mut().flat_map(|it| &mut it.rows).collect();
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
