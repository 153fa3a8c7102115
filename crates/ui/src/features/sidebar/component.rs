//! The Yew component that renders a [`Narration`] in the sidebar.

use super::{
    Actions, AnswerOption, AnswerState, AnswerVerdict, ButtonStyle, Check, Footer, FooterButton,
    Marking, Narration, Signed, Slot, Suggestion, Tone,
};
use crate::model::command::{Command, LessonCommand};
use crate::model::queries::rules;
use crate::platform::browser;
use crate::widgets::press::press;
use crate::widgets::{self, Icon};
use raftbank_engine::scenario::prose;
use std::rc::Rc;
use yew::prelude::*;

/// The number of letters that fit a line of the headline.
const LINE_LETTERS: usize = 25;

const SIDEBAR: &str = "aside.sidebar";

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The contents to render.
    pub voice: Rc<Narration>,
    /// Whether the answer to "Why?" is shown.
    #[prop_or_default]
    pub is_explaining: bool,
    /// The tracker and the list of attacks, which go below the text.
    #[prop_or_default]
    pub children: Html,
    pub send: Callback<Command>,
}

/// The sidebar's contents. Each part of the narration is rendered if it is present.
#[component]
pub fn NarrationView(props: &Props) -> Html {
    let (narration, send) = (&*props.voice, &props.send);
    let note =
        || html! { if !narration.note.is_empty() { <p class="barred">{ &narration.note }</p> } };

    // In a low window, what follows an answer is below the options, out of view. The next step
    // begins at the top again.
    let is_explained = narration.ask.is_some() && narration.because.is_some();
    let is_reminder = narration.marking.as_ref().is_some_and(|marking| marking.is_reminder);
    use_effect_with((is_explained, is_reminder), |&(is_explained, is_reminder)| {
        if is_explained || is_reminder {
            browser::scroll_to_end(SIDEBAR);
        }
        move || {
            if is_explained {
                browser::scroll_to_start(SIDEBAR);
            }
        }
    });
    html! {
        <>
            { title(narration, send) }
            { headline(narration, props.is_explaining, send) }
            { feedback(narration, send) }
            if let Some(button) = &narration.prompt {
                <p class="prompt">{ footer_button(button, send) }</p>
            }
            if let Some((rule, again)) = &narration.rule {
                <div class="rule">
                    <p id="rule-off">{ "This rule is still off:" }</p>
                    <button type="button" role="switch" aria-checked="false" aria-describedby="rule-off" onclick={press(send, again.clone())}>
                        <b>{ rules::label(*rule) }</b><i></i>
                    </button>
                </div>
            }
            if !narration.signed.is_empty() {
                { proof(&narration.signed) }
            }
            if let Some((question, options)) = &narration.ask {
                <p class="ask" id="question">{ question }</p>
                <ul class="answer-options" aria-labelledby="question">
                    { for options.iter().enumerate().map(|(position, option)| answer_button(position, option, send)) }
                </ul>
            }
            if let Some((verdict, why)) = &narration.because {
                <p class="because" role="status">
                    if !verdict.is_empty() {
                        <b class={classes!((AnswerVerdict::parse(verdict) != Some(AnswerVerdict::Right)).then_some("not"))}>{ *verdict }</b>{ " " }
                    }
                    { words(why) }
                </p>
            }
            if let Some(marking) = &narration.marking {
                { marking_line(marking, send) }
            }
            if let Some(offer) = &narration.offer {
                <div class="offer">
                    <p>{ offer.text }</p>
                    <>{ for offer.buttons.iter().map(|button| footer_button(button, send)) }</>
                </div>
            }
            if !narration.counters.is_empty() {
                <ul class="counters" aria-label="Score">
                    { for narration.counters.iter().map(|(number, label)| html! { <li><b>{ number }</b>{ " " }{ *label }</li> }) }
                </ul>
            }
            // A challenge's limits matter more than the end of its list of actions.
            if narration.acts_in_diagram() { { note() } }
            if !narration.deeds.is_empty() {
                <ul class={classes!("suggestions", narration.acts_in_diagram().then_some("means"))}>{ for narration.deeds.iter().map(|suggestion| suggestion_item(suggestion, send)) }</ul>
            }
            if let Some((heading, moves)) = &narration.moves {
                <p class="ask" id="moves">{ *heading }</p>
                <ol class="moves" aria-labelledby="moves">
                    { for moves.iter().map(|(when, what)| html! { <li><span>{ when }</span><span>{ what }</span></li> }) }
                </ol>
            }
            if !narration.acts_in_diagram() { { note() } }
            if !narration.tries.is_empty() {
                <p class="ask" id="tries">{ "Earlier attempts" }</p>
                <ol class="tries" aria-labelledby="tries">
                    { for narration.tries.iter().enumerate().map(|(position, text)| html! { <li><span>{ position + 1 }</span><span>{ text }</span></li> }) }
                </ol>
            }
            if let Some(Suggestion { name, command: Some(command), .. }) = &narration.way_out {
                <p class="way-out"><button type="button" key={name.clone()} class="why" onclick={press(send, command.clone())}>{ name }</button></p>
            }
            { props.children.clone() }
            { footer(&narration.foot, send) }
        </>
    }
}

/// Renders the main sentence. One about the cluster has a "Why?", with its answer below it.
fn headline(narration: &Narration, is_explaining: bool, send: &Callback<Command>) -> Html {
    let Some((reason, question)) = &narration.why else {
        return html! { <h1 class="headline">{ words(&narration.says) }</h1> };
    };
    let (first, second) =
        narration.says.split_at(narration.says.find(". ").map_or(0, |end| end + 2));
    html! {
        <>
            <h1 class="headline steady">
                <span>{ first }</span>
                // A short second sentence gets the second line to itself.
                <span class={classes!((second.chars().count() <= LINE_LETTERS).then_some("whole"))}>
                    { second }{ " " }
                    <button type="button" class="why" aria-expanded={is_explaining.to_string()} onclick={press(send, Command::Explain(!is_explaining))}>{ "Why?" }</button>
                </span>
            </h1>
            if is_explaining {
                <p class="reason" role="status">
                    { reason }{ " " }
                    <button type="button" class="why" onclick={press(send, Command::Why(Some(question.clone())))}>{ "Show the trace" }</button>
                </p>
                if !narration.extensions.is_empty() {
                    <p class="reason">
                        { narration.extensions.join(" ") }{ " " }
                        <>{ for narration.without_extensions.iter().map(|button| footer_button(button, send)) }</>
                    </p>
                }
            } else if let Some(news) = &narration.news {
                <p class="reason">{ news }</p>
            }
        </>
    }
}

/// Renders the state of an attempt at a challenge, with a button if the clock is paused.
pub(crate) fn feedback(narration: &Narration, send: &Callback<Command>) -> Html {
    html! {
        if let Some(text) = &narration.feedback {
            <p class="feedback">
                <span role={(!narration.is_feedback_announced).then_some("status")}>{ text }if narration.asks_for_play { { " The clock is paused." } }</span>
                if narration.asks_for_play {
                    <button type="button" class="button go" onclick={press(send, Command::Play(true))}>{ Icon::Play.view() }{ "Continue" }</button>
                }
            </p>
        }
    }
}

/// Renders the title line in the narration's tone, with the button that leaves or closes it.
fn title(narration: &Narration, send: &Callback<Command>) -> Html {
    let name = html! { <b>{ &narration.who }</b> };
    let (class, name) = match narration.tone {
        Tone::Plain => ("overline plain", html! { &narration.who }),
        Tone::Live => return Html::default(),
        Tone::Name => ("overline", name),
        Tone::Done => {
            ("overline", html! { <><i class="won-sign">{ Icon::Tick.view() }</i>{ name }</> })
        }
        Tone::Alarm => ("overline bad", html! { <>{ Icon::Warning.view() }{ name }</> }),
    };
    html! {
        <p {class}>
            { name }
            if let Some((name, command)) = &narration.leave {
                if matches!(command, Command::Return) {
                    <button type="button" class="out" onclick={press(send, command.clone())}>{ *name }</button>
                } else {
                    { widgets::close_button(press(send, command.clone())) }
                }
            }
        </p>
    }
}

/// Renders the signed statements that prove a lie, and marks the rows in which they differ.
fn proof(texts: &[Signed]) -> Html {
    let differs = |row: &(&'static str, String)| !texts.iter().all(|text| text.rows.contains(row));
    let card = |text: &Signed| {
        html! {
            <li class={classes!((text.check == Check::Now).then_some("on"))}>
                <p>{ &text.to }</p>
                <b>{ &text.says }</b>
                <dl>{ for text.rows.iter().map(|row| html! {
                    <><dt>{ row.0 }</dt><dd class={classes!(differs(row).then_some("bad"))}>{ &row.1 }</dd></>
                }) }</dl>
                if text.check == Check::Waits {
                    <p class="signer waits">{ "not checked yet" }</p>
                } else if text.check == Check::Failed {
                    <p class="signer waits">{ format!("not signed by {}", text.signer) }</p>
                } else {
                    <p class="signer">{ Icon::Tick.view() }{ format!("signed by {}", text.signer) }</p>
                }
            </li>
        }
    };
    html! { <ul class="proof" aria-label="The proof">{ for texts.iter().map(card) }</ul> }
}

fn marking_line(marking: &Marking, send: &Callback<Command>) -> Html {
    let button = |button: &Option<FooterButton>| {
        button.iter().map(|button| footer_button(button, send)).collect::<Html>()
    };
    html! {
        <p class="marking">
            <span aria-live="polite" class={classes!(marking.is_reminder.then_some("is-warning"))}>{ &marking.standing }</span>
            { " " }{ button(&marking.skip) }
            if let Some(warning) = marking.warning {
                { " " }<span class="is-warning">{ warning }</span>{ " " }{ button(&marking.remedy) }
            }
        </p>
    }
}

fn answer_button(position: usize, option: &AnswerOption, send: &Callback<Command>) -> Html {
    let state = match option.state {
        AnswerState::Open => None,
        AnswerState::Right => Some("right"),
        AnswerState::Past => Some("past"),
    };
    let chosen = option.is_chosen.then_some("chosen");
    html! {
        <li key={option.words.clone()}>
            <button type="button" class={classes!("answer-option", state, chosen)} aria-pressed={option.is_chosen.to_string()}
                aria-disabled={(option.state != AnswerState::Open).to_string()} onclick={press(send, Command::Story(LessonCommand::Answer(position)))}>
                <i>{ if option.state == AnswerState::Right { Icon::Tick.view() } else { Html::default() } }</i>{ &option.words }
            </button>
        </li>
    }
}

/// Renders the three actions. The buttons have no Yew keys, so that the focus stays when one is
/// replaced.
pub(crate) fn actions(actions: &Actions, send: &Callback<Command>) -> Html {
    let button = |slot: &Slot| {
        let (verb, object) = slot.name.split_once(' ').unwrap_or((&slot.name, ""));
        let onclick = slot.command.clone().map(|command| press(send, command));
        let title = format!("{} ({})", slot.about, slot.key.unwrap_or_default());
        html! {
            <button type="button" class="button" aria-label={slot.name.clone()} aria-disabled={onclick.is_none().then_some("true")} {title} {onclick}>
                { slot.icon.view() }
                <span>{ verb.to_owned() }{ " " }<br />{ object.to_owned() }</span>
            </button>
        }
    };
    html! { <div class="three" role="group" aria-label="Actions">{ for actions.slots.iter().map(button) }</div> }
}

fn suggestion_item(suggestion: &Suggestion, send: &Callback<Command>) -> Html {
    let Suggestion { icon, name, about, key, command } = suggestion;
    if let Some(command) = command {
        return widgets::suggestion_button(*icon, name, about, *key, press(send, command.clone()));
    }
    html! {
        <li class="suggestion">
            { icon.view() }
            <b>{ name }</b>
            if let Some(key) = key {
                <kbd aria-hidden="true">{ *key }</kbd>
            }
            <span>{ about }</span>
        </li>
    }
}

/// Renders a sentence, with newly introduced terms in italics.
fn words(text: &str) -> Html {
    let part = |(part, is_term): (&str, bool)| {
        html! { if is_term { <em>{ part.to_owned() }</em> } else { { part.to_owned() } } }
    };
    prose::parts(text).map(part).collect()
}

pub(crate) fn footer(footer: &Footer, send: &Callback<Command>) -> Html {
    if footer.says.is_empty() && footer.ways.is_empty() {
        return Html::default();
    }
    html! {
        <div class="footer">
            if let Some((done, of)) = footer.steps {
                { steps(done, of) }
            } else if !footer.says.is_empty() {
                <span>{ &footer.says }</span>
            }
            <>{ for footer.ways.iter().map(|button| footer_button(button, send)) }</>
        </div>
    }
}

fn steps(done: usize, of: usize) -> Html {
    let dot = |position: usize| match position {
        _ if position < done => html! { <i class="done"></i> },
        _ if position == done => html! { <i class="here"></i> },
        _ => html! { <i></i> },
    };
    let label = format!("Step {} of {of}", (done + 1).min(of));
    html! { <span class="steps" role="img" aria-label={label}>{ for (0..of).map(dot) }</span> }
}

fn footer_button(button: &FooterButton, send: &Callback<Command>) -> Html {
    let class = match button.look {
        ButtonStyle::Main => "button go",
        ButtonStyle::Button => "button",
        ButtonStyle::Bare => "button bare",
        ButtonStyle::Link => "why",
    };
    html! {
        <button type="button" key={button.name.clone()} {class} onclick={press(send, button.command.clone())}>
            { &button.name }
        </button>
    }
}
