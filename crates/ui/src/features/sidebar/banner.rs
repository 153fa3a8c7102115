//! Notices about the page rather than the cluster: storage problems, runs that cannot be opened, a
//! new version.
//!
//! An urgent notice replaces the sidebar's narration. The others appear in its footer. The bank is
//! saved in `localStorage`.

use crate::model::command::{BankId, BanksCommand, Command, Download, RunId};
use crate::model::selection::{Panel, Selection};
use crate::model::sidebar::{ButtonStyle, Footer, FooterButton, Notice, Suggestion, Title, Tone};
use crate::model::standing::repair::REPAIR;
use crate::widgets::Icon;
use raftbank_bank::base::ServerId;
use raftbank_scenario::library::Entry;
use raftbank_sim::sim::{Action, Config};

/// A notice about the page. `why` fields hold the underlying error message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Banner {
    /// The browser blocks storage for this page.
    Blocked,
    /// Another tab owns the saved bank, and this tab shows a copy.
    Elsewhere,
    /// The storage has no room for a new bank.
    NoRoom,
    /// The saved bank was deleted while it was open.
    Emptied,
    /// Writes that the browser had not flushed are in the journal, but cannot be restored.
    NotRestored { why: String },
    /// Writes that the browser had not flushed are lost.
    Older { why: String },
    /// These keys were removed while the page was closed.
    Removed { keys: Vec<String> },
    /// The value under this key cannot be read.
    Unreadable { key: String, why: String },
    /// A client's session could not be read. `copy` is the key of a backup of the unreadable value.
    LostSession { client: String, key: String, why: String, copy: Option<String> },
    /// Servers stopped, because their bank has filled the browser's storage.
    Full,
    /// A server refuses to start, because its disk is damaged.
    Damaged { server: ServerId, can_repair: bool },
    /// A newer version of the page is available.
    NewVersion,
    /// The requested lesson could not be fetched, or does not exist (`None`).
    NoLesson { lesson: Option<&'static Entry> },
    /// A link or a file could not be opened.
    NotOpened { why: String },
    /// Another tab has taken the bank over from this one.
    Superseded,
    /// IndexedDB is blocked or has failed.
    NoJournal,
    /// A newer Raftbank wrote the saved bank.
    NewerFormat,
    /// Servers stopped, because other data of the site has filled the storage.
    FullOfOtherData,
    /// The storage refused a write in the middle of a change of bank.
    Unfinished,
    /// The storage refused another bank, or the archive refused the `open` one, so that one stays.
    NotSwitched { why: String, open: BankId, can_run_in_memory: bool },
    /// The bank's servers could not read their disks under these settings' rules.
    RulesRefused(Box<Config>),
    /// The storage refused a batch of buffered writes.
    WriteFailed { why: String },
    /// The tab keeps this run, to which no entry of its history leads.
    Kept(RunId),
}

/// Returns the first urgent banner as a notice.
pub(crate) fn urgent(banners: &[Banner]) -> Option<Notice> {
    let mut notices = banners.iter().enumerate();
    notices.find_map(|(position, banner)| banner.notice(Command::Dismiss(position)))
}

/// Returns the explanation of why a requested lesson or run was not opened. It is shown at once,
/// even during a lesson.
pub(crate) fn refused(banners: &[Banner]) -> Option<Notice> {
    let position = banners.iter().position(Banner::is_refusal)?;
    banners[position].notice(Command::Dismiss(position))
}

/// Returns the first non-urgent banner as the sidebar's footer.
pub(crate) fn footer(banners: &[Banner]) -> Option<Footer> {
    // A full storage goes first, since it would stop a repair too. A disk that can be repaired goes
    // before all other news.
    let full =
        banners.iter().filter(|banner| matches!(banner, Banner::Full | Banner::FullOfOtherData));
    let repairable =
        banners.iter().filter(|banner| matches!(banner, Banner::Damaged { can_repair: true, .. }));
    let news = full.chain(repairable).chain(banners).find_map(|banner| match banner {
        Banner::Damaged { server, can_repair } => {
            let text = format!("The disk of {server} is damaged, so it doesn’t start.");
            Some(if *can_repair {
                (text, REPAIR, Command::Act(Action::Repair { server: *server }))
            } else {
                (text, "Show it", Command::Select(Some(Selection::Server(*server))))
            })
        }
        Banner::NewVersion => Some((
            "A new version of Raftbank is ready. Your saved banks stay.".to_owned(),
            "Load it",
            Command::LoadNewVersion,
        )),
        Banner::Full => Some((
            "This bank has filled the browser’s storage. Start again, and it stays in Your banks."
                .to_owned(),
            "Your banks",
            Command::Show(Some(Panel::Banks)),
        )),
        Banner::FullOfOtherData => Some((
            "The browser’s storage is full of other data of this site. Remove some, then restart \
             the servers."
                .to_owned(),
            "Download",
            Command::Download(Download::Run),
        )),
        _ => None,
    });
    let Some((text, name, command)) = news else { return banners.iter().find_map(kept_footer) };
    Some(Footer::new(text, vec![FooterButton::new(name, ButtonStyle::Button, command)]))
}

fn kept_footer(banner: &Banner) -> Option<Footer> {
    let Banner::Kept(id) = *banner else { return None };
    let buttons = vec![
        FooterButton::new("Delete", ButtonStyle::Bare, Command::DeleteKept(id)),
        FooterButton::new("Open", ButtonStyle::Button, Command::OpenKept(id)),
    ];
    Some(Footer::new("This tab has kept your unsaved moves.", buttons))
}

impl Banner {
    /// Whether the banner concerns the browser, and so stays when another bank is opened.
    pub(crate) fn is_of_the_browser(&self) -> bool {
        matches!(self, Self::NoJournal | Self::NewVersion)
    }

    /// Whether the banner says why something that the user asked for was not opened.
    pub(crate) fn is_refusal(&self) -> bool {
        matches!(self, Self::NoLesson { .. } | Self::NotOpened { .. }) || self.ends_with_its_view()
    }

    /// Whether the banner answers a command, and means nothing once another run is shown.
    pub(crate) fn ends_with_its_view(&self) -> bool {
        matches!(self, Self::NotSwitched { .. } | Self::RulesRefused(_))
    }

    /// Turns an urgent banner into the sidebar's contents. Returns `None` for any other.
    fn notice(&self, dismiss: Command) -> Option<Notice> {
        let (title, text, because) = self.texts()?;
        let buttons = match self {
            Self::NoLesson { lesson } => {
                let (name, command) = match lesson {
                    Some(lesson) => ("Try again", Command::OpenLesson(lesson.name)),
                    None => ("See all lessons", Command::Learn),
                };
                let proceed = FooterButton::new("Continue", ButtonStyle::Button, dismiss);
                vec![proceed, FooterButton::new(name, ButtonStyle::Main, command)]
            }
            Self::Superseded => {
                vec![FooterButton::new("Continue here", ButtonStyle::Main, Command::Reload)]
            }
            Self::Elsewhere => vec![FooterButton::new("Use this copy", ButtonStyle::Main, dismiss)],
            _ => vec![FooterButton::new("Continue", ButtonStyle::Main, dismiss)],
        };
        Some(Notice {
            title: Title::new(Tone::Name, title),
            headline: text.to_owned(),
            explanation: Some(because),
            suggestions: self.suggestions(),
            footer: Footer::new("", buttons),
            is_final: *self == Self::Superseded,
        })
    }

    /// Returns the title, the sentence and the explanation, or `None` if the banner is not urgent.
    pub(crate) fn texts(&self) -> Option<(&'static str, &'static str, String)> {
        const SAVED_BANK: &str = "Your saved bank";
        Some(match self {
            Self::Full
            | Self::FullOfOtherData
            | Self::Damaged { .. }
            | Self::Kept(_)
            | Self::NewVersion => return None,
            Self::Blocked => (
                "Nothing is saved",
                "Your bank won’t be saved. This browser blocks storage for this page.",
                "Allow site data, or your bank is gone when you reload.".into(),
            ),
            Self::Elsewhere => (
                "Open twice",
                "Your bank is open in another tab. This is a copy, and it won’t be saved.",
                "You can try things out in this copy. To work on the saved bank here, close the other tab and reload.".into(),
            ),
            Self::Superseded => (
                "Open twice",
                "Your bank is now open in another tab, so this tab has stopped.",
                "Continue here to load the saved bank. The other tab then stops instead.".into(),
            ),
            Self::NoJournal => (
                SAVED_BANK,
                "A browser crash can lose the last few minutes of your bank.",
                "This browser blocks IndexedDB, or has no room in it, so it can’t keep several banks. \
                 Reloading or closing the tab loses nothing.".into(),
            ),
            Self::NewerFormat => (
                SAVED_BANK,
                "A newer Raftbank saved your bank. Nothing was changed.",
                "Reload to get the newer version. Until then you see another bank, which is not saved.".into(),
            ),
            Self::NoRoom => (
                SAVED_BANK,
                "Your bank won’t be saved. This site’s storage is full.",
                "Remove other data of this site to save it. Until then a reload starts a new bank."
                    .into(),
            ),
            Self::Unfinished => (
                SAVED_BANK,
                "Changes are not saved. The storage filled up while another bank was being opened.",
                "Remove other data of this site and reload. Your saved bank then opens.".into(),
            ),
            Self::NotSwitched { why, .. } => (
                "Your banks",
                "The other bank can’t be opened, so nothing was changed.",
                raftbank_text::sentence(why),
            ),
            Self::RulesRefused(_) => (
                "Rules",
                "That rule can’t be switched in this bank, so nothing was changed.",
                "Its servers wrote their disks under the present rules, and would refuse to start \
                 from them under the others."
                    .into(),
            ),
            Self::WriteFailed { why } => (
                SAVED_BANK,
                "Further changes won’t be saved. The browser refused a write.",
                format!("Reload to continue from the last saved moment. The cause: {why}."),
            ),
            Self::Emptied => (
                SAVED_BANK,
                "Your saved bank was deleted. This tab still has all of it.",
                "Save it again to keep further changes. Otherwise a reload starts a new bank. If you \
                 have used this one, it stays in Your banks, unless IndexedDB is blocked or full."
                    .into(),
            ),
            Self::NotRestored { why } => (
                SAVED_BANK,
                "Your newest payments are safe, but there is no room for them.",
                format!(
                    "The browser closed before it had written them to its storage: {why}. Remove \
                     other data of this site and reload. Until then you see another bank, which is \
                     not saved."
                ),
            ),
            Self::Older { why } => (
                SAVED_BANK,
                "Your newest payments are missing.",
                format!(
                    "The browser closed before it had written them, and its journal can’t be read: \
                     {why}. This is the bank as it was before."
                ),
            ),
            Self::Removed { keys } => (SAVED_BANK, "Part of your saved bank is gone.", removed(keys)),
            Self::Unreadable { key, why } => (
                SAVED_BANK,
                "Your saved bank can’t be read. Nothing was changed.",
                format!("{key}: {why}."),
            ),
            Self::LostSession { client, key, why, copy } => {
                let copy = copy
                    .as_ref()
                    .map_or(String::new(), |copy| format!(" What was there is now under {copy}."));
                let because = format!(
                    "{key}: {why}. {client} starts a new session. A payment that had no answer yet \
                     may have been made or not.{copy}"
                );
                (SAVED_BANK, "A client’s saved requests can’t be read. The bank is intact.", because)
            }
            Self::NoLesson { lesson: Some(_) } => (
                "Learn",
                "This lesson can’t be loaded. Your bank hasn’t changed.",
                "Check your connection, then try again.".into(),
            ),
            Self::NoLesson { lesson: None } => (
                "Learn",
                "There is no such lesson. Your bank hasn’t changed.",
                "Part of its link may be missing, or it has another name now.".into(),
            ),
            Self::NotOpened { why } => {
                ("A file or a link", "This can’t be opened. Your bank hasn’t changed.", why.clone())
            }
        })
    }

    /// Lists what the user can do about the banner, apart from dismissing it.
    fn suggestions(&self) -> Vec<Suggestion> {
        let file = |name: &str, about: &str, command: Command| {
            Suggestion::new(Icon::File, name, about, command)
        };
        let download = |about: &str, key: &String| {
            file("Download a copy", about, Command::Download(Download::Key(key.clone())))
        };
        match self {
            Self::Emptied => vec![file("Save it again", "as it is now", Command::RetrySaving)],
            Self::NoRoom => vec![file("Save this bank", "if there is room", Command::RetrySaving)],
            Self::NotSwitched { open, can_run_in_memory, .. } => {
                let save = Command::Banks(BanksCommand::Download(open.clone()));
                let mut all =
                    vec![file("Download your bank", "as a file that opens here again", save)];
                if *can_run_in_memory {
                    let run = Command::Banks(BanksCommand::RunInMemory);
                    let name = "Run the other bank in memory";
                    let about = "it is not saved, and yours stays as it is";
                    all.push(Suggestion::new(Icon::Run, name, about, run));
                }
                let list = Command::Show(Some(Panel::Banks));
                let about = "to download or delete one";
                all.push(Suggestion::new(Icon::Show, "See your banks", about, list));
                all
            }
            Self::RulesRefused(config) => {
                let name = "Start a new bank with that rule switched";
                let reset = Command::ResetWith(config.clone());
                vec![Suggestion::new(Icon::Restart, name, "this one stays as it is", reset)]
            }
            Self::LostSession { copy: Some(copy), .. } => vec![download("of what was there", copy)],
            Self::Unreadable { key, .. } => {
                let about = "the unreadable one stays in Your banks";
                let start =
                    Suggestion::new(Icon::Restart, "Start a new bank", about, Command::StartAnew);
                vec![download("before you do anything else", key), start]
            }
            _ => Vec::new(),
        }
    }
}

/// Names a few of the keys, and counts the others.
fn removed(keys: &[String]) -> String {
    const NAMED: usize = 3;
    let more = match keys.len().saturating_sub(NAMED) {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    let named = keys[..keys.len().min(NAMED)].join(", ");
    format!(
        "While the page was closed, something removed {named}{more}. A server that lost blocks doesn’t vote until it has them again."
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_few_keys_are_named_and_the_others_counted() {
        let keys: Vec<String> = (1..=9).map(|height| format!("S1/block/{height}")).collect();
        for (count, text) in [
            (1, "removed S1/block/1. A server"),
            (3, "block/2, S1/block/3. A server"),
            (9, "block/3 and 6 more. A server"),
        ] {
            let narrated = super::removed(&keys[..count]);
            assert!(narrated.contains(text), "{narrated}");
        }
    }
}
