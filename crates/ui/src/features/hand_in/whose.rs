//! The question whose work this is, which a visit answers before anything counts.

use super::contents;
use super::restoring::LinkedWork;
use super::store::WorkbookStore;
use super::workbook::Workbook;
use crate::features::banks::time_ago;
use crate::features::learn::progress::Progress;
use crate::model::command::Command;
use crate::model::hand_in::WorkbookId;
use crate::model::sidebar::{Title, Tone};
use crate::text::typeset::typeset;

/// The choice between continuing one of the browser's workbooks, and beginning another.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct WhoseWork {
    pub title: Title,
    pub headline: &'static str,
    pub explanation: String,
    pub choices: Vec<Choice>,
    /// The label of the button that begins another workbook.
    pub begin: &'static str,
    /// Whether that button has a field for the name. A link brings its own.
    pub asks_for_name: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Choice {
    pub id: WorkbookId,
    pub label: String,
    /// The workbook's contents, by which a student knows theirs even without a name.
    pub details: String,
}

impl WhoseWork {
    /// Asks before a lesson or the hand-in. `close` is the command that leaves it unanswered.
    pub(crate) fn of_visit(workbooks: &[WorkbookStore], now_seconds: u64, close: Command) -> Self {
        Self {
            title: Title::new(Tone::Name, "Homework").closed_by(close),
            headline: match workbooks {
                [_] => "This browser has earlier work. Is it yours?",
                _ => "This browser has earlier work. Is any of it yours?",
            },
            explanation:
                "Continue only work that you did yourself. If you begin your own, the rest is kept."
                    .to_owned(),
            choices: choices(workbooks, "Continue the unnamed work", "Continue as", now_seconds),
            begin: "Begin my own",
            asks_for_name: true,
        }
    }

    /// Asks whether a link belongs with one of these workbooks, which may be the same student's.
    pub(crate) fn of_link(
        link: &LinkedWork,
        workbooks: &[WorkbookStore],
        now_seconds: u64,
    ) -> Self {
        Self {
            title: Title::new(Tone::Name, "Homework").closed_by(Command::Show(None)),
            headline: "This browser has other work. Is that yours too?",
            explanation: format!(
                "The link has {}, under the name “{}”. Merge it only with work that you did \
                 yourself: the answer that was given first then counts, and that can’t be undone.",
                contents(link.records()),
                link.name
            ),
            choices: choices(
                workbooks,
                "Merge with the unnamed work",
                "Merge with the work of",
                now_seconds,
            ),
            begin: "Restore only the link",
            asks_for_name: false,
        }
    }
}

/// Offers each workbook, with the label `unnamed`, or with its owner's name after `before_name`.
fn choices(
    workbooks: &[WorkbookStore],
    unnamed: &str,
    before_name: &str,
    now_seconds: u64,
) -> Vec<Choice> {
    let choice = |store: &WorkbookStore| {
        let label = match store.name().as_str() {
            "" => unnamed.to_owned(),
            name => format!("{before_name} {name}"),
        };
        Choice::new(store, label, now_seconds)
    };
    workbooks.iter().map(choice).collect()
}

impl Choice {
    fn new(store: &WorkbookStore, label: String, now_seconds: u64) -> Self {
        let workbook = Workbook::load(store);
        let records = workbook.records();
        let answers = records.iter().filter_map(|record| {
            let times = record.work.first_answers().into_iter().flatten();
            Some((times.map(|answer| answer.unix_seconds).max()?, record.title.as_str()))
        });
        let last = match answers.max() {
            // Releases up to 0.5.0 stored no times.
            Some((0, _)) | None => {
                let opened = Progress::load(store).latest();
                opened.map(|opened| format!("last opened: {}", typeset(opened.lesson.title)))
            }
            Some((seconds, title)) => {
                let ago = time_ago(now_seconds.saturating_sub(seconds).saturating_mul(1000));
                Some(format!("last answer {ago}, in “{}”", typeset(title)))
            }
        };
        let held = if records.is_empty() { "No answers yet".to_owned() } else { contents(records) };
        let details = [held].into_iter().chain(last).collect::<Vec<_>>().join(" · ");
        Self { id: store.id.clone(), label, details }
    }
}
