//! The work in a student's link, and what merging it with the work in a browser does.

use super::contents;
use super::workbook::{Record, Workbook};
use raftbank_engine::scenario::{HandIn, HandInError, HomeworkParts};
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

    /// Whether the work here may be somebody else's. The link's own name does not rule that out,
    /// since a name stays in a shared browser while others answer.
    pub(crate) fn needs_consent(&self, here: &Workbook, name_here: &str) -> bool {
        let has_other_name = !name_here.trim().is_empty()
            && HandIn::comparable_name(name_here) != HandIn::comparable_name(&self.name);
        !here.records().is_empty() && (has_other_name || *here != self.workbook)
    }

    /// Says what is in the browser and in the link, and what a merge would replace.
    pub(crate) fn forecast(&self, here: &Workbook, name_here: &str) -> Vec<String> {
        let owner = match name_here.trim() {
            "" => "without a name".to_owned(),
            name => format!("under the name “{name}”"),
        };
        let both = format!(
            "This browser already has work on {}, {owner}. The link has {}, under the name “{}”.",
            contents(here.records()),
            contents(self.workbook.records()),
            self.name
        );
        let effect = match self.replaced(here) {
            Some(replaced) => format!(
                "The earlier answer to a question counts, so merging replaces {replaced}. It can’t be undone."
            ),
            None => "Merging replaces no answer, but can’t be undone.".to_owned(),
        };
        vec![both, effect]
    }

    /// Says what the merge has done, given the work that was here before it.
    pub(crate) fn outcome(&self, here: &Workbook) -> String {
        let done = if here.records().is_empty() { "restored" } else { "merged with the work here" };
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
