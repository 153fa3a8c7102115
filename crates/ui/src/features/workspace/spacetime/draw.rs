//! Draws the space-time diagram: lanes, leader bars, messages and annotations.

use super::rows::{BOTTOM, Rows, TOP};
use super::{Diagram, Kind, Lane, Mark, MarkKind, Message, Role, RoleSpan};
use crate::features::workspace::axis::drawing::{
    Align, CROSS, DIAMOND, Drawing, Label, Plot, SQUARE, Size, TRIANGLE, TimeView,
};
use crate::features::workspace::axis::style::{Colour, Style};
use crate::features::workspace::faults::FaultKind;
use crate::model::workspace::axis::{Axis, Target};
use crate::model::workspace::requests::refused;
use crate::text::time::format_exact;

/// SVG path of the cross that marks a crash.
const CRASH: &str = "m-5-5 10 10m0-10-10 10";

impl TimeView for Diagram {
    fn axis(&self) -> &Axis {
        &self.axis
    }

    fn title(&self) -> &'static str {
        "Space-time diagram"
    }

    fn name_of(&self, target: Target) -> Option<String> {
        if let (Some(lines), Target::Event(line)) = (&self.source, target) {
            return lines.quote(line);
        }
        if let Some(mark) = self.marks.iter().find(|mark| mark.target == target) {
            let lane = &self.lanes.get(usize::from(mark.lane))?.name;
            return Some(format!("{lane} {}, {}", mark.text, format_exact(mark.from)));
        }
        let message = self.visible().find(|message| Target::Event(message.id) == target)?;
        let lane = |index: u8| self.lanes.get(usize::from(index)).map(|lane| &*lane.name);
        let [question, answer] = message.kind.message_names();
        let what = if message.is_reply { answer } else { question };
        let what = self.refusals.get(&message.id).map_or(what.to_owned(), |reason| refused(reason));
        let (from, to) = (lane(message.from)?, lane(message.to)?);
        let fate = if message.is_lost { ", lost" } else { "" };
        Some(format!("{from} to {to}: {what}, {}{fate}", format_exact(message.sent)))
    }

    fn draw(&self, size: Size, focus: Option<Target>) -> Drawing {
        // Lay out the rows, and draw the lanes and the faults as the background.
        let mut rows = Rows::of(self, size.height);
        let mut drawing = Drawing::new(size.width, rows.bottom + BOTTOM);
        let left = if size.width < 520.0 { 50.0 } else { 64.0 };
        let (right, window) = (size.width - 14.0, self.axis.window);
        let plot = Plot { window, left, right, top: TOP, bottom: rows.bottom };
        rows.now = plot.x(self.axis.horizon.end);
        drawing.add_plot(plot);
        drawing.next_layer();
        for (lane, y) in self.lanes.iter().zip(&rows.lanes) {
            draw_lane(&mut drawing, &plot, lane, *y);
        }
        for (kind, y) in [(FaultKind::Cut, rows.cut), (FaultKind::Slow, rows.slow)] {
            if let Some(y) = y {
                self.faults.draw_kind(&mut drawing, &plot, y, kind);
            }
        }
        let messages = self.drawn();
        // Emphasize the selected messages, or all but heartbeats if none is selected.
        let has_selection = messages.iter().any(|message| message.is_selected);
        let is_emphasized = |message: &Message| {
            if has_selection { message.is_selected } else { message.kind != Kind::Heartbeat }
        };

        // The layers are, from the bottom: pale messages, leaders' bars, emphasized messages, and the
        // bars' labels.
        drawing.next_layer();
        for message in messages.iter().filter(|message| !is_emphasized(message)) {
            rows.draw_message(&mut drawing, &plot, message, self.is_refusal(message), 0.5);
        }
        drawing.next_layer();
        for (bar, span) in self.leader_bars(&rows) {
            span.draw_bar(&mut drawing, &plot, bar);
        }
        drawing.next_layer();
        for message in messages.iter().filter(|message| is_emphasized(message)) {
            rows.draw_message(&mut drawing, &plot, message, self.is_refusal(message), 1.0);
        }
        drawing.next_layer();
        for (bar, span) in self.leader_bars(&rows) {
            span.name_bar(&mut drawing, &plot, bar);
        }
        // Where labels compete for room, a refusal's reason wins.
        let marks = self.marks.iter().filter(|mark| window.sees(mark.from, mark.to));
        let (refusals, others): (Vec<_>, Vec<_>) =
            marks.partition(|mark| mark.kind == MarkKind::RefusedRequest);
        for mark in refusals.into_iter().chain(others) {
            rows.draw_mark(&mut drawing, &plot, mark);
        }
        if self.is_crowded || messages.is_empty() && self.visible().next().is_some() {
            let hint = "Zoom in to see the messages";
            let hint = Label::new((left + right) / 2.0, rows.bottom - 2.0, hint, Colour::SOFT);
            drawing.write_if_free(hint.aligned(Align::Middle), (left, right));
        }
        // A selected violation has its own vertical line, which replaces the playhead.
        if !self.marks.iter().any(|mark| mark.kind == MarkKind::Violation && mark.is_selected) {
            drawing.add_playhead(&plot, &self.axis);
        }
        drawing.add_focus(focus);
        drawing
    }
}

impl Diagram {
    fn is_refusal(&self, message: &Message) -> bool {
        self.refusals.contains_key(&message.id)
    }

    /// Returns each leader period with the y coordinate and thickness of its bar.
    fn leader_bars<'a>(
        &'a self,
        rows: &'a Rows,
    ) -> impl Iterator<Item = ((f64, f64), &'a RoleSpan)> + 'a {
        let height = (18.0 * rows.factor).clamp(13.0, 24.0);
        let lanes = self.lanes.iter().zip(&rows.lanes);
        let spans = lanes.flat_map(|(lane, y)| lane.role_spans.iter().map(move |span| (*y, span)));
        let leaders = spans.filter(|(_, span)| span.role == Role::Leader);
        leaders.map(move |(y, span)| ((y, height), span))
    }
}

/// Draws a lane's name and its line, whose style shows the server's role at each time.
fn draw_lane(drawing: &mut Drawing, plot: &Plot, lane: &Lane, y: f64) {
    let name = Label::name(plot.left - 14.0, y + 4.5, &*lane.name);
    let ink = match (lane.is_selected, lane.is_client) {
        (true, _) => Colour::ACCENT,
        (false, true) => Colour::SOFT,
        (false, false) => Colour::INK,
    };
    drawing.write(Label { ink, is_bold: !lane.is_client || lane.is_selected, ..name });
    if lane.is_client || lane.role_spans.is_empty() {
        let line = Style::line(Colour::MARK, 1.0).pale(0.5);
        drawing.path(line).line((plot.left, y), (plot.right, y));
    }
    for span in &lane.role_spans {
        draw_role_span(drawing, plot, span, y);
    }
}

fn draw_role_span(drawing: &mut Drawing, plot: &Plot, span: &RoleSpan, y: f64) {
    let Some((from, to)) = plot.stretch(span.from, span.to) else { return };
    let label = |drawing: &mut Drawing, text: &str| {
        let label_text = Label::new((from + to) / 2.0, y + 4.0, text, Colour::SOFT);
        drawing.write_if_free(label_text.aligned(Align::Middle), (from + 12.0, to));
    };
    let term = Colour::of_term(span.term);
    match span.role {
        Role::Follower => drawing.path(Style::line(term, 2.5)).line((from, y), (to, y)),
        Role::Candidate => {
            drawing.path(Style::line(Colour::OPEN, 2.5).dashed("4 3")).line((from, y), (to, y));
        }
        Role::Paused => {
            drawing.path(Style::line(term, 2.5).dashed("2 4")).line((from, y), (to, y));
            label(drawing, "paused");
        }
        Role::Down => {
            if span.from >= plot.window.from {
                drawing.path(Style::line(Colour::INK, 2.0)).sign((from, y), CRASH);
            }
            label(drawing, "down");
        }
        // Leader bars are drawn later, on top of the messages.
        Role::Leader => {}
    }
}

impl Rows {
    fn lane(&self, index: u8) -> f64 {
        self.lanes.get(usize::from(index)).copied().unwrap_or(self.bottom)
    }

    /// Draws a message as a line between two lanes, with a symbol at its end.
    fn draw_message(
        &self,
        drawing: &mut Drawing,
        plot: &Plot,
        message: &Message,
        is_refusal: bool,
        opacity: f64,
    ) {
        let start = (plot.x(message.sent), self.lane(message.from));
        let whole = (plot.x(message.ends), self.lane(message.to));
        let end = if message.is_lost { self.lost_at(start, whole) } else { whole };
        // Draw a message in flight only up to the current time, because it may still be lost.
        let edges = (plot.left, plot.right.min(self.now));
        let Some((from, to)) = clipped(start, end, edges) else { return };
        let term = Colour::of_term(message.term);
        let (ink, width) = match message.kind {
            _ if self.accuses && message.is_selected => (Colour::BROKEN, 3.0),
            Kind::Payment if is_refusal => (Colour::BROKEN, 2.0),
            Kind::Payment => (Colour::MONEY, 2.0),
            Kind::Block => (term, 1.5),
            Kind::Vote => (Colour::OPEN, 1.5),
            Kind::Heartbeat => (Colour::MARK, 1.0),
        };
        drawing.path(Style::line(ink, width).pale(opacity)).line(from, to);
        drawing.add_spot(Target::Event(message.id), from, to);

        // The symbol shows how the message ended, and a reply's is hollow. There is none if the
        // line was clipped, if the arrival is unknown (`is_loose`), or for a heartbeat.
        if to != end || message.is_loose || message.kind == Kind::Heartbeat {
            return;
        }
        if message.is_lost {
            return drawing.path(Style::line(Colour::SOFT, 1.5).pale(opacity)).sign(to, CROSS);
        }
        if is_refusal {
            return drawing.add_refusal(to);
        }
        let style = if message.is_reply {
            Style::fill(Colour::SURFACE).outlined(ink, 1.5)
        } else {
            Style::fill(ink).outlined(Colour::SURFACE, 1.5)
        };
        let mut pen = drawing.path(style.pale(opacity.max(0.7)));
        match message.kind {
            Kind::Payment => pen.sign(to, DIAMOND),
            Kind::Vote => pen.sign(to, TRIANGLE),
            Kind::Block | Kind::Heartbeat => pen.sign(to, SQUARE),
        }
    }

    /// Returns where a lost message's line ends: at the partition row, or short of the receiver.
    fn lost_at(&self, from: (f64, f64), to: (f64, f64)) -> (f64, f64) {
        let crosses = |y: &f64| (from.1 < *y) == (*y < to.1);
        let height = to.1 - from.1;
        let y = self.cut.filter(crosses).unwrap_or(from.1 + 0.7 * height);
        let part = (y - from.1) / if height == 0.0 { 1.0 } else { height };
        // Many messages are dropped as they are sent. Slant their lines as if they had travelled.
        let wide = (to.0 - from.0).max(height.abs() * 0.15);
        (from.0 + wide * part, y)
    }

    /// Draws an annotation: a violation as a line across all lanes, a step of its proof as a dot,
    /// and a request as a dashed line along its client's lane.
    fn draw_mark(&self, drawing: &mut Drawing, plot: &Plot, mark: &Mark) {
        let y = self.lane(mark.lane);
        let x = plot.x(mark.from);
        if mark.kind == MarkKind::Violation {
            drawing.path(Style::line(Colour::BROKEN, 1.5)).line((x, plot.top), (x, plot.bottom));
            let at = (x, plot.bottom - 6.0);
            drawing.path(Style::fill(Colour::BROKEN)).sign(at, TRIANGLE);
            let label_text = Label::new(x - 14.0, plot.bottom - 2.0, &*mark.text, Colour::BROKEN);
            let label_text = label_text.bold().with_halo().aligned(Align::End);
            drawing.write_if_free(label_text, (plot.left, plot.right));
            return drawing.add_spot(mark.target, at, at);
        }
        if mark.kind == MarkKind::Proof {
            drawing.path(Style::fill(Colour::BROKEN)).disc((x, y), 4.0);
            let label_text = Label::new(x + 10.0, y + 18.0, &*mark.text, Colour::BROKEN);
            drawing.write_if_free(label_text.bold().with_halo(), (plot.left, plot.right));
            return drawing.add_spot(mark.target, (x, y), (x, y));
        }
        let Some((from, to)) = plot.stretch(mark.from, mark.to) else { return };
        let ink = match mark.kind {
            _ if mark.is_selected => Colour::ACCENT,
            MarkKind::PendingRequest => Colour::OPEN,
            MarkKind::RefusedRequest => Colour::BROKEN,
            _ => Colour::MONEY,
        };
        // Snap to the dash period, so that the dashes of overlapping requests coincide.
        let start = (from / 7.0).ceil() * 7.0;
        drawing.path(Style::line(ink, 3.0).dashed("3 4")).line((start, y), (to.max(start), y));
        if mark.from >= plot.window.from {
            drawing.path(Style::fill(ink)).disc((from, y), 5.0);
        }
        if mark.kind == MarkKind::RefusedRequest {
            // A refusal near the right edge keeps its reason by starting further left.
            let label = Label::refusal(from + 10.0, y - 8.0, &*mark.text);
            let shifted = Label { x: plot.right - 4.0, ..label.clone() }.aligned(Align::End);
            let range = (plot.left, plot.right);
            drawing.write_first_free([(label, range), (shifted, range)]);
            if mark.to <= plot.window.to {
                drawing.add_refusal((to, y));
            }
        } else {
            let label = Label::new(from + 10.0, y - 8.0, &*mark.text, Colour::SOFT);
            drawing.write_if_free(label.with_halo(), (from, plot.right));
        }
        drawing.add_spot(mark.target, (from, y), (to, y));
    }
}

/// Clips a line to the x range from `left` to `right`.
fn clipped(
    from: (f64, f64),
    to: (f64, f64),
    (left, right): (f64, f64),
) -> Option<((f64, f64), (f64, f64))> {
    if to.0 < left || from.0 > right {
        return None;
    }
    let at = |x: f64| (x, from.1 + (to.1 - from.1) * (x - from.0) / (to.0 - from.0));
    let start = if from.0 < left { at(left) } else { from };
    let end = if to.0 > right { at(right) } else { to };
    Some((start, end))
}
