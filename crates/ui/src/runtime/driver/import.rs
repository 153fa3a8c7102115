//! Imports files and links: detects what each holds, and opens it. A file may be a run, a lesson, a
//! bank, a list of payments, a receipt, or a server's chain or disk. A link may also name an example
//! of Compare or an exercise of the Log lab.
//!
//! *Compare* shows one run under Raft and under Bitcoin's longest-chain rule, which
//! `raftbank_nakamoto` simulates.

use super::{Driver, Runtime, course};
use crate::features::compare::OptionsError;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::{BanksCommand, Command, CompareCommand};
use crate::model::layers::Level;
use crate::platform::{address, browser, compression, tools};
use crate::runtime::controller::Start;
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{LoadTicket, OpenMode};
use raftbank_bank::base::quote;
use raftbank_input::{self as input, InputError, Kind, Link, LinkOptions};
use raftbank_nakamoto::{Example, Settings};
use raftbank_scenario::payment_file::is_payment_file;
use raftbank_scenario::{HandIn, Submission, SubmissionError, TextOrigin};
use raftbank_sim::sim::run::link;
use raftbank_text::sentence;
use std::error::Error;
use wasm_bindgen_futures::spawn_local;

/// The error for a file in none of Raftbank's formats, or for a link of an unknown kind.
const FOREIGN_FILE: &str = "It is not a bank, a run, a lesson, a receipt or a list of payments \
    like “Alice Bob 10”. If it is the log of your own Raft, choose “Log viewer” in Learn and drop \
    it there.";

/// The error for students' links, which the tools' module reads.
const HOMEWORK_FILE: &str =
    "It holds students’ links. Choose “Grade homework” in Learn, and drop it there.";

const DECODING: &str = "The file is not in UTF-8, so its decoder is being loaded…";

const NO_DECODER: &str = "It is not in UTF-8, and its decoder could not be loaded.";

impl Runtime {
    /// Opens a file. UTF-8 is text already. The decoder of any other encoding is in the tools' module,
    /// which keeps its tables out of the first visit.
    pub(crate) fn open_file(&self, bytes: &[u8]) {
        if bytes.len() > input::MAX_BYTES {
            return self.report_not_opened(sentence(&InputError::TooLong.to_string()));
        }
        if let Ok(text) = str::from_utf8(bytes) {
            return self.open_text(text);
        }
        let Some(ticket) = self.with(|driver| driver.controller.cancel_loading()) else { return };
        self.update(|controller| controller.screen.notice = Some(DECODING.into()));
        let (runtime, bytes) = (self.clone(), bytes.to_vec());
        spawn_local(async move {
            let module = tools::wait_for_module().await;
            runtime.update(|controller| {
                controller.screen.notice.take_if(|notice| &**notice == DECODING);
            });
            match module {
                _ if !runtime.is_wanted(ticket) => {}
                Ok(module) => {
                    runtime.open_text(&module.text(&bytes));
                    // A code page is a guess, so it is named beside any error about the text.
                    if let Some(sentence) = module.code_page(&bytes) {
                        runtime.update(|controller| controller.show_notice(&sentence));
                    }
                }
                Err(why) => runtime.report_not_opened(format!("{NO_DECODER} {why}")),
            }
        });
    }

    fn open_text(&self, text: &str) {
        match input::document(text) {
            Ok(text) => self.send(Command::Import(text)),
            Err(_) if address::needs_grading(text) => {
                self.report_not_opened(HOMEWORK_FILE.to_owned());
            }
            Err(error) => self.report_not_opened(sentence(&error.to_string())),
        }
    }

    fn report_not_opened(&self, why: String) {
        self.update(|controller| controller.report_not_opened(why));
    }

    /// Returns whether a load may still show its result.
    pub(super) fn is_wanted(&self, ticket: LoadTicket) -> bool {
        self.with(|driver| driver.controller.session.is_wanted(ticket)) == Some(true)
    }
}

/// Opens what a link holds: a lesson, a run, an example of Compare or an exercise of the Log lab.
async fn open_link(
    runtime: &Runtime,
    link: Link,
    options: LinkOptions,
    ticket: LoadTicket,
) -> Result<(), Box<dyn Error>> {
    // A link that names a protocol opens its run in Compare. The settings are those of the
    // longest-chain side: its block interval, and the confirmations that a payment waits for.
    // `compared` has them only for such a link.
    let protocol = options.compare.as_deref();
    let interval = options.interval.as_deref();
    let settings =
        Settings::default().with_text(protocol, interval, options.confirmations.as_deref())?;
    let compared = protocol.map(|_| settings);

    // A lesson opens at a student's work if the link has any, and otherwise at the step it names.
    // `Linked` holds that step as unchecked text, and `At(0)` is the first step.
    let work = match options.work {
        Some(code) => Some(HandIn::from_json(&compression::decompress(&code).await?)?),
        None => None,
    };
    let start = match (options.solution, work, options.step) {
        (Some(code), work, _) => {
            Start::Solution(Submission::from_json(&compression::decompress(&code).await?)?, work)
        }
        (None, Some(work), _) => Start::Answers(work),
        (None, None, Some(step)) => Start::Linked(step),
        (None, None, None) => Start::At(0),
    };

    // `run=` holds either a recorded run or the text of a scenario.
    match link {
        Link::Lesson(name) => course::open_lesson(runtime, &name, start, ticket).await,
        Link::Run(code) => match (compression::decompress(&code).await?, start) {
            _ if !runtime.is_wanted(ticket) => {}
            (text, start) if link::is_scenario(&text) => {
                let origin = TextOrigin::of_link(options.revision.as_deref())?;
                course::open_text(runtime, &text, origin, start, ticket).await
            }
            (_, Start::Solution(..)) => return Err(SubmissionError::NoChallenge.into()),
            (text, _) => {
                _ = runtime.update(|controller| {
                    controller.open_run(&text, OpenMode::Import(Origin::Link), compared)
                })
            }
        },
        Link::Example(name) => {
            let example = Example::find(&name).ok_or(OptionsError::Example(quote(&name)))?;
            runtime.send(Command::Compare(CompareCommand::Run(Some(example))));
            runtime.send(Command::Compare(CompareCommand::Settings(settings)));
        }
        Link::Homework(_) => runtime.report_not_opened(HOMEWORK_FILE.to_owned()),
        Link::Lab(exercise) => runtime.send(Command::Lab(Some(exercise.into()))),
    }
    Ok(())
}

impl Driver {
    /// Opens the link in the page's address. If it is invalid, the current bank keeps running.
    pub(super) fn open_address(&mut self, runtime: &Runtime) {
        let address = browser::address();
        if let Some(link) = Link::find(&address) {
            self.open_link(link, LinkOptions::find(&address), runtime);
        }
    }

    fn open_link(&mut self, link: Link, options: LinkOptions, runtime: &Runtime) {
        let (runtime, ticket) = (runtime.clone(), self.controller.cancel_loading());
        spawn_local(async move {
            if let Err(why) = open_link(&runtime, link, options, ticket).await
                && runtime.is_wanted(ticket)
            {
                runtime.report_not_opened(format!("The link cannot be read: {why}."));
            }
        });
    }

    pub(super) fn import(&mut self, text: &str, runtime: &Runtime) {
        self.controller.layers_mut().close(Level::Receipt);
        match Kind::of(text) {
            _ if address::needs_grading(text) => {
                self.controller.report_not_opened(HOMEWORK_FILE.to_owned());
            }
            _ if is_payment_file(text) => self.controller.open_payments(text),
            Kind::Scenario => self.controller.begin_scenario(text, 0),
            Kind::Run => _ = self.controller.open_run(text, OpenMode::Import(Origin::File), None),
            Kind::Bank => {
                let command = SessionCommand::Banks(BanksCommand::Import(text.to_owned()));
                self.controller.execute_in_session(command);
            }
            // A payment's receipt, a server's chain or its disk is only checked, and the sidebar
            // shows the result.
            Kind::Excerpt | Kind::Disk => self.controller.check_receipt(text),
            Kind::Link(link) => self.open_link(link, LinkOptions::find(text), runtime),
            _ => self.controller.report_not_opened(FOREIGN_FILE.to_owned()),
        }
    }
}
