//! Renders an open log: the cluster diagram, the tabbed views below it, and the timeline.

use super::player::Player;
use super::{LogViewer, Message};
use crate::log_viewer::{LoadedLog, Row, SHOWN_MAX, Search};
use raftbank_logs::{Format, Outcome};
use raftbank_text::{count, thousands};
use raftbank_ui::features::logs::LogRows;
use raftbank_ui::features::logs::component::{self as logs, LogRowsView};
use raftbank_ui::features::timeline::component::{TrackView, speeds};
use raftbank_ui::features::workspace::axis::component::view;
use raftbank_ui::features::workspace::axis::drawing::{Size, TimeView};
use raftbank_ui::features::workspace::axis::svg::svg;
use raftbank_ui::features::workspace::component::legend;
use raftbank_ui::model::command::Seek;
use raftbank_ui::model::selection::Pane;
use raftbank_ui::model::workspace::MessageKind as Kind;
use raftbank_ui::platform::browser;
use raftbank_ui::widgets::press::value_of;
use raftbank_ui::widgets::size::use_size;
use raftbank_ui::widgets::{Icon, icon_button};
use raftbank_view::ClusterView;
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

const HATCH: &str = r#"<pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="6" height="6"/><path d="M3 0v6"/></pattern>"#;

const UNKNOWN: &str = r#"<svg viewBox="0 0 14 14"><rect class="hatched" width="14" height="14" rx="3"/></svg>the logs don’t say"#;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tab {
    Text,
    Logs,
    SpaceTime,
    Unread,
}

impl Tab {
    const ALL: [(Self, &str); 4] = [
        (Self::Text, "Log text"),
        (Self::Logs, "Logs"),
        (Self::SpaceTime, "Space-time"),
        (Self::Unread, "Unread lines"),
    ];

    /// Picks the most informative tab for a newly opened log.
    pub(crate) fn initial(log: &LoadedLog) -> Self {
        // If nothing could be checked and some lines were not recognized, the user should define
        // patterns for them first. A log in Raftbank's own formats is best shown as a diagram.
        let lacks_meanings =
            log.analysis.outcome == Outcome::CannotTell && !log.log().unread_shapes().is_empty();
        let mut formats = log.log().contexts().iter().map(|context| context.format);
        let is_own = formats.all(|format| matches!(format, Format::Own | Format::Trace));
        let has_messages = !log.analysis.report.diagram.messages.is_empty();
        match (lacks_meanings, is_own && (has_messages || log.has_clients())) {
            (true, _) => Self::Unread,
            (_, true) => Self::SpaceTime,
            _ => Self::Text,
        }
    }
}

/// Size in pixels of an exported diagram. It grows taller if there are many lanes.
const EXPORT_SIZE: Size = Size { width: 1280.0, height: 640.0 };

/// An update to apply to the open log.
pub(super) type Change = Box<dyn FnOnce(&mut LoadedLog)>;

fn change<E: 'static>(link: &Scope<LogViewer>, act: fn(&mut LoadedLog, E)) -> Callback<E> {
    link.callback(move |event: E| Message::Log(Box::new(move |log| act(log, event))))
}

/// Downloads the space-time diagram as SVG. If the browser blocks that, it tells the user itself.
fn save(log: &mut LoadedLog, _: MouseEvent) {
    let drawing = svg(&log.diagram().draw(EXPORT_SIZE, None), &log.sidebar.headline);
    let _ = browser::download(&format!("{}.svg", log.sidebar.about), &drawing);
}

/// Renders the playback controls, the clock and the timeline.
pub(crate) fn timeline(
    log: &LoadedLog,
    player: &Player,
    shows_window: bool,
    link: &Scope<LogViewer>,
) -> Html {
    let send = change(link, LoadedLog::seek);
    let seek = |seek| send.reform(move |_: MouseEvent| seek);
    let is_playing = player.is_playing();
    let (icon, name) = if is_playing { (Icon::Pause, "Pause") } else { (Icon::Play, "Play") };
    let play = link.callback(move |_: MouseEvent| Message::Play(!is_playing));
    let speed = link.batch_callback(|event: Event| {
        let position = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        usize::try_from(position).ok().map(Message::Speed)
    });
    let (now, unit) = log.clock();
    let axis = log.axis();
    let window = (shows_window && !axis.is_whole()).then_some(axis.window);
    html! {
        <section class="time" aria-label="Timeline">
            { icon_button("play", icon, name, play) }
            <span class="nudge" data-repeats="">
                { icon_button("", Icon::StepBack, "Previous line", seek(Seek::StepBack)) }
                { icon_button("", Icon::Step, "Next line", seek(Seek::Step)) }
            </span>
            <span class="clock"><span class="sr">{ "Time in the log " }</span>{ now }{ " " }<small>{ unit }</small></span>
            <TrackView track={log.timeline()} labels={log.timeline_labels.clone()} {window} {send} />
            <select class="speed" aria-label="Speed" onchange={speed}>{ for speeds(player.speed) }</select>
        </section>
    }
}

pub(crate) fn cluster(log: &LoadedLog, pane: Pane, link: &Scope<LogViewer>) -> Html {
    let cluster = log.cluster(pane);
    let raw = |svg: String| Html::from_html_unchecked(svg.into());
    html! {
        <DiagramPane resized={link.callback(Message::Resized)}>
            <svg aria-hidden="true"><defs>{ raw(HATCH.to_owned()) }</defs><g>{ raw(cluster.svg) }</g></svg>
            <ul class="sr" aria-label="Servers">{ for cluster.summaries.iter().map(|summary| html! { <li>{ summary }</li> }) }</ul>
            if cluster.has_unknowns {
                <ul class="key" aria-hidden="true"><li>{ raw(UNKNOWN.to_owned()) }</li></ul>
            }
        </DiagramPane>
    }
}

#[derive(Properties, PartialEq)]
struct DiagramPaneProps {
    resized: Callback<Pane>,
    children: Html,
}

#[component]
fn DiagramPane(DiagramPaneProps { resized, children }: &DiagramPaneProps) -> Html {
    let resized = resized.clone();
    let frame = use_size(move |width, height| resized.emit(Pane::new(width as u32, height as u32)));
    html! { <section ref={frame} id="cluster" class="diagram-pane" aria-label="Cluster of the logs">{ children }</section> }
}

/// Renders the tab bar and the open view. `unread` is the Unread lines view, if that tab applies.
pub(crate) fn views(
    log: &LoadedLog,
    open: Option<Tab>,
    unread: Option<Html>,
    link: &Scope<LogViewer>,
) -> Html {
    let tabs: Vec<_> =
        Tab::ALL.into_iter().filter(|tab| tab.0 != Tab::Unread || unread.is_some()).collect();
    let position = tabs.iter().position(|(tab, _)| Some(*tab) == open);

    // The arrow keys move between the tabs, and wrap around.
    let onkeydown = {
        let tabs = tabs.clone();
        link.batch_callback(move |event: KeyboardEvent| {
            let step = match event.key().as_str() {
                "ArrowRight" => 1,
                "ArrowLeft" => tabs.len() - 1,
                _ => return None,
            };
            let next = (position.unwrap_or_default() + step) % tabs.len();
            browser::focus(&format!("own-tab-{next}"));
            Some(Message::Tab(Some(tabs[next].0)))
        })
    };
    let tab = |(at, (tab, name)): (usize, &(Tab, &'static str))| {
        let tab = *tab;
        html! {
            <button id={format!("own-tab-{at}")} role="tab" aria-selected={(position == Some(at)).to_string()}
                tabindex={if at == position.unwrap_or_default() { "0" } else { "-1" }}
                onclick={link.callback(move |_| Message::Tab(Some(tab)))}>{ *name }</button>
        }
    };
    let pane = position.map(|position| {
        let (class, inside) = match tabs[position].0 {
            Tab::Text => ("log-text", text(log, link)),
            Tab::Logs => ("", html! { <Entries view={log.moment().view} /> }),
            Tab::SpaceTime => ("timeline", space_time(log, link)),
            Tab::Unread => ("", unread.unwrap_or_default()),
        };
        html! { <div key={tabs[position].1} class={classes!("pane", class)} role="tabpanel" aria-label={tabs[position].1}>{ inside }</div> }
    });
    html! {
        <section class={classes!("workspace", pane.is_some().then_some("open"))} aria-label="Views">
            <div class="tabs">
                <div role="tablist" aria-label="Views" {onkeydown}>{ for tabs.iter().enumerate().map(tab) }</div>
                if pane.is_some() {
                    { icon_button("shut", Icon::Close, "Hide this view", link.callback(|_| Message::Tab(None))) }
                }
            </div>
            <div class="panes">{ pane }</div>
        </section>
    }
}

fn space_time(log: &LoadedLog, link: &Scope<LogViewer>) -> Html {
    let kinds = [(Kind::Block, "Entries"), (Kind::Vote, "Votes"), (Kind::Heartbeat, "Heartbeats")];
    let toggle = change(link, |log, kind: Kind| log.hidden[kind as usize] ^= true);
    let key = legend::kinds(&kinds, &log.hidden, &toggle);
    let save = html! {
        <button title="Save the diagram as SVG" onclick={change(link, save)}>{ "Save" }</button>
    };
    view(key, Rc::new(log.diagram()), "Whole log", save, change(link, LoadedLog::on_axis))
}

#[derive(Properties, PartialEq)]
struct EntriesProps {
    view: ClusterView,
}

#[component]
fn Entries(EntriesProps { view }: &EntriesProps) -> Html {
    let size = use_state_eq(|| (800, 200));
    let frame = use_size({
        let size = size.setter();
        move |width, height| {
            let zoom = browser::text_zoom();
            size.set(((width / zoom) as u32, (height / zoom) as u32));
        }
    });
    let rows = Rc::new(LogRows::of_parsed(view, *size));
    html! {
        <>
            <div class="view-filter">
                if rows.indexes.iter().next().is_some() {
                    { logs::key(&rows) }
                } else {
                    <span>{ "The logs don’t say which entries there are at this moment." }</span>
                }
            </div>
            <div ref={frame} class="blocks"><LogRowsView logs={rows} /></div>
        </>
    }
}

/// Renders the log's text below a search field. Enter jumps to the next match.
fn text(log: &LoadedLog, link: &Scope<LogViewer>) -> Html {
    let oninput = change(link, |log, event: InputEvent| {
        log.search = Search::new(value_of(&event));
    });
    let onkeydown = change(link, |log, event: KeyboardEvent| {
        if event.key() == "Enter" {
            log.next_found();
        }
    });

    // One listener serves all rows. Each row's button has the number of its line as its value.
    let onclick = change(link, |log, event: MouseEvent| {
        let line = browser::closest_value(&event, "button").and_then(|line| line.parse().ok());
        line.into_iter().for_each(|line| log.choose(line));
    });
    let found = log.search.count;
    let status = match found {
        0 => "No results.".to_owned(),
        SHOWN_MAX.. => format!("{}, the first {SHOWN_MAX} are shown", count(found, "line")),
        _ => count(found, "line"),
    };
    let placeholder = format!("Find in {} lines", thousands(log.log().line_count() as u64));
    let rows = log.rows();
    let stop = rows.iter().position(|row| row.is_current).unwrap_or_default();
    html! {
        <>
            <div class="view-filter">
                <label class="find">
                    { Icon::Search.view() }
                    <input id="own-find" type="search" value={log.search.text.clone()} {oninput} {onkeydown} aria-label="Find in the log"
                        autocomplete="off" spellcheck="false" {placeholder} />
                </label>
                if log.search.is_on() {
                    <p role="status">{ status }</p>
                } else {
                    if log.log().files().len() > 1 {
                        <em>{ "Times come from each server’s own clock." }</em>
                    }
                    <button aria-pressed={log.key_lines_only.to_string()} onclick={change(link, |log, _| log.key_lines_only ^= true)}>{ "Key lines only" }</button>
                }
            </div>
            <ol class="lines-of-log" aria-label="Lines" {onclick} onkeydown={link.batch_callback(move_selection)}>
                { for rows.iter().enumerate().map(|(position, shown)| row(shown, position == stop)) }
            </ol>
        </>
    }
}

/// Moves to the previous or next line on an arrow key. The list is a single tab stop.
fn move_selection(event: KeyboardEvent) -> Option<Message> {
    let row = event.target_dyn_into::<web_sys::Element>()?.parent_element()?;
    let row = match event.key().as_str() {
        "ArrowDown" => row.next_element_sibling(),
        "ArrowUp" => row.previous_element_sibling(),
        _ => return None,
    };
    event.prevent_default();
    let button = row?.first_element_child()?;
    browser::focus_on(&button);
    let line = button.get_attribute("data-line")?.parse().ok()?;
    Some(Message::Log(Box::new(move |log| log.choose(line))))
}

fn row(row: &Row, is_tab_stop: bool) -> Html {
    html! {
        <li key={row.line} id={row.is_current.then_some("own-line")} class={classes!(row.role, row.is_current.then_some("here"))}>
            <button value={row.line.to_string()} data-line={row.line.to_string()} title={row.text.clone()}
                tabindex={if is_tab_stop { "0" } else { "-1" }} aria-current={row.is_current.then_some("true")}>
                <i>{ &row.time }</i><i>{ &row.location }</i>
                <span>{ &row.text } if row.ends_file { <em>{ "last line of this file" }</em> }</span>
            </button>
        </li>
    }
}
