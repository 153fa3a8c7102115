//! The places where a decision's rule can be read: the paper, Change Raft's script, and a lesson.

use super::command::Command;
use crate::platform::address::{CHANGE, HANDLER};
use raftbank_why::decision::{Decision, Kind, Source, StepDown, Tense};

pub(crate) const PAPER: &str = "https://raft.github.io/raft.pdf";
const DISSERTATION: &str = "https://github.com/ongardie/dissertation";

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FurtherReading {
    /// The words of a link to the paper or the dissertation, and its address.
    pub source: Option<(String, &'static str)>,
    /// The links that stay in the page, each with its words.
    pub links: Vec<(&'static str, Command)>,
}

impl FurtherReading {
    pub(crate) fn of(decision: &Decision) -> Self {
        let wording = decision.wording(Tense::Present);
        let source = wording.source.map(|source| {
            let address = if matches!(source, Source::Paper(_)) { PAPER } else { DISSERTATION };
            (format!("In {source}"), address)
        });
        let code = wording.handler.map(|handler| {
            ("In the code", Command::Change(Some(format!("{CHANGE}&{HANDLER}={handler}").into())))
        });
        let is_deposed = matches!(
            decision.kind,
            Kind::StepsDown { cause: StepDown::LaterTerm { returning: Some(_), .. }, .. }
        );
        let lesson = is_deposed.then_some(("Lesson: pre-vote", Command::OpenLesson("pre_vote")));
        Self { source, links: code.into_iter().chain(lesson).collect() }
    }
}
