//! Exports the run as a link, an embed or a file.
//!
//! Before export, the run is replayed in slices to compute its seal (the replay checksum). The link
//! is rebuilt whenever the user acts or seeks to another moment.

use super::loading::in_slices;
use super::{Driver, Runtime};
use crate::features::compare::CompareOptions;
use crate::features::share::lesson::LessonShare;
use crate::features::share::{Link, LinkReady, Share, file_name};
use crate::model::selection::Panel;
use crate::model::share_options::{Form, ShareEdit, ShareOptions};
use crate::platform::address::{self, Display, EmbedParts, LinkTarget};
use crate::platform::compression::CompressionError;
use crate::platform::{browser, compression, crash_journal, screen_size};
use crate::runtime::session::SessionError;
use raftbank_bank::base::{Revision, Time};
use raftbank_sim::sim::Run;
use raftbank_sim::sim::history::BranchId;
use raftbank_sim::sim::run::Stamp;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// The default size of an embedded lesson, which has room for its longest question.
const LESSON_FRAME: (u32, u32) = (900, 600);

/// The number of steps by which sealing advances between two looks at the clock.
const STEPS_PER_CLOCK_CHECK: u64 = 500;

/// The state of the Share panel while it is open.
#[derive(Debug)]
pub(super) struct Sharing {
    pub(super) options: ShareOptions,
    link: Link,
    is_copied: bool,
    /// The run and moment that the link is for. `None` during playback.
    source: Option<Source>,
    run: Run,
    /// The end of the branch that the run was taken from, and whether it is still being sealed.
    sealed_at: Option<End>,
    is_sealing: bool,
    /// Identifies the link being built, so that outdated results are ignored.
    ticket: u64,
}

/// The end of a branch. A seal stays valid until that moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct End {
    branch: BranchId,
    /// The number of steps and actions so far.
    turn: u64,
    at: Time,
}

/// A run, and the moment at which it opens; `None` is its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Source {
    end: End,
    from: Option<Stamp>,
}

impl Driver {
    /// Keeps the sharing state in step with the panel, and rebuilds the link if the shown moment
    /// has changed. Returns whether the page needs a refresh.
    pub(super) fn sync_sharing(&mut self, runtime: &Runtime) -> bool {
        if self.controller.layers().panel() != Some(Panel::Share) {
            return self.sharing.take().is_some();
        }
        if self.sharing.is_none() {
            // The panel's hold must be in force before the first link is built.
            self.controller.sync_clock();
            self.sharing = Some(self.begin_sharing());
        }
        let is_moving =
            self.controller.is_playing() || self.controller.session.run.seeking.is_some();
        let source = (!is_moving).then(|| self.source());
        let Some(sharing) = self.sharing.as_mut().filter(|sharing| sharing.source != source) else {
            return false;
        };
        sharing.source = source;
        sharing.is_copied = false;
        match source {
            None => sharing.link = Link::Waiting,
            Some(source) if sharing.sealed_at != Some(source.end) => self.seal(source.end, runtime),
            // The link is built once sealing has finished.
            Some(_) if sharing.is_sealing => {}
            Some(_) => self.make_link(runtime),
        }
        true
    }

    fn begin_sharing(&self) -> Sharing {
        let run = self.controller.run_for_export();
        let name = run.name.clone().unwrap_or_default();
        let caption = run.initial_view.caption.clone().unwrap_or_default();
        let mut options = ShareOptions { name, caption, ..ShareOptions::default() };
        if self.lesson_share().is_some() {
            // A lesson's text and buttons are in the sidebar.
            options.beside = EmbedParts::Sidebar;
            (options.width, options.height) = LESSON_FRAME;
        }
        Sharing {
            options,
            link: Link::Waiting,
            is_copied: false,
            source: None,
            run,
            sealed_at: None,
            is_sealing: false,
            ticket: 0,
        }
    }

    fn source(&self) -> Source {
        let viewed = self.controller.session.run.branches.viewed();
        let (tip, shown) = (viewed.history().tip().world(), viewed.shown().world());
        let stamp = Stamp { at: shown.now(), after_steps: shown.steps() };
        let end = End { branch: viewed.id(), turn: tip.turn(), at: tip.now() };
        Source { end, from: viewed.looks_back().then_some(stamp) }
    }

    pub(super) fn share_view(&self, headline: &str) -> Option<Rc<Share>> {
        let sharing = self.sharing.as_ref()?;
        let state = &self.controller.screen.state;
        let pane = (state.screen_size == screen_size::ScreenSize::Wide).then_some(state.pane);
        let branches = self.controller.branches();
        let share = Share::of(&sharing.options, sharing.link.clone(), branches, headline, pane);
        let share = Share { is_copied: sharing.is_copied, ..share };
        Some(Rc::new(match self.lesson_share() {
            Some(lesson) => share.in_lesson(lesson),
            None => share,
        }))
    }

    fn lesson_share(&self) -> Option<LessonShare> {
        Some(LessonShare::of(self.controller.followed_lesson()?, self.controller.withholds_key()))
    }

    /// Changes an option, and rebuilds the link if it depends on that option.
    pub(super) fn edit_share(&mut self, edit: ShareEdit, runtime: &Runtime) {
        let Some(sharing) = &mut self.sharing else { return };
        sharing.is_copied = false;
        let before = sharing.options.clone();
        sharing.options.edit(edit);
        let now = &sharing.options;
        let affects_link = before.name != now.name
            || before.caption != now.caption
            || before.opens_at_step != now.opens_at_step
            || before.has_solution != now.has_solution;
        if affects_link && matches!(sharing.link, Link::Ready(_)) {
            self.make_link(runtime);
        }
    }

    /// Issues the ticket for a new link, which cancels the one being built.
    fn next_link(&mut self) -> Option<(u64, &mut Sharing)> {
        self.last_link_ticket += 1;
        let sharing = self.sharing.as_mut()?;
        sharing.ticket = self.last_link_ticket;
        Some((self.last_link_ticket, sharing))
    }

    fn with_link(&mut self, ticket: u64) -> Option<&mut Sharing> {
        self.sharing.as_mut().filter(|sharing| sharing.ticket == ticket)
    }

    /// Replays the run to compute its seal, and then builds the link.
    fn seal(&mut self, end: End, runtime: &Runtime) {
        let run = self.controller.run_for_export();
        let Some((ticket, sharing)) = self.next_link() else { return };
        sharing.run = run.clone();
        sharing.link = Link::Sealing(0.0);
        sharing.sealed_at = Some(end);
        sharing.is_sealing = true;
        let runtime = runtime.clone();
        spawn_local(async move {
            let report =
                |part| runtime.with(|driver| driver.report_sealing(ticket, part)).unwrap_or(false);
            let Some(run) = seal(run, report).await else { return };
            runtime.with(|driver| {
                let Some(sharing) = driver.with_link(ticket) else { return };
                sharing.run = run;
                sharing.is_sealing = false;
                if sharing.source.is_some() {
                    driver.make_link(&runtime);
                }
            });
        });
    }

    /// Shows the progress of sealing. Returns false if it was cancelled.
    fn report_sealing(&mut self, ticket: u64, part: f64) -> bool {
        let Some(sharing) = self.with_link(ticket) else { return false };
        if sharing.source.is_some() {
            sharing.link = Link::Sealing(part);
        }
        self.refresh_progress();
        true
    }

    /// Applies the options to the run, and compresses it into a link.
    fn make_link(&mut self, runtime: &Runtime) {
        let Some((ticket, sharing)) = self.next_link() else { return };
        let run = sharing.run_with_options();
        let options = sharing.options.clone();
        let player = self.controller.followed_lesson();
        let lesson = self
            .lesson_share()
            .zip(player)
            .map(|(lesson, player)| (lesson, player.text.clone(), player.prepared().revision()));

        // A run that is open in Compare opens there again, with the same settings.
        let compared =
            self.controller.session.run.kind.compare_options().map_or(String::new(), |compare| {
                format!("&{}", CompareOptions::new(compare.settings, None).fragment())
            });

        // Compression is asynchronous, and the ticket tells whether the link is still wanted then.
        let runtime = runtime.clone();
        spawn_local(async move {
            let address = match lesson {
                Some((lesson, text, revision)) => {
                    lesson_address(&lesson, &text, revision, &options).await
                }
                None => compression::compress(&run.to_json())
                    .await
                    .map(|code| page_with(LinkTarget::Run(&code)) + &compared),
            };
            runtime.with(|driver| {
                let Some(sharing) = driver.with_link(ticket) else { return };
                match address {
                    Ok(address) => sharing.link = Link::Ready(LinkReady::at(address, &run)),
                    Err(why) => {
                        driver.controller.show_notice(&format!("A link cannot be made: {why}"))
                    }
                }
                driver.refresh();
            });
        });
    }

    /// Copies the result in the chosen format: the link, the embed code or the image.
    pub(super) fn copy_shared(&mut self, runtime: &Runtime) {
        let Some(sharing) = &self.sharing else { return };
        let (runtime, ticket) = (runtime.clone(), sharing.ticket);
        let done = move |is_copied| {
            runtime.with(|driver| {
                let Some(sharing) = driver.with_link(ticket) else { return };
                sharing.is_copied = is_copied;
                if !is_copied {
                    driver.controller.show_notice("The browser did not let it be copied");
                }
                driver.refresh();
            });
        };
        if sharing.options.form == Form::Picture {
            return self.copy_image(done);
        }
        let Link::Ready(ready) = &sharing.link else { return };
        let text = match sharing.options.form {
            Form::Embed => ready.frame(&sharing.options),
            _ => ready.address.clone(),
        };
        if let Some(text) = text {
            browser::copy(text, done);
        }
    }

    pub(super) fn send_link(&self) {
        if let Some(Sharing { link: Link::Ready(ready), options, .. }) = &self.sharing
            && let Some(address) = &ready.address
        {
            browser::share(&options.name, address);
        }
    }

    /// Seals the run and downloads it, with the Share options if that panel is open.
    pub(super) fn export(&mut self, runtime: &Runtime) {
        if let Some(sharing) = self.sharing.as_ref().filter(|sharing| !sharing.is_sealing) {
            let run = sharing.run_with_options();
            return self.save(&run);
        }
        let run = self.controller.run_for_export();
        self.controller.screen.notice = Some("Sealing the run before it is saved…".into());
        let runtime = runtime.clone();
        spawn_local(async move {
            // Stop after a panic: the panic banner offers the run without a seal.
            let Some(run) = seal(run, |_| !crash_journal::has_panicked()).await else { return };
            runtime.with(|driver| {
                driver.controller.screen.notice = None;
                driver.save(&run);
                driver.refresh();
            });
        });
    }

    fn save(&mut self, run: &Run) {
        let name = file_name(run.name.as_deref(), run.config.rules);
        self.report_save(browser::download(&name, &run.to_json()).is_ok());
    }
}

impl Sharing {
    fn run_with_options(&self) -> Run {
        self.options.apply(&self.run, self.source.and_then(|source| source.from))
    }
}

/// Builds a lesson's link from its name in the course, or else its text, plus a step or a solution.
async fn lesson_address(
    lesson: &LessonShare,
    text: &str,
    revision: Revision,
    options: &ShareOptions,
) -> Result<String, CompressionError> {
    let mut address = match lesson.name {
        Some(name) => page_with(LinkTarget::Lesson(name)),
        None => page_with(LinkTarget::Text(&compression::compress(text).await?, revision)),
    };
    if let Some(solution) = lesson.linked_solution(options) {
        address += &format!("&solution={}", compression::compress(&solution.to_json()).await?);
    } else if let Some(step) = lesson.linked_step(options) {
        address += &format!("&step={step}");
    }
    Ok(address)
}

fn page_with(wanted: LinkTarget) -> String {
    address::write(&browser::address(), Some(wanted), Display::Page)
}

/// Replays a run to seal it, or returns `None` if cancelled. A run that this engine cannot replay
/// is returned without a seal.
async fn seal(run: Run, report: impl Fn(f64) -> bool) -> Option<Run> {
    let Ok(mut replay) = run.clone().replay_sealing() else { return Some(run) };
    let advance = || Ok((!replay.advance(STEPS_PER_CLOCK_CHECK)?).then(|| replay.progress()));
    let result = in_slices(advance, report).await;
    match result {
        Ok(()) => Some(Run { seal: replay.seal(), ..run }),
        Err(SessionError::Replay(_)) => Some(run),
        Err(_) => None,
    }
}
