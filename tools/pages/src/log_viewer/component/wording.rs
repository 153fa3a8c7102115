//! The Unread lines view: lists lines that the log reader did not recognize, and lets the user
//! define words and patterns (a [`Wording`]) that parse them.
//!
//! A pattern is stored as `KIND=template`, where `KIND` is the kind of event that a matching line
//! stands for.

use crate::log_viewer::cite;
use raftbank_log_worker::Wording;
use raftbank_logs::{KINDS, Log};
use raftbank_text::count;
use raftbank_ui::widgets::press::value_of;
use yew::prelude::*;

/// Maximum number of unknown words, and of unknown line shapes, that are listed.
const LISTED_MAX: usize = 8;

/// A pattern that the worker rejected, and the reason.
pub(crate) type Rejection = Option<(String, String)>;

pub(crate) fn has_unread_or_patterns(log: &Log, wording: &Wording) -> bool {
    !log.unknown_words.is_empty()
        || !log.unread_shapes().is_empty()
        || *wording != Wording::default()
}

/// An edit to the user's words and patterns.
pub(crate) enum Edit {
    /// Maps a word to a kind of event, or removes the mapping if `kind` is empty.
    Word { word: String, kind: String },
    /// Replaces a pattern. Without `old` it adds one, and without `new` it removes one.
    Pattern { old: Option<String>, new: Option<String> },
}

impl Edit {
    pub(crate) fn apply(self, Wording { words, patterns }: &mut Wording) {
        match self {
            Self::Word { word, kind } => {
                words.retain(|(known, _)| *known != word);
                words.extend((!kind.is_empty()).then_some((word, kind)));
            }
            Self::Pattern { old, new } => {
                let replaced = old.as_ref().or(new.as_ref());
                match patterns.iter().position(|pattern| Some(pattern) == replaced) {
                    Some(position) => drop(patterns.splice(position..=position, new)),
                    None => patterns.extend(new),
                }
            }
        }
    }
}

pub(crate) fn view(
    log: &Log,
    wording: &Wording,
    rejection: &Rejection,
    send: &Callback<Edit>,
) -> Html {
    let mean = send.reform(|(word, kind)| Edit::Word { word, kind });
    let apply =
        |old: Option<String>| send.reform(move |new| Edit::Pattern { old: old.clone(), new });

    // The user's own words and patterns come first, followed by some that are still unread.
    let known = wording.words.iter().map(|(word, kind)| choice(word, kind, String::new(), &mean));
    let unknown = log.unknown_words.iter().take(LISTED_MAX);
    let unknown = unknown.filter(|(word, _)| wording.words.iter().all(|(known, _)| known != word));
    let unknown = unknown.map(|(word, lines)| choice(word, "", count(*lines, "line"), &mean));
    let patterns = wording.patterns.iter().enumerate().map(|(position, pattern)| {
        let (kind, template) = pattern.split_once('=').unwrap_or(("", pattern));
        html! {
            <PatternForm key={format!("pattern {position} {pattern}")} name={format!("Pattern {}", position + 1)} about="Your pattern"
                kind={kind.to_owned()} template={template.to_owned()} rejection={rejection.clone()} apply={apply(Some(pattern.clone()))} />
        }
    });
    let shapes = log.unread_shapes().iter().take(LISTED_MAX).enumerate().map(|(position, shape)| html! {
        <PatternForm key={format!("shape {}", shape.line)} name={format!("Shape {}", position + 1)}
            about={format!("{} like", count(shape.count, "line"))} example={cite::line(log, shape.line)}
            kind="" template={shape.template.clone()} rejection={rejection.clone()} apply={apply(None)} />
    });
    html! {
        <div class="wording">
            <p>
                { "Define a pattern for a line: choose its kind of event, and mark its fields, as in " }
                <code>{ "node {server} won term {term}" }</code>{ ". There are also " }
                <code>{ "{peer} {index} {value} {last} {lastterm} {time}" }</code>{ ", and " }
                <code>{ "{_}" }</code>{ " for anything." }
            </p>
            <div class="own-wording">{ for known.chain(unknown) }</div>
            <div>{ for patterns.chain(shapes) }</div>
        </div>
    }
}

/// Renders a word with a drop-down of the event kinds that it may stand for.
fn choice(word: &str, chosen: &str, about: String, send: &Callback<(String, String)>) -> Html {
    let onchange = {
        let word = word.to_owned();
        send.reform(move |event: Event| (word.clone(), value_of(&event)))
    };
    html! {
        <label key={word.to_owned()}>
            <b>{ word.to_owned() }</b>
            <select aria-label={word.to_owned()} {onchange}>{ kinds(chosen) }</select>
            <span>{ about }</span>
        </label>
    }
}

fn kinds(chosen: &str) -> Html {
    html! {
        <>
            <option value="" selected={chosen.is_empty()}>{ "nothing" }</option>
            <>{ for KINDS.iter().map(|(kind, example)| html! {
                <option value={*kind} selected={chosen.eq_ignore_ascii_case(kind)}>{ example.split_once(' ').map(|parts| parts.1) }</option>
            }) }</>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    name: AttrValue,
    about: AttrValue,
    #[prop_or_default]
    example: AttrValue,
    /// The event kind. Empty for a line shape that has no pattern yet.
    kind: AttrValue,
    template: AttrValue,
    rejection: Rejection,
    /// Called with the pattern, or with `None` to remove it.
    apply: Callback<Option<String>>,
}

#[component]
fn PatternForm(props: &Props) -> Html {
    let kind = use_state(|| props.kind.to_string());
    let template = use_state(|| props.template.to_string());
    let pattern = format!("{}={}", *kind, *template);
    let error = props.rejection.as_ref().filter(|(rejected, _)| *rejected == pattern);
    let is_removal = kind.is_empty() && !props.kind.is_empty();

    // Choosing no kind for an existing pattern removes it.
    let onsubmit = {
        let kind = kind.clone();
        let template = template.clone();
        let exists = !props.kind.is_empty();
        props.apply.reform(move |event: SubmitEvent| {
            event.prevent_default();
            (!kind.is_empty() || !exists).then(|| format!("{}={}", *kind, *template))
        })
    };
    let set = |state: &UseStateHandle<String>| {
        let state = state.setter();
        move |event: &Event| state.set(value_of(event))
    };
    let (set_kind, set_template) = (set(&kind), set(&template));
    html! {
        <form class="shape" role="group" aria-label={&props.name} {onsubmit}>
            <p>{ &props.about }{ " " }<code>{ &props.example }</code></p>
            <select aria-label="Kind" onchange={move |event: Event| set_kind(&event)}>{ kinds(&kind) }</select>
            <input aria-label="Pattern" value={(*template).clone()} oninput={move |event: InputEvent| set_template(&event)}
                aria-invalid={error.is_some().to_string()} spellcheck="false" autocomplete="off" autocapitalize="off" />
            if is_removal || !kind.is_empty() {
                <button class="button">{ if is_removal { "Remove" } else { "Apply" } }</button>
            }
            if let Some((_, reason)) = error {
                <p class="refused" role="alert">{ reason }</p>
            }
        </form>
    }
}
