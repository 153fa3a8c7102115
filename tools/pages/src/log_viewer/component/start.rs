//! The log viewer's start screen: a paste field, a guide to the log format, and the progress bar.

use super::{LogViewer, Message, Reading, file};
use crate::log_viewer::{EXAMPLE, PRINT_SNIPPETS, SAMPLE_LINES};
use raftbank_text::count;
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::browser;
use raftbank_ui::text::decimal::whole;
use raftbank_ui::widgets::press::{on, press};
use raftbank_ui::widgets::{Icon, choices, close_button, suggestion_button};
use web_sys::HtmlTextAreaElement;
use yew::html::Scope;
use yew::prelude::*;

pub(crate) fn paste_area(link: &Scope<LogViewer>) -> Html {
    let onpaste = link.batch_callback(|event: Event| {
        // Intercept the paste, because a log may be too long for a text field.
        let text = browser::pasted_text(&event)?;
        event.prevent_default();
        let copied = browser::files(browser::pasted(&event)?.files());
        copied.or_else(|| file::of_text(&text, "pasted log")).map(Message::Open)
    });
    let onchange = link.batch_callback(|event: Event| {
        let text = event.target_dyn_into::<HtmlTextAreaElement>()?.value();
        file::of_text(&text, "typed log").filter(|_| !text.trim().is_empty()).map(Message::Open)
    });
    html! {
        <section id="cluster" class="log-input" aria-label="Log">
            <textarea id="own-log" aria-label="Your log" aria-describedby="own-lines" autocomplete="off" spellcheck="false" placeholder=" " {onpaste} {onchange} />
            <div id="own-lines">
                <h2>{ "Paste a log, or drop files here" }</h2>
                <p>{ "Logs from etcd, Consul, Vault, Nomad, TiKV and Kafka work unchanged, gzipped or not. Your own implementation can print one event per line: time, event, server." }</p>
                <dl>{ for SAMPLE_LINES.iter().map(|(line, means)| html! { <div key={*line}><dt>{ *line }</dt><dd>{ *means }</dd></div> }) }</dl>
                <p>{ "Other lines are skipped. If your log has another format, you can define patterns for it after pasting." }</p>
            </div>
        </section>
    }
}

pub(crate) fn welcome(page: &LogViewer, context: &Context<LogViewer>) -> Html {
    let link = context.link();
    let example =
        link.batch_callback(|_| file::of_text(EXAMPLE, "example.log").map(Message::OpenExample));
    let choose = link.callback(|_| Message::Pick { adds: false });
    let snippet = page.snippet.is_none().then(Snippet::default);
    let print = link.callback(move |_| Message::Snippet(snippet));
    html! {
        <>
            <p class="overline"><b>{ "Log viewer" }</b>{ close_button(press(&context.props().send, ToolRequest::Close)) }</p>
            <h1 class="headline">{ "Open logs from a Raft cluster to see its leaders, its outages and any violated invariant." }</h1>
            <ul class="suggestions">
                { suggestion_button(Icon::Run, "Try the example", "a Raft that forgets its votes", None, example) }
                { suggestion_button(Icon::File, "Open files", "or drop them on the page", None, choose) }
                { suggestion_button(Icon::Code, "Print these lines", "from Go, Rust, Java or Python", None, print) }
            </ul>
            if let Some(shown) = page.snippet {
                { snippet_view(shown, link) }
            }
            <p class="footer"><span>{ "Nothing is uploaded or stored." }</span></p>
        </>
    }
}

/// The displayed one of [`PRINT_SNIPPETS`].
#[derive(Clone, Copy, Default)]
pub(crate) struct Snippet {
    position: usize,
    is_copied: bool,
}

fn snippet_view(Snippet { position, is_copied }: Snippet, link: &Scope<LogViewer>) -> Html {
    let languages: Vec<(usize, &str)> =
        PRINT_SNIPPETS.iter().enumerate().map(|(position, (name, _))| (position, *name)).collect();
    let (_, code) = PRINT_SNIPPETS[position];
    let copy = on(link.clone(), move |link, _: MouseEvent| {
        let link = link.clone();
        browser::copy(code.to_owned(), move |is_copied| {
            link.send_message(Message::Snippet(Some(Snippet { position, is_copied })));
        });
    });
    html! {
        <div class="helper">
            { choices("Language", &languages, position, &link.callback(|position| Message::Snippet(Some(Snippet { position, is_copied: false })))) }
            <button class="button" onclick={copy}>{ if is_copied { "Copied" } else { "Copy" } }</button>
            <pre tabindex="0" aria-label="Code">{ code }</pre>
        </div>
    }
}

pub(crate) fn progress(reading: &Reading, link: &Scope<LogViewer>) -> Html {
    let percent = reading.done.map(|done| whole(done * 100.0).to_string());
    let what = match &reading.input.files[..] {
        [file] => file.name(),
        files => count(files.len(), "file"),
    };
    html! {
        <>
            <p class="overline"><b>{ "Log viewer" }</b></p>
            <h1 class="headline">{ format!("Reading {what} …") }</h1>
            <progress aria-label="Progress" max="100" value={percent}></progress>
            <div class="actions"><button class="button" onclick={link.callback(|_| Message::Cancel)}>{ "Cancel" }</button></div>
        </>
    }
}
