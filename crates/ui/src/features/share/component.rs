//! Renders the Share panel in the sidebar, and the preview that covers the cluster diagram.

use super::{Form, Link, LinkReady, Preview, Share, ShareEdit, Theme, bytes};
use crate::features::narrator::Narration;
use crate::features::narrator::component::NarrationView;
use crate::features::timeline::Track;
use crate::features::timeline::component::TrackView;
use crate::model::command::{Command, Download, Travel};
use crate::platform::address::EmbedParts;
use crate::platform::browser;
use crate::text::decimal::whole;
use crate::widgets::press::{on, press, value_of};
use crate::widgets::{Icon, choices, close_button};
use raftbank_sim::sim::run::{MAX_CAPTION, MAX_NAME};
use std::rc::Rc;
use yew::prelude::*;

const FORMS: [(Form, &str); 4] = [
    (Form::Link, "Link"),
    (Form::Embed, "Embed"),
    (Form::File, "File"),
    (Form::Picture, "Picture"),
];
const PHONE_FORMS: [(Form, &str); 3] = [FORMS[0], FORMS[2], FORMS[3]];
/// The parts that an embedded frame can show beside the diagram.
const BESIDE: [(EmbedParts, &str); 3] = [
    (EmbedParts::Nothing, "Nothing"),
    (EmbedParts::Timeline, "Timeline"),
    (EmbedParts::Sidebar, "Sidebar too"),
];
const SHAPES: [(usize, &str); 3] = [(0, "Slide"), (1, "Page"), (2, "Post")];
const FRAME_THEMES: [(Theme, &str); 3] =
    [(None, "Reader’s"), (Some("light"), "Light"), (Some("dark"), "Dark")];
const PICTURE_THEMES: [(Theme, &str); 3] =
    [(Some("light"), "Light"), (Some("dark"), "Dark"), (Some("print"), "Print")];

const SOLUTION: [(bool, &str); 2] = [(true, "The solution"), (false, "Only the task")];
const STEP: [(bool, &str); 2] = [(false, "At the start"), (true, "At this step")];
const ANSWERS: [(bool, &str); 2] = [(false, "Without"), (true, "With")];

const WIDTHS: (u32, u32) = (320, 1600);
const HEIGHTS: (u32, u32) = (240, 1200);

/// A constructor of the edit that sets one option.
type Set<T> = fn(T) -> ShareEdit;

/// Renders the Share panel: the choice of a format, and that format's options.
pub(crate) fn panel(share: &Share, send: &Callback<Command>) -> Html {
    let options = &share.options;
    let of_lesson = share.lesson.as_ref().map(|lesson| lesson.description(options));
    let message = match options.form {
        Form::Link if share.lesson.is_some() => &of_lesson.unwrap_or_default(),
        Form::Embed if share.lesson.is_some() => "Your readers can take this lesson on your page.",
        Form::Paper if options.has_answers => "Print every step, with the answers and the reasons.",
        Form::Paper => "Print the questions as a worksheet, without the answers.",
        Form::Link => "Whoever opens this link sees your run, event by event.",
        Form::Embed => "Your readers can play this run, and crash its servers.",
        Form::File => "The file holds your run. Drop it on Raftbank to open it.",
        Form::Picture => &format!(
            "This is the bank at {}. Use the timeline to pick another moment.",
            share.moment
        ),
    };

    // A phone, which has no preview, does not offer embedding. Only a lesson can be printed.
    let forms = if share.preview.is_some() { &FORMS[..] } else { &PHONE_FORMS };
    let paper =
        share.lesson.as_ref().filter(|lesson| !lesson.is_challenge).map(|_| (Form::Paper, "Print"));
    let forms: Vec<_> = forms.iter().copied().chain(paper).collect();
    html! {
        <div class="shares">
            <p class="overline"><b>{ "Share" }</b>{ close_button(press(send, Command::Show(None))) }</p>
            <h1 class="headline">{ message.to_owned() }</h1>
            <div class="set">{ radio_row("As", &forms, options.form, ShareEdit::Form, send) }</div>
            { match options.form {
                Form::Link if share.lesson.is_some() => html! { <>{ lesson(share, send) }{ link(share, send) }</> },
                Form::Paper => print_form(share, send),
                Form::Link | Form::File => run(share, send),
                Form::Embed => html! { <>{ lesson(share, send) }{ frame(share, send) }</> },
                Form::Picture => picture(share, send),
            } }
        </div>
    }
}

/// Renders a titled row of mutually exclusive options.
fn choice<T: Copy + PartialEq + 'static>(
    name: &'static str,
    all: &[(T, &'static str)],
    chosen: T,
    set: Set<T>,
    send: &Callback<Command>,
) -> Html {
    titled(name, radio_row(name, all, chosen, set, send))
}

fn radio_row<T: Copy + PartialEq + 'static>(
    name: &'static str,
    all: &[(T, &'static str)],
    chosen: T,
    set: Set<T>,
    send: &Callback<Command>,
) -> Html {
    let values: Vec<T> = all.iter().map(|(value, _)| *value).collect();
    let index = values.iter().position(|value| *value == chosen).unwrap_or_default();
    let choose = send.reform(move |index: usize| Command::EditShare(set(values[index])));
    let all: Vec<_> = all.iter().enumerate().map(|(index, (_, label))| (index, *label)).collect();
    choices(name, &all, index, &choose)
}

fn titled(name: &'static str, inside: Html) -> Html {
    html! { <div class="set"><h3>{ name }</h3>{ inside }</div> }
}

/// Returns a callback that sends a field's text on every keystroke.
fn typed(set: Set<String>, send: &Callback<Command>) -> Callback<InputEvent> {
    send.reform(move |event: InputEvent| Command::EditShare(set(value_of(&event))))
}

/// Renders the form for a run: name, caption, opening moment, and the link or the file.
fn run(share: &Share, send: &Callback<Command>) -> Html {
    let options = &share.options;
    let times: Vec<_> = share.openings.iter().map(|(_, at)| *at).collect();
    let last = times.len() - 1;
    // A shared run opens where the timeline is, so choosing a moment travels there. The last choice
    // is Now.
    let go = send.reform(move |index: usize| {
        Command::Travel(if index == last { Travel::Now } else { Travel::To(times[index]) })
    });
    let openings: Vec<_> =
        share.openings.iter().enumerate().map(|(index, (label, _))| (index, *label)).collect();
    html! {
        <>
            <label class="set">
                <h3>{ "Name" }</h3>
                <input class="field wide" autocomplete="off" maxlength={MAX_NAME.to_string()} value={options.name.clone()}
                    oninput={typed(ShareEdit::Name, send)} />
            </label>
            <label class="set caption">
                <h3>{ "What to watch for" }</h3>
                <textarea class="field wide" rows="3" maxlength={MAX_CAPTION.to_string()} value={options.caption.clone()}
                    oninput={typed(ShareEdit::Caption, send)} />
            </label>
            { titled("Opens", choices("Opens", &openings, share.opening.unwrap_or(usize::MAX), &go)) }
            if share.opening.is_none() {
                <p class="same">{ format!("It opens at {}, the timeline’s current position.", share.moment) }</p>
            }
            { if options.form == Form::File { file(share, send) } else { link(share, send) } }
        </>
    }
}

/// Renders a lesson's options: the step to open at, or whether to include a challenge's solution.
fn lesson(share: &Share, send: &Callback<Command>) -> Html {
    let (Some(lesson), options) = (&share.lesson, &share.options) else { return Html::default() };
    html! {
        <>
            if lesson.solution.is_some() {
                { choice("Includes", &SOLUTION, options.has_solution, ShareEdit::HasSolution, send) }
            } else if lesson.step.is_some() {
                { choice("Opens", &STEP, options.opens_at_step, ShareEdit::OpensAtStep, send) }
            }
            if let Some(fingerprint) = &lesson.fingerprint {
                <p class="barred">{ format!("This text has the fingerprint {fingerprint}. Links with your students’ work show the same.") }</p>
            }
        </>
    }
}

fn print_form(share: &Share, send: &Callback<Command>) -> Html {
    let print = send.reform(|_: MouseEvent| {
        browser::print_soon();
        Command::Print(true)
    });
    html! {
        <>
            if share.lesson.as_ref().is_some_and(|lesson| lesson.withholds_key) {
                <p class="same">{ "The right answers can be printed once none of your questions is open. A skipped question gets no mark." }</p>
            } else {
                { choice("Answers", &ANSWERS, share.options.has_answers, ShareEdit::HasAnswers, send) }
            }
            <div class="actions"><button class="button go" onclick={print}>{ "Print" }</button></div>
        </>
    }
}

/// Renders `view` once the link is ready, and a progress message until then.
fn when_ready(share: &Share, view: impl FnOnce(&LinkReady) -> Html) -> Html {
    let (message, progress) = match &share.link {
        Link::Ready(ready) => return view(ready),
        Link::Waiting => ("Pause to create the link.", String::new()),
        // The run is being replayed to compute its seal, the checksum that a link carries.
        Link::Sealing(part) => {
            ("Checking that the run can be repeated", format!(": {}\u{a0}%", whole(part * 100.0)))
        }
    };
    // The percentage stays outside the live region, which would announce each of its values.
    html! { <p class="same"><span role="status">{ message }</span>{ progress }</p> }
}

fn link(share: &Share, send: &Callback<Command>) -> Html {
    when_ready(share, |ready| {
        let Some(address) = &ready.address else {
            return html! { <p class="notice" role="status">{ ready.length_note() }</p> };
        };
        html! {
            <>
                <div class="copy">
                    <input id="share-link" class="field wide" readonly=true aria-label="Link" value={address.clone()} />
                    if share.preview.is_none() {
                        <button class="button go" onclick={press(send, Command::SendLink)}>{ "Send" }</button>
                    }
                    { copy(share, if share.preview.is_some() { "Copy" } else { "Copy the link" }, share.preview.is_some(), send) }
                </div>
                <p class="same" role="status">{ ready.length_note() }</p>
                <p class="footer"><span>{ if share.lesson.is_some() { "The link is all they need. No server keeps anything." } else { "The run travels in the link. No server keeps it." } }</span></p>
            </>
        }
    })
}

fn copy(share: &Share, name: &'static str, is_main: bool, send: &Callback<Command>) -> Html {
    html! {
        <button class={classes!("button", is_main.then_some("go"))} onclick={press(send, Command::CopyShared)}>
            { if share.is_copied { "Copied" } else { name } }
        </button>
    }
}

fn file(share: &Share, send: &Callback<Command>) -> Html {
    when_ready(share, |ready| {
        html! {
            <>
                <div class="actions"><button class="button go" onclick={press(send, Command::Download(Download::Run))}>{ "Save the file" }</button></div>
                <p class="same">{ format!("{}. Nothing else is needed to repeat the run.", bytes(ready.file_bytes)) }</p>
            </>
        }
    })
}

#[derive(Properties, PartialEq)]
struct SizeProps {
    name: &'static str,
    value: u32,
    /// Minimum and maximum value.
    range: (u32, u32),
    on_change: Callback<u32>,
}

/// A field for the frame's width or height. It keeps unfinished text while the page is redrawn.
#[component]
fn SizeField(props: &SizeProps) -> Html {
    let SizeProps { name, value, range: (least, most), .. } = *props;
    let draft = use_state(|| None::<String>);
    let oninput = on(draft.setter(), |draft, event: InputEvent| draft.set(Some(value_of(&event))));
    let onchange =
        on((draft.setter(), props.on_change.clone()), move |(draft, on_change), event: Event| {
            draft.set(None);
            on_change.emit(value_of(&event).trim().parse().unwrap_or(value).clamp(least, most));
        });
    let text = (*draft).clone().unwrap_or_else(|| value.to_string());
    html! { <input class="field" inputmode="numeric" autocomplete="off" aria-label={name} value={text} {oninput} {onchange} /> }
}

/// Renders the options of an embedded frame, and its code.
fn frame(share: &Share, send: &Callback<Command>) -> Html {
    let options = &share.options;
    let size = |name: &'static str, value: u32, set: Set<u32>, range: (u32, u32)| {
        let on_change = send.reform(move |size| Command::EditShare(set(size)));
        html! { <SizeField {name} {value} {range} {on_change} /> }
    };
    let fit = press(send, Command::EditShare(ShareEdit::FillsPage(!options.fills_page)));
    html! {
        <>
            { choice("With the diagram", &BESIDE, options.beside, ShareEdit::Beside, send) }
            <div class="set">
                <h3>{ "Size" }</h3>
                <div>
                    if !options.fills_page {
                        { size("Width", options.width, ShareEdit::Width, WIDTHS) }
                        { "by" }
                    }
                    { size("Height", options.height, ShareEdit::Height, HEIGHTS) }
                    <button class="why" onclick={fit}>{ if options.fills_page { "Set a width" } else { "Fit my page" } }</button>
                </div>
            </div>
            { choice("Colours", &FRAME_THEMES, options.frame_theme, ShareEdit::FrameTheme, send) }
            { when_ready(share, |ready| match ready.frame(options) {
                Some(code) => html! {
                    <>
                        <pre class="code" tabindex="0" aria-label="Code">{ code }</pre>
                        <div class="actions">{ copy(share, "Copy the code", true, send) }</div>
                        <p class="footer"><span>{ "The run travels in the code. No server keeps it." }</span></p>
                    </>
                },
                None => html! { <p class="notice" role="status">{ ready.length_note() }</p> },
            }) }
        </>
    }
}

/// Renders the options of an exported image, and the buttons that copy or save it.
fn picture(share: &Share, send: &Callback<Command>) -> Html {
    let options = &share.options;
    let switch = |name: &'static str, is_on: bool, set: Set<bool>| {
        let onclick = press(send, Command::EditShare(set(!is_on)));
        html! {
            <li>
                <button role="switch" aria-checked={is_on.to_string()} {onclick}>
                    <span>{ name }</span><i></i>
                </button>
            </li>
        }
    };
    let save = |name: &'static str, what: Download| {
        html! { <button class="button" onclick={press(send, Command::Download(what))}>{ name }</button> }
    };
    html! {
        <>
            { choice("For", &SHAPES, options.shape, ShareEdit::Shape, send) }
            { choice("Colours", &PICTURE_THEMES, options.picture_theme, ShareEdit::PictureTheme, send) }
            <ul class="switches all also">
                { switch("Clients and their money", options.has_clients, ShareEdit::HasClients) }
                { switch("Legend", options.has_key, ShareEdit::HasKey) }
                { switch("The headline, as a caption", options.has_caption, ShareEdit::HasCaption) }
            </ul>
            <div class="actions">
                { copy(share, "Copy", true, send) }
                { save("Save as PNG", Download::Png) }
                { save("Save as SVG", Download::Svg) }
            </div>
        </>
    }
}

/// Renders a non-interactive preview of what recipients will see.
pub(crate) fn preview(share: &Share, track: &Track, send: &Callback<Command>) -> Html {
    let Some(preview) = &share.preview else { return Html::default() };
    let lines = html! { <p class="placeholder-text"><i></i><i></i><i></i></p> };
    let page = page(preview, share, track, send);
    let page = match share.options.form {
        Form::Embed => html! { <div class="article">{ lines.clone() }{ page }{ lines }</div> },
        _ => page,
    };
    html! { <div class="showing"><h2>{ &preview.title }</h2>{ page }</div> }
}

fn page(preview: &Preview, share: &Share, track: &Track, send: &Callback<Command>) -> Html {
    let sidebar_width = preview.sidebar.as_ref().map_or(0, |sidebar| sidebar.width);
    let size = format!(
        "width:{}px;height:{}px;grid-template-columns:minmax(0,1fr) {sidebar_width}px",
        preview.width, preview.height
    );
    let form = if share.options.form == Form::Picture { "sheet" } else { "page" };
    let cover =
        preview.sidebar.as_ref().map(|sidebar| Rc::new(Narration::Notice(sidebar.cover.clone())));
    let class = classes!("preview", form, share.options.theme());
    html! {
        <div {class} role="img" aria-label="Preview" inert=true ~style={size}>
            <div class="figure">{ Html::from_html_unchecked(preview.picture.to_string().into()) }</div>
            if let Some(narration) = cover {
                <div class="preview-sidebar" data-mode="preview"><NarrationView {narration} {send} /></div>
            }
            if preview.has_clock {
                <div class="preview-timeline"><span class="play">{ Icon::Play.view() }</span><TrackView track={track.clone()} send={send.reform(Command::from)} /></div>
            }
        </div>
    }
}
