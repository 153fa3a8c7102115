//! The timeline's track: an SVG drawn at its real pixel width, below an invisible slider that makes
//! it usable with a pointer, a keyboard or a screen reader.

use crate::features::timeline::{Label, LeaderSpan, Pin, Seek, Track, TrackMarker};
use crate::model::workspace::axis::Window;
use crate::text::decimal::tenths;
use crate::widgets::entry::term_tint;
use crate::widgets::press::on;
use crate::widgets::size::use_size;
use std::fmt::Write as _;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const SLIDER_STEPS: f64 = 100_000.0;

/// The top and the height of the leader bars, in pixels.
const TOP: f64 = 8.0;
const HEIGHT: f64 = 22.0;

/// The maximum width of a character in a label.
const CHAR_WIDTH: f64 = 7.5;

const RESTART: &str = "restart";

/// A narrower track has no room for time labels.
const TIMES_WIDTH_MIN: f64 = 400.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The overview of the run to draw.
    pub track: Track,
    /// The time range that the workspace shows, unless that is the whole run.
    #[prop_or_default]
    pub window: Option<Window>,
    #[prop_or_default]
    pub labels: Rc<[Label]>,
    pub send: Callback<Seek>,
}

#[component]
pub fn TrackView(props: &Props) -> Html {
    let (track, send) = (&props.track, &props.send);
    let width = use_state_eq(|| 1000.0_f64);
    let node = use_size({
        let width = width.setter();
        move |new_width, _| width.set(new_width)
    });
    let oninput = {
        let track = track.clone();
        send.reform(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
            track.time_at(value / SLIDER_STEPS).map_or(Seek::End, Seek::To)
        })
    };
    // Keys move by events, because one slider step (1/100,000 of the run) would show no change.
    let onkeydown = on(send.clone(), |send, event: KeyboardEvent| {
        let seek = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => Seek::StepBack,
            "ArrowRight" | "ArrowUp" => Seek::Step,
            "PageDown" => Seek::PreviousMark,
            "PageUp" => Seek::NextMark,
            "End" => Seek::End,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        send.emit(seek);
    });

    // The view model gives positions as fractions of the width, and `at` turns them into pixels.
    let at = |part: f64| part * *width;
    let x = |part: f64| px(at(part));
    let pins = track.pin_labels(*width);
    html! {
        <div ref={node} class="track">
            <input type="range" aria-label="Moment" min="0" max={SLIDER_STEPS.to_string()} step="1"
                value={((track.head * SLIDER_STEPS) as u32).to_string()} aria-valuetext={track.text.clone()} {oninput} {onkeydown} />
            <svg aria-hidden="true">
                if let Some((from, to)) = props.window.map(|window| track.stretch(&window)) {
                    <rect class="window" x={x(from)} y="0" width={x(to - from)} height="52" rx="6" />
                }
                <path class="base" d={lines(&track.leaderless, &at, TOP + HEIGHT / 2.0, 6.0)} />
                <>{ for track.leader_spans.iter().map(|span| view_leader(span, track, &at)) }</>
                if track.head < track.end {
                    <rect class="ahead" x={x(track.head)} y={TOP.to_string()} width={x(track.end - track.head)} height={HEIGHT.to_string()} />
                }
                <>{ for props.labels.iter().filter_map(|label| view_label(label, &at)) }</>
                if track.shows_restart(CHAR_WIDTH * RESTART.len() as f64, *width) {
                    <text class="restart-name" x="0" y="44">{ RESTART }</text>
                }
                <path class="tick" d={ticks(&track.commits, &at)} />
                <path class="cutspan" d={lines(&track.cuts, &at, TOP + HEIGHT + 15.0, 0.0)} />
                if let Some(x) = track.cut_name_position(CHAR_WIDTH * track.cut_name().len() as f64, *width).filter(|_| props.labels.is_empty()) {
                    <text class="cut-name" x={tenths(x).to_string()} y="49">{ track.cut_name() }</text>
                }
                <>{ for track.signs.iter().map(|(part, marker)| view_marker(*marker, at(*part))) }</>
                { pins.iter().map(view_pin).collect::<Html>() }
                <path class="head-line" d={format!("M{} 2V50", x(track.head))} />
                <circle class="head" cx={x(track.head)} cy="46" r="6" />
            </svg>
        </div>
    }
}

/// Formats a length in pixels for an SVG attribute.
fn px(length: f64) -> String {
    tenths(length).to_string()
}

/// Renders a leader's bar, with its name if that fits.
fn view_leader(span: &LeaderSpan, track: &Track, at: &dyn Fn(f64) -> f64) -> Html {
    let (from, until) = (at(span.from), at(span.until));
    let span_width = (until - from).max(1.0);
    let row_height = HEIGHT / span.rows as f64 - if span.rows > 1 { 0.5 } else { 0.0 };
    let y = TOP + span.row as f64 * HEIGHT / span.rows as f64;
    let name = span.name.as_ref().and_then(|name| {
        let length = CHAR_WIDTH * name.len() as f64;
        let x = (length < span_width).then(|| track.name_position(span, length, at(1.0)))??;
        Some((name, x))
    });
    html! {
        <g class={term_tint(span.term)}>
            <rect class="leader-span" x={px(from)} y={px(y)} width={px(span_width)} height={px(row_height)} rx={if span_width > 8.0 { "4" } else { "1" }} />
            if let Some((name, x)) = name {
                <text class="leader-span-name" x={px(x)} y="23.5">{ name }</text>
            }
        </g>
    }
}

fn view_label(label: &Label, at: &dyn Fn(f64) -> f64) -> Option<Html> {
    match label {
        Label::Time { at: part, text } => (at(1.0) > TIMES_WIDTH_MIN).then(|| {
            html! {
                <g class="playhead">
                    <path d={format!("M{} 46v12", px(at(*part)))} />
                    <text x={px(at(*part) + 5.0)} y="57">{ text }</text>
                </g>
            }
        }),
        Label::Outage { from, until, text } => {
            let (span_width, middle) = (CHAR_WIDTH * text.len() as f64, at((from + until) / 2.0));
            (span_width < at(until - from)).then(|| html! {
                <g class="outage">
                    <rect x={px(middle - span_width / 2.0)} y={px(TOP)} width={px(span_width)} height={px(HEIGHT)} />
                    <text x={px(middle)} y="23.5">{ text }</text>
                </g>
            })
        }
    }
}

/// Renders a badge with the numbers of one or more actions.
fn view_pin(pin: &Pin) -> Html {
    html! {
        <g class="pin">
            <rect x={px(pin.x - pin.width() / 2.0)} y={px(TOP)} width={px(pin.width())} height={px(HEIGHT)} rx="11" />
            <text x={px(pin.x)} y="23.5">{ pin.text() }</text>
        </g>
    }
}

/// Renders a cross for a crash, a triangle for a violation or a proved lie, or a fork.
fn view_marker(marker: TrackMarker, at: f64) -> Html {
    let x = tenths(at);
    let (class, d) = match marker {
        TrackMarker::Crash => ("crash", format!("M{x} 14m-5 0 10 10m0-10-10 10")),
        TrackMarker::Violation => ("bad-mark", format!("M{x}-8l7 12h-14z")),
        TrackMarker::Fork => ("forked", format!("M{x} 8v22m0-11c5 0 4-9 9-9")),
    };
    html! { <path {class} {d} /> }
}

/// Builds one SVG path of horizontal lines at height `y`. Each ends `short` pixels early, and
/// starts a third of that late.
fn lines(parts: &[(f64, f64)], at: &dyn Fn(f64) -> f64, y: f64, short: f64) -> String {
    let mut d = String::new();
    for (from, until) in parts {
        let (from, until) = (at(*from) + short / 3.0, at(*until) - short);
        if until > from {
            let _ = write!(d, "M{} {}H{}", tenths(from), tenths(y), tenths(until));
        }
    }
    d
}

/// Builds one SVG path with a tick below the bars for each commit.
fn ticks(commits: &[f64], at: &dyn Fn(f64) -> f64) -> String {
    let mut d = String::new();
    for part in commits {
        let _ = write!(d, "M{} {}v6h3v-6z", tenths(at(*part) - 1.5), TOP + HEIGHT + 5.0);
    }
    d
}
