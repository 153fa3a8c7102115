//! Renders Compare: the two sides in place of the diagram, and the sidebar.

pub mod card;
mod pay;
mod ring;
mod sidebar;

pub use sidebar::CompareSidebar;

use super::clients::ClientCard;
use super::lane::{Lane, Placed};
use super::ruler::Ruler;
use super::{CompareView, Content, Side};
use crate::model::command::{Command, CompareCommand};
use crate::model::workspace::axis::Window;
use crate::text::decimal::whole;
use crate::widgets::Glyph;
use crate::widgets::press::press;
use crate::widgets::size::use_size;
use ring::RingView;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: Rc<CompareView>,
    pub send: Callback<Command>,
}

impl CompareView {
    /// Returns the range of time that the lanes show, unless that is the whole run.
    pub fn window(&self) -> Option<Window> {
        let Content::Ready(compared) = &self.content else { return None };
        (!compared.ruler.is_whole).then_some(compared.ruler.window)
    }
}

#[component]
pub fn CompareSides(Props { view, send }: &Props) -> Html {
    let content = match &view.content {
        Content::Working(done) => html! {
            <div class="working">
                <p>{ "Playing the same actions under the other rule…" }</p>
                <progress aria-label="Comparing" value={whole(done * 100.0).to_string()} max="100" />
            </div>
        },
        Content::Refused(why) => html! { <p class="working" role="alert">{ why }</p> },
        Content::Ready(compared) => {
            let sides = compared.sides.iter().enumerate();
            html! { for (position, it) in sides { { side(it, &compared.ruler, position == 0, send) } } }
        }
    };
    html! { <section id="cluster" class="compare" aria-label="Comparison">{ content }</section> }
}

fn side(side: &Side, ruler: &Ruler, has_labels: bool, send: &Callback<Command>) -> Html {
    let labels = ruler.labels.iter().map(|label| {
        let class = classes!("lane-label", label.is_fault.then_some("is-fault"));
        html! { <span {class} ~style={left(label.left)}>{ &label.text }</span> }
    });
    html! {
        <section class="side" aria-label={side.title}>
            <header><h2>{ side.title }</h2><p>{ &side.rule }</p></header>
            <RingView ring={side.ring.clone()} {send} />
            <Measured name={format!("Blocks: {}", side.title)} send={has_labels.then(|| send.clone())}>
                if has_labels {
                    <p class="lane-labels">{ for labels }</p>
                }
                { lane(&side.lane, ruler) }
            </Measured>
            <div class="accounts">{ for side.clients.iter().map(|it| client(it, send)) }</div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct MeasuredProps {
    name: AttrValue,
    /// Where to report the width of the content, if anywhere.
    send: Option<Callback<Command>>,
    children: Html,
}

/// The frame of a lane, which reports its width.
#[component]
fn Measured(props: &MeasuredProps) -> Html {
    let send = props.send.clone().unwrap_or_default();
    let frame =
        use_size(move |width, _| send.emit(Command::Compare(CompareCommand::Resize(width as u32))));
    html! { <div class="lane-frame" ref={frame} role="group" aria-label={&props.name}>{ props.children.clone() }</div> }
}

fn lane(lane: &Lane, ruler: &Ruler) -> Html {
    let cuts = ruler
        .cuts
        .iter()
        .map(|(from, to)| html! { <i class="lane-cut" ~style={span(*from, *to)} /> });
    let payments = ruler.labels.iter().filter(|label| !label.is_fault);
    let holders = |row: usize| html! { if let Some(names) = &lane.holders { <b class="holders">{ &names[row] }</b> } };
    html! {
        <div class={classes!("lane", lane.side.is_empty().then_some("has-no-fork"))}>
            { for cuts }
            <>{ for payments.map(|label| html! { <i class="lane-tick" ~style={left(label.x)} /> }) }</>
            <i class="lane-now" ~style={left(ruler.now)} />
            <div class="lane-row is-side" role="list" aria-label="Other branches">{ for lane.side.iter().map(placed) }</div>
            <div class="lane-row" role="list" aria-label="Main chain">{ for lane.main.iter().map(placed) }</div>
            <p class="lane-holders">{ holders(0) }{ holders(1) }</p>
        </div>
    }
}

fn placed(placed: &Placed) -> Html {
    let link = placed.link.map(|(from, is_level)| {
        let class = classes!("lane-link", (!is_level).then_some("is-fork"));
        html! { <i {class} ~style={format!("width:{}px", whole((placed.left - from).max(6.0) - if is_level { 0.0 } else { 3.0 }))} /> }
    });
    html! {
        <div key={placed.first} class="placed" role="listitem" ~style={span(placed.left, placed.right())}>
            { for link }
            { card::view(&placed.card) }
            if let Some(note) = &placed.note {
                <p class="lane-note">{ Glyph::Committed.view() }{ note }</p>
            }
        </div>
    }
}

fn client(card: &ClientCard, send: &Callback<Command>) -> Html {
    let lines = card.lines.iter().map(|(glyph, text)| {
        let class = match glyph {
            Glyph::Pending => "is-pending",
            Glyph::Alert | Glyph::Refused => "is-wrong",
            _ => "",
        };
        html! { <span {class} title={text.clone()}>{ glyph.view() }<span>{ text }</span></span> }
    });
    let class = classes!("account", card.has_reversal().then_some("has-reversal"));
    html! {
        <button {class} onclick={press(send, Command::Pay(Some(card.client)))}>
            <b>{ card.client.to_string() }{ " " }<strong>{ &card.balance }</strong></b>
            <>{ for lines }</>
        </button>
    }
}

fn left(x: f64) -> String {
    format!("left:{}px", whole(x))
}

fn span(from: f64, to: f64) -> String {
    format!("left:{}px;width:{}px", whole(from), whole(to - from))
}
