//! Plays the tour and every lesson and challenge, and checks their expectations, structure and
//! length.

mod content;
mod questions;

use raftbank::base::Revision;
use raftbank::scenario::library::{Chapter, Entry, LIBRARY, find};
use raftbank::scenario::{
    PreparedLesson, Scenario, Statement, View, play_exactly, prepare_lesson_exactly, prose,
};
use raftbank::sim::run::link;
use std::fs;
use std::path::{Path, PathBuf};

/// The word limit for a sentence.
const SENTENCE_WORDS: usize = 20;

/// The characters that fit into a projector's one line of a statement, and its two lines of a reason.
const STATEMENT_LETTERS: usize = 60;
const REASON_LETTERS: usize = 170;

/// The characters of the marked words, which do not wrap.
const MARK_LETTERS: usize = 22;

/// The space reserved for the page's own address in a link.
const ADDRESS_LENGTH: usize = 200;

/// Returns the folder of the library's files.
fn library() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/scenario/src/library")
}

pub(crate) fn scenario(entry: &Entry) -> Scenario {
    let text = fs::read_to_string(library().join(entry.file)).expect("the file is there");
    Scenario::parse(&text).unwrap_or_else(|error| panic!("{}: {error}", entry.name))
}

/// Runs a check on every library entry, and reports all failures together.
fn check_each(check: impl Fn(&'static Entry, &Scenario) -> Result<(), String>) {
    let failures: Vec<String> = LIBRARY
        .iter()
        .filter_map(|entry| {
            let failed = check(entry, &scenario(entry)).err();
            failed.map(|why| format!("{}: {why}", entry.name))
        })
        .collect();
    assert!(failures.is_empty(), "{} failed:\n{}", failures.len(), failures.join("\n"));
}

fn prepared(scenario: &Scenario) -> Result<PreparedLesson, String> {
    prepare_lesson_exactly(scenario).map_err(|error| error.to_string())
}

/// Each sentence's claim follows it as an `expect`, which playing the lesson checks. Playing also
/// checks that each wait ends, that exactly one answer is right, and that a solution reaches its
/// goal.
#[test]
fn every_lesson_is_true_and_complete() {
    check_each(|entry, scenario| {
        let lesson = prepared(scenario)?;
        if lesson.runs().iter().any(|played| played.run.config.rules.revision != Revision::CURRENT)
        {
            return Err("it names an older engine revision".to_owned());
        }
        let is_challenge = entry.chapter == Chapter::Challenges;
        if is_challenge != lesson.challenge().is_some() || is_challenge == lesson.know().is_some() {
            return Err("a challenge has a goal; all others end with 'know'".to_owned());
        }
        if let Some(challenge) = lesson.challenge()
            && (challenge.goal.hint.is_none() || challenge.goal.success.is_none())
        {
            return Err("it lacks 'hint' or 'success'".to_owned());
        }
        // The remaining checks are about a lesson's steps.
        if is_challenge {
            return Ok(());
        }
        if !(2..=10).contains(&lesson.step_count()) {
            return Err(format!("it has {} steps", lesson.step_count()));
        }
        for step in lesson.steps().map(|shown| shown.step) {
            let question = step.question.as_ref();
            let mut answers = question.into_iter().flat_map(|question| &question.answers);
            if step.reason.is_none() || step.pointer.is_none() {
                return Err(format!("'{}' lacks 'because' or 'point'", step.sentence));
            }
            if let Some(answer) = answers.find(|answer| answer.because.is_none()) {
                return Err(format!("'{}' lacks its 'because'", answer.text));
            }
        }
        // The tour's steps have tasks instead.
        if entry.name != "tour" && lesson.steps().all(|shown| shown.step.question.is_none()) {
            return Err("it has no question".to_owned());
        }
        Ok(())
    });
}

#[test]
fn sentences_stay_within_their_word_limit() {
    check_each(|entry, scenario| {
        let mut texts = vec![entry.summary];
        for (_, statement) in scenario.statements() {
            match statement {
                // Text shown in large type is limited as a whole.
                Statement::Step(words) | Statement::Know(words) => texts.push(words),
                Statement::Goal(goal) => texts.push(&goal.sentence),
                Statement::Because(words) | Statement::Hint(words) | Statement::Success(words) => {
                    texts.extend(words.split_inclusive(['.', '?', '!']));
                }
                _ => {}
            }
        }
        let long = texts.iter().find(|words| words.split_whitespace().count() > SENTENCE_WORDS);
        long.map_or(Ok(()), |words| Err(format!("more than {SENTENCE_WORDS} words: {words}")))
    });
}

#[test]
fn every_step_fits_a_slide() {
    check_each(|entry, scenario| {
        let mut texts = scenario.statements().filter_map(|(_, statement)| match statement {
            Statement::Step(text) if entry.chapter != Chapter::Challenges => {
                Some((text, STATEMENT_LETTERS))
            }
            Statement::Because(text) => Some((text, REASON_LETTERS)),
            Statement::Point(pointer) => Some((&pointer.words, MARK_LETTERS)),
            _ => None,
        });
        let long = texts.find(|(text, most)| prose::plain(text).chars().count() > *most);
        long.map_or(Ok(()), |(text, most)| Err(format!("more than {most} characters: {text}")))
    });
}

/// A step without a view has the diagram, which the logs would replace.
#[test]
fn a_lesson_about_logs_has_them_in_every_step() {
    check_each(|_, scenario| {
        let views: Vec<_> = prepared(scenario)?.steps().map(|shown| shown.step.view).collect();
        let jumps = views.contains(&Some(View::Logs)) && views.contains(&None);
        (!jumps).then_some(()).ok_or_else(|| "only some steps have 'show ledger'".to_owned())
    });
}

/// A lesson's run, even after a seed search, is an ordinary run that can be exported.
#[test]
fn every_lesson_run_can_be_exported_and_replayed() {
    check_each(|entry, scenario| {
        prepared(scenario)?.runs().iter().try_for_each(|playback| {
            let text = raftbank::scenario::to_text(&playback.run, entry.summary);
            let text = text.map_err(|error| error.to_string())?;
            let again = Scenario::parse(&text).map_err(|error| error.to_string())?;
            let (_, simulation) = play_exactly(&again).map_err(|error| error.to_string())?;
            let is_same = simulation.to_run() == playback.run;
            is_same.then_some(()).ok_or_else(|| "the exported run differs".to_owned())
        })
    });
}

#[test]
fn every_lesson_round_trips_through_a_short_link() {
    check_each(|entry, scenario| {
        let link = link::write_text(entry.text());
        let opened = link::read_text(&link).map_err(|error| error.to_string())?;
        if Scenario::parse(&opened).as_ref() != Ok(scenario) || !link::is_scenario(&opened) {
            return Err("another scenario is opened".to_owned());
        }
        let is_short = link.len() + ADDRESS_LENGTH < link::SHORT;
        is_short.then_some(()).ok_or_else(|| format!("its link has {} characters", link.len()))
    });
}

#[test]
fn the_registry_matches_the_files() {
    check_each(|entry, scenario| {
        let duplicates =
            LIBRARY.iter().filter(|twin| twin.name == entry.name || twin.title == entry.title);
        if duplicates.count() != 1 {
            return Err("another entry has this name or title".to_owned());
        }
        if (scenario.title(), scenario.claim.as_str()) != (Some(entry.title), entry.summary) {
            return Err("its title or its first line differs".to_owned());
        }
        Ok(())
    });
    for file in texts_in(&library()) {
        let entry = find(&file.file_stem().expect("it has a name").to_string_lossy());
        assert_eq!(
            entry.map(|entry| library().join(entry.file)),
            Some(file),
            "it is not in the registry"
        );
    }
    assert!(LIBRARY.is_sorted_by_key(|entry| entry.chapter), "each chapter's entries are adjacent");
    assert!(Chapter::ALL.into_iter().all(|chapter| chapter.lessons().next().is_some()));
}

#[test]
fn the_docs_link_only_to_existing_lessons() {
    let mut links = 0;
    let pages = [include_str!("../../docs/teacher.md"), include_str!("../../docs/how-it-works.md")];
    for link in pages.into_iter().flat_map(|page| page.split("#lesson=").skip(1)) {
        let lesson =
            link.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').next();
        assert!(lesson.and_then(find).is_some(), "there is no lesson {lesson:?}");
        links += 1;
    }
    assert!(links > 10, "the plan for a lecture has its links");
}

fn texts_in(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("the folder can be read");
    let paths = entries.map(|entry| entry.expect("the folder can be read").path());
    let (folders, files): (Vec<_>, Vec<_>) = paths.partition(|path| path.is_dir());
    let texts = files.into_iter().filter(|path| path.extension().is_some_and(|end| end == "txt"));
    texts.chain(folders.iter().flat_map(|folder| texts_in(folder))).collect()
}
