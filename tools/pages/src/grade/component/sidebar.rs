//! The sidebar of *Grade homework*: the progress, the download and the list of files and pastes.

use super::{GradePage, Lessons, Message};
use crate::grade::{Gradebook, Source, status};
use raftbank_grade::{CAVEAT, State, homework_json};
use raftbank_text::{count, count_irregular};
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::address::GRADE;
use raftbank_ui::widgets::press::press;
use raftbank_ui::widgets::{Icon, close_button, icon_button};
use yew::html::Scope;
use yew::prelude::*;

/// The headline's id.
pub(super) const HEADLINE: &str = "grade-headline";

const WELCOME: &str =
    "Paste the links that your students sent, and get their grades as a spreadsheet.";
const NO_LESSONS: &str = "The lessons could not be loaded.";
const WHY_LESSONS: &str =
    "Grading plays each lesson again. Check the connection. What you have added is kept.";
const PASTE_THE_MAIL: &str = "If it came by mail, press “Grade a class” and paste the whole message. \
                              Its wrapped lines are joined there.";
const IN_MEMORY: &str = "Nothing is uploaded or stored. A reload drops the class, and so does \
                         closing this tab.";

pub(super) fn view(page: &GradePage, context: &Context<GradePage>) -> Html {
    let link = context.link();
    let results = &page.results;
    let student = results.rows.first().filter(|_| page.student.is_some());
    let lacks_lessons = page.lessons == Lessons::Failed && !results.is_complete();
    let (headline, details) = match student {
        _ if lacks_lessons => (NO_LESSONS.to_owned(), WHY_LESSONS.to_owned()),
        Some(row) => status::of_student(row),
        None if page.class.sources.is_empty() => (WELCOME.to_owned(), String::new()),
        None => (status::of_class(&results.rows), status::of_notes(&results.rows)),
    };
    html! {
        <aside class="sidebar" aria-label="Sidebar">
            <p class="overline"><b>{ "Grade homework" }</b>{ close_button(press(&context.props().send, ToolRequest::Close)) }</p>
            <div role="status">
                <h1 id={HEADLINE} class="headline" tabindex="-1">{ headline }</h1>
                if !details.is_empty() {
                    <p class="grade-details">{ details }</p>
                }
            </div>
            if lacks_lessons {
                <div class="grade-actions"><button class="button go" onclick={link.callback(|_| Message::Retry)}>{ "Try again" }</button></div>
            } else if !results.is_complete() {
                <progress aria-label="Progress" max={results.links.to_string()} value={results.done.to_string()}></progress>
                <p class="grade-details">{ format!("{} of {} done", results.done, results.links) }</p>
            }
            if let Some(row) = student {
                { student_actions(&row.state, context) }
            } else {
                { class_actions(page, link) }
            }
            <p class="footer">
                <span>{ if student.is_some() { "Nothing is uploaded: this tab grades the link." } else { IN_MEMORY } }</span>
                if !results.rows.is_empty() {
                    <span>{ CAVEAT }</span>
                }
            </p>
        </aside>
    }
}

fn student_actions(state: &State, context: &Context<GradePage>) -> Html {
    let (link, props) = (context.link(), context.props());
    let json = homework_json(&format!("#{}", props.fragment))
        .filter(|_| matches!(state, State::Graded(_)));
    html! {
        <>
            if matches!(state, State::Unreadable(_)) {
                <p class="grade-details">{ PASTE_THE_MAIL }</p>
            }
            <div class="grade-actions">
                if matches!(state, State::Graded(_)) {
                    <button class="button" onclick={link.callback(|_| Message::AddStudent)}>{ "Add to this tab’s class" }</button>
                }
                <a class="button" href={format!("#{GRADE}")}>{ "Grade a class" }</a>
            </div>
            if let Some(json) = json {
                <p class="grade-details">{ "Is this your own link? Restore it, and go on in this browser. Nobody else’s work is changed." }</p>
                <div class="grade-actions">
                    <button class="button" onclick={press(&props.send, ToolRequest::RestoreHomework(json))}>{ "Restore my work" }</button>
                </div>
            }
        </>
    }
}

fn class_actions(page: &GradePage, link: &Scope<GradePage>) -> Html {
    let (class, results) = (&page.class, &page.results);
    let notes = class.sources.iter().filter_map(Source::first_note);
    let notices = page.notice.clone().into_iter().chain(notes);
    html! {
        <>
            <div class="grade-actions">
                // A file with waiting rows could be taken for the result.
                if results.is_complete() && !results.rows.is_empty() {
                    <button key="download" class="button go" onclick={link.callback(|_| Message::Download)}>{ "Download CSV" }</button>
                }
                <button key="pick" class="button" onclick={link.callback(|_| Message::Pick)}>{ "Open files" }</button>
                <button key="folder" class="button" onclick={link.callback(|_| Message::PickFolder)}>{ "Open a folder" }</button>
                if !class.sources.is_empty() {
                    <button key="clear" class="button" onclick={link.callback(|_| Message::Clear)}>{ "Clear" }</button>
                }
            </div>
            <>{ for notices.map(|notice| html! { <p class="notice" role="alert">{ notice }</p> }) }</>
            if let Some(removed) = removed(class) {
                <p class="grade-details">{ removed }{ " " }<button class="why" onclick={link.callback(|_| Message::Undo)}>{ "Undo" }</button></p>
            }
            if !class.sources.is_empty() {
                { sources(class, &results.remarks, link) }
            }
        </>
    }
}

/// Says what Undo would bring back, if anything.
fn removed(class: &Gradebook) -> Option<String> {
    match class.removed.as_slice() {
        [] => None,
        [(_, source)] => Some(format!("Removed {}.", source.name)),
        _ => Some("Cleared the list.".to_owned()),
    }
}

/// Renders the list of sources. It is folded, because a phone shows it above the table.
fn sources(class: &Gradebook, remarks: &[String], link: &Scope<GradePage>) -> Html {
    let mut summary = count_irregular(class.sources.len(), "file or paste", "files and pastes");
    if !remarks.is_empty() {
        summary += &format!(", with {}", count(remarks.len(), "remark"));
    }
    let sources = class.sources.iter().enumerate().map(|(position, source)| {
        let remove = link.callback(move |_| Message::Remove(position));
        html! {
            <li>{ &source.name }{ icon_button("out", Icon::Close, format!("Remove {}", source.name), remove) }</li>
        }
    });
    html! {
        <details class="grade-sources">
            <summary>{ summary }</summary>
            <ul>{ for sources }</ul>
            <>{ for remarks.iter().map(|remark| html! { <p class="grade-details">{ remark }</p> }) }</>
        </details>
    }
}
