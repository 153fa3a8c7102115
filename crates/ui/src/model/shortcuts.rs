//! Global keyboard shortcuts. They work everywhere except in text fields and dialogs.
//!
//! One table drives both the key handler and the list that `?` shows, so the two cannot differ. No
//! shortcut needs a modifier, and all can be switched off, for users of speech input or with a
//! tremor (WCAG 2.1.4).

use raftbank_bank::base::ServerId;

/// An operation that has a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shortcut {
    PlayOrPause,
    Step(Stride),
    StepBack(Stride),
    PreviousMark,
    NextMark,
    Now,
    Slower,
    Faster,
    Pay,
    /// Crashes or restarts the selected server, or else the leader.
    Power,
    Cut,
    Heal,
    /// Isolates the selected server, or reconnects it.
    Isolate,
    /// Selects the server with the key's number.
    Select,
    Why,
    Workspace,
    Events,
    Find,
    /// Shows the list of shortcuts.
    Keys,
    NextSlide,
    PreviousSlide,
    /// Closes the topmost thing that is open: a form, a panel, the selection or the projector.
    Back,
}

/// The length of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stride {
    /// To a decision. A lesson and Compare show none, and go by events.
    Decision,
    Event,
}

impl Shortcut {
    /// Whether it is one that presents. The others would take a question off the projector, and a remote
    /// has keys such as `b` and `.` for blanking the screen.
    pub(crate) fn keeps_slide(self) -> bool {
        use Shortcut::{Back, Faster, NextSlide, PlayOrPause, PreviousSlide, Slower};
        matches!(self, PlayOrPause | Slower | Faster | NextSlide | PreviousSlide | Back)
    }

    /// Whether the shortcut repeats while its key is held. Toggles and actions on the bank do not.
    fn may_repeat(self) -> bool {
        matches!(self, Self::Step(_) | Self::StepBack(_) | Self::PreviousMark | Self::NextMark)
    }
}

/// A row of the shortcut table.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KeyBinding {
    /// Values of `KeyboardEvent.key`. `1` stands for the digits 1 to 9.
    pub keys: &'static [&'static str],
    pub shortcut: Shortcut,
    pub about: &'static str,
}

/// A titled section of the shortcut table.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Group {
    pub name: &'static str,
    pub rows: &'static [KeyBinding],
    /// Whether the group works only in projector mode.
    pub on_projector: bool,
}

const fn row(keys: &'static [&'static str], shortcut: Shortcut, about: &'static str) -> KeyBinding {
    KeyBinding { keys, shortcut, about }
}

pub(crate) const GROUPS: [Group; 4] = [
    Group {
        name: "Time",
        on_projector: false,
        rows: &[
            row(&[" ", "k"], Shortcut::PlayOrPause, "Play, or pause"),
            row(&["."], Shortcut::Step(Stride::Decision), "Step to the next decision"),
            row(&[","], Shortcut::StepBack(Stride::Decision), "Step back to the previous one"),
            row(&["]"], Shortcut::Step(Stride::Event), "One event forward"),
            row(&["["], Shortcut::StepBack(Stride::Event), "One event back"),
            row(&["n"], Shortcut::NextMark, "Next event on the timeline"),
            row(&["b"], Shortcut::PreviousMark, "Previous event on the timeline"),
            row(&["0"], Shortcut::Now, "Back to now"),
            row(&["+", "="], Shortcut::Faster, "Faster"),
            row(&["-"], Shortcut::Slower, "Slower"),
        ],
    },
    Group {
        name: "The bank",
        on_projector: false,
        rows: &[
            row(&["p"], Shortcut::Pay, "Pay"),
            row(
                &["c"],
                Shortcut::Power,
                "Crash the leader, or crash or bring back the selected server",
            ),
            row(&["x"], Shortcut::Cut, "Partition the network"),
            row(&["h"], Shortcut::Heal, "Heal the network"),
            row(&["i"], Shortcut::Isolate, "Cut the selected server off, or let it rejoin"),
            row(&["1"], Shortcut::Select, "Select a server"),
        ],
    },
    Group {
        name: "The page",
        on_projector: false,
        rows: &[
            row(&["y"], Shortcut::Why, "Why is it so?"),
            row(&["w"], Shortcut::Workspace, "Open or close the workspace"),
            row(&["l"], Shortcut::Events, "List the events"),
            row(&["/"], Shortcut::Find, "Search commands (also Ctrl+K)"),
            row(&["?"], Shortcut::Keys, "This list"),
            row(&["Escape"], Shortcut::Back, "Back"),
        ],
    },
    Group {
        name: "On a projector",
        on_projector: true,
        rows: &[
            row(
                &["ArrowRight", "PageDown"],
                Shortcut::NextSlide,
                "Next slide, or play to the next event",
            ),
            row(&["ArrowLeft", "PageUp"], Shortcut::PreviousSlide, "Back, or back to the slide"),
        ],
    },
];

/// The keys that the focused server or block handles itself, for the list of shortcuts.
pub(crate) const FOCUS_KEYS: [(&[&str], &str); 4] = [
    (&["ArrowLeft", "ArrowRight"], "Go to another server"),
    (&["Shift+↑"], "Move the server apart from the others"),
    (&["Shift+←", "Shift+→"], "Move it to another side of the partition"),
    (&["Enter"], "Tamper with a block of the blockchain strip"),
];

/// The kind of element that has the focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    /// No element that handles keys.
    Nothing,
    /// A button or similar control, which handles the space bar itself.
    Control,
    /// A text field or a dialog, which handles all keys itself.
    Field,
}

/// A key press with its modifiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Press<'a> {
    /// The value of `KeyboardEvent.key`.
    pub key: &'a str,
    pub ctrl: bool,
    pub alt: bool,
    /// The Windows or Command key.
    pub meta: bool,
    /// Whether this is an auto-repeat.
    pub held: bool,
}

impl Press<'_> {
    /// Returns the position of the option that has this key's number, from 0 for 1. Options have no
    /// letters, because a remote sends `b` to blank the screen.
    pub(crate) fn option(self) -> Option<usize> {
        let is_plain = !(self.ctrl || self.alt || self.meta || self.held);
        self.key.parse::<usize>().ok().filter(|_| is_plain)?.checked_sub(1)
    }
}

/// Returns the shortcut for a key press, with the server if the key is a server's number.
pub(crate) fn find(
    press: Press,
    focus: Focus,
    on_projector: bool,
) -> Option<(Shortcut, Option<ServerId>)> {
    let Press { key, ctrl, alt, meta, held } = press;
    // The only shortcut that also works in a text field.
    if (ctrl || meta) && !alt && key.eq_ignore_ascii_case("k") {
        return Some((Shortcut::Find, None));
    }
    // Some keyboards have the brackets on AltGr, which is Ctrl with Alt.
    let with_alt_gr = ctrl && alt && !key.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let modified = meta || ((ctrl || alt) && !with_alt_gr);
    if modified || focus == Focus::Field || (focus == Focus::Control && key == " ") {
        return None;
    }

    // The digits 1 to 9 share one row of the table.
    let server = key.parse().ok().filter(|_| key.len() == 1).and_then(ServerId::new);
    let key = if server.is_some() { "1" } else { key };
    let groups = GROUPS.iter().filter(|group| on_projector || !group.on_projector);
    let mut rows = groups.flat_map(|group| group.rows);
    let shortcut = rows.find(|row| row.keys.contains(&key))?.shortcut;
    (!held || shortcut.may_repeat()).then_some((shortcut, server))
}

/// Returns the label on a key's cap.
pub(crate) fn label(key: &str) -> &str {
    match key {
        " " => "Space",
        "1" => "1 … 9",
        "ArrowRight" => "→",
        "ArrowLeft" => "←",
        "PageDown" => "PgDn",
        "PageUp" => "PgUp",
        "Escape" => "Esc",
        "-" => "−",
        key => key,
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn plain(key: &str) -> Press<'_> {
        Press { key, ctrl: false, alt: false, meta: false, held: false }
    }

    #[test]
    fn every_key_is_bound_once_and_triggers_its_shortcut() {
        let mut seen = BTreeSet::new();
        for (group, row) in
            GROUPS.iter().flat_map(|group| group.rows.iter().map(move |row| (group, row)))
        {
            for key in row.keys {
                assert!(seen.insert(*key), "'{key}' is there twice");
                let found = find(plain(key), Focus::Nothing, group.on_projector);
                assert_eq!(found.map(|(shortcut, _)| shortcut), Some(row.shortcut), "{key}");
            }
        }
    }

    #[test]
    fn focus_and_modifiers_decide_whether_a_key_is_a_shortcut() {
        let ctrl = |key| Press { ctrl: true, ..plain(key) };
        let alt_gr = |key| Press { alt: true, ..ctrl(key) };
        let held = |key| Press { held: true, ..plain(key) };
        use Focus::{Control, Field, Nothing};
        for (press, focus, expected) in [
            (plain("0"), Nothing, Some(Shortcut::Now)),
            (plain("12"), Nothing, None),
            (plain("c"), Field, None),
            (plain(" "), Control, None),
            (plain("k"), Control, Some(Shortcut::PlayOrPause)),
            (ctrl("c"), Nothing, None),
            (Press { alt: true, ..plain("1") }, Nothing, None),
            (Press { meta: true, ..plain("[") }, Nothing, None),
            (ctrl("k"), Field, Some(Shortcut::Find)),
            // Where a German keyboard has the brackets.
            (alt_gr("["), Nothing, Some(Shortcut::StepBack(Stride::Event))),
            (alt_gr("c"), Nothing, None),
            // A toggle does not repeat.
            (held("]"), Nothing, Some(Shortcut::Step(Stride::Event))),
            (held("c"), Nothing, None),
            // A presentation remote's keys work only on the projector.
            (plain("PageDown"), Nothing, None),
        ] {
            let found = find(press, focus, false).map(|(shortcut, _)| shortcut);
            assert_eq!(found, expected, "{press:?}, {focus:?}");
        }
        assert_eq!(find(plain("7"), Nothing, false), Some((Shortcut::Select, ServerId::new(7))));
    }
}
