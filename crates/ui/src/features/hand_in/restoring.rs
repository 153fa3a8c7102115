//! The work in a student's link, and what merging it with a workbook does.

use super::workbook::{Record, Workbook};
use raftbank_scenario::{HandIn, HandInError, HomeworkParts};
use raftbank_text::count;

pub(crate) struct LinkedWork {
    pub name: String,
    workbook: Workbook,
    /// The number of lessons that are damaged or unknown.
    unread: usize,
}

impl LinkedWork {
    pub(crate) fn from_json(json: &str) -> Result<Self, HandInError> {
        let HomeworkParts { name, lessons } = HomeworkParts::from_json(json)?;
        let in_link = lessons.len();
        let records: Vec<_> = lessons.into_iter().flatten().filter_map(Record::of_work).collect();
        Ok(Self { name, unread: in_link - records.len(), workbook: records.into_iter().collect() })
    }

    pub(crate) fn merged_with(&self, here: &Workbook) -> Workbook {
        // This browser's solutions go first: they were seen to win.
        here.records().iter().chain(self.workbook.records()).cloned().collect()
    }

    pub(crate) fn records(&self) -> &[Record] {
        self.workbook.records()
    }

    /// Whether a workbook with this name, or with none, may be the same student's.
    pub(crate) fn may_belong_to(&self, owner: &str) -> bool {
        owner.is_empty() || HandIn::comparable_name(owner) == HandIn::comparable_name(&self.name)
    }

    /// Says what the merge has done, given the work that was here before it.
    pub(crate) fn outcome(&self, here: &Workbook) -> String {
        let done = if here.records().is_empty() || *here == self.workbook {
            "restored"
        } else {
            "merged with the work here"
        };
        let except = match self.unread {
            0 => String::new(),
            unread => format!(", except for {} that can’t be read", count(unread, "lesson")),
        };
        let replacing = self.replaced(here).map(|answers| format!(", which replaced {answers}"));
        format!("Your link is {done}{}{except}.", replacing.unwrap_or_default())
    }

    /// Counts, in words, the answers that give way to a different, earlier one.
    fn replaced(&self, here: &Workbook) -> Option<String> {
        let merged = self.merged_with(here);
        let parts: Vec<String> = [(&self.workbook, "the link"), (here, "this browser")]
            .into_iter()
            .map(|(before, place)| (changed_answers(before, &merged), place))
            .filter(|(changed, _)| *changed > 0)
            .map(|(changed, place)| format!("{} from {place}", count(changed, "answer")))
            .collect();
        (!parts.is_empty()).then(|| parts.join(" and "))
    }
}

fn changed_answers(before: &Workbook, after: &Workbook) -> usize {
    let lessons = before.records().iter().filter_map(|old| Some((old, after.find(old)?)));
    lessons
        .flat_map(|(old, new)| old.work.answers.iter().zip(&new.work.answers))
        .filter(|(old, new)| old.is_some() && old != new)
        .count()
}
