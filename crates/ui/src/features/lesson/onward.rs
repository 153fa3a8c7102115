//! Chooses the lessons that a finished one leads to.

use raftbank_scenario::library::{Chapter, Entry, LIBRARY, core_path};

/// Returns the next lesson on the core path, or else in the library. The last challenge leads to
/// the first.
pub(super) fn next(lesson: &Entry) -> Option<&'static Entry> {
    after(lesson, core_path())
        .or_else(|| after(lesson, LIBRARY.iter()))
        .or_else(|| Chapter::Challenges.lessons().next())
}

/// Returns the library's next lesson, if the core path skips it.
pub(super) fn skipped(lesson: &Entry) -> Option<&'static Entry> {
    after(lesson, LIBRARY.iter())
        .filter(|following| next(lesson).is_some_and(|next| next.name != following.name))
}

/// Describes a lesson's place on the core path, if it is on it.
pub(super) fn place(lesson: &Entry) -> Option<String> {
    let number = core_path().position(|entry| entry.name == lesson.name)? + 1;
    Some(format!("Core path: lesson {number} of {}", core_path().count()))
}

/// Returns the lesson that follows this one in `all`, skipping those that Learn does not list.
fn after(lesson: &Entry, all: impl Iterator<Item = &'static Entry>) -> Option<&'static Entry> {
    all.skip_while(|entry| entry.name != lesson.name).skip(1).find(|entry| entry.is_listed())
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_scenario::library::{TOUR, find};
    use std::iter::successors;

    #[test]
    fn next_leads_from_the_tour_along_the_core_path() {
        let followed = successors(find(TOUR), |lesson| next(lesson)).skip(1);
        assert!(followed.take(core_path().count()).eq(core_path()));
    }

    #[test]
    fn every_listed_lesson_is_offered_after_the_one_before_it() {
        for pair in
            LIBRARY.iter().filter(|lesson| lesson.is_listed()).collect::<Vec<_>>().windows(2)
        {
            let offered = [next(pair[0]), skipped(pair[0])];
            assert_eq!(
                offered.iter().filter(|offer| **offer == Some(pair[1])).count(),
                1,
                "{pair:?}"
            );
        }
    }

    #[test]
    fn only_a_lesson_on_the_path_has_a_place() {
        assert_eq!(find("terms").and_then(place).unwrap(), "Core path: lesson 4 of 13");
        assert_eq!(find("snapshots").and_then(place), None);
    }
}
