//! Draws the History view: a row of bars per client, below the leader periods and faults. A bar
//! runs from a request to its response, and its marker is the linearization point.

use super::{Client, History, Kind, Operation};
use crate::features::workspace::axis::drawing::{
    Align, DIAMOND, Drawing, Label, Plot, Size, TimeView,
};
use crate::features::workspace::axis::style::{Colour, Style};
use crate::model::selection::Selection;
use crate::model::workspace::axis::{Axis, Target};
use crate::text::time::format_exact;

/// Top and bottom margins in pixels.
const TOP: f64 = 22.0;
const BOTTOM: f64 = 8.0;

/// Maximum and minimum height of a row in pixels.
const ROW: (f64, f64) = (27.0, 23.0);

impl TimeView for History {
    fn axis(&self) -> &Axis {
        &self.axis
    }

    fn title(&self) -> &'static str {
        "Client operations, and when each took effect"
    }

    fn name_of(&self, target: Target) -> Option<String> {
        let mut all = self.clients.iter().flat_map(|client| &client.operations);
        let operation = all.find(|operation| Target::Request(operation.found.id) == target)?;
        let (client, description) = (operation.found.id.client, operation.found.describe("pay"));
        let mut name = format!("{client}: {description}, asked {}", format_exact(operation.asked));
        if let Some(effect) = operation.found.effect {
            let what =
                if operation.found.refusal.is_some() { "refusal committed" } else { "took effect" };
            name += &format!(", {what} {}", format_exact(effect));
        }
        if operation.kind != Kind::Unanswered {
            name += &format!(", answered {}", format_exact(operation.ends));
        }
        Some(name)
    }

    fn draw(&self, size: Size, focus: Option<Target>) -> Drawing {
        let left = if size.width < 520.0 { 64.0 } else { 92.0 };
        let mut drawing = Drawing::new(size.width, 0.0);
        let window = self.axis.window;
        let mut plot = Plot { window, left, right: size.width - 10.0, top: TOP, bottom: TOP };
        // Lay out the rows first, because their number determines the drawing's height.
        let top = self.faults.draw_rows(&mut drawing, &plot, TOP + 6.0);
        let rows: usize = self.clients.iter().map(|client| client.rows).sum();
        let gaps = 6.0 * self.clients.len() as f64;
        let row = (size.height - top - BOTTOM - gaps) / rows.max(1) as f64;
        let row = row.clamp(ROW.1, ROW.0);
        plot.bottom = top + rows as f64 * row + gaps;
        drawing.height = plot.bottom + BOTTOM;
        // The grid lines belong below the faults, but could not be drawn before the height was
        // known.
        let fault_paths = std::mem::take(&mut drawing.paths);
        drawing.add_plot(plot);
        drawing.paths.extend(fault_paths);
        drawing.next_layer();

        // The clients' rows go above the grid lines and the faults.
        let mut y = top;
        for client in &self.clients {
            self.draw_client(&mut drawing, &plot, client, y, row);
            y += client.rows as f64 * row + 6.0;
        }
        drawing.add_playhead(&plot, &self.axis);
        drawing.add_focus(focus);
        drawing
    }
}

impl History {
    fn draw_client(&self, drawing: &mut Drawing, plot: &Plot, client: &Client, top: f64, row: f64) {
        drawing.path(Style::line(Colour::LINE, 1.0)).line((0.0, top), (plot.right, top));
        let middle = top + 3.0 + client.rows as f64 * row / 2.0;
        drawing.write(Label::name(plot.left - 16.0, middle + 4.5, &*client.name));
        for operation in &client.operations {
            let is_selected = self.selected == Some(Selection::Request(operation.found.id));
            let top = top + 5.0 + operation.row as f64 * row;
            draw_operation(drawing, plot, operation, (top, row - 5.0), is_selected);
            if operation.found.is_refused() {
                name_refusal(drawing, plot, client, operation, top + (row - 5.0) / 2.0 + 4.0);
            }
        }
    }
}

/// Labels a refusal beside its bar, which is usually too short to hold the reason.
fn name_refusal(
    drawing: &mut Drawing,
    plot: &Plot,
    client: &Client,
    operation: &Operation,
    y: f64,
) {
    let Some((from, to)) = plot.stretch(operation.asked, operation.ends) else { return };

    // The reason may use the gaps to the neighbouring bars in its row.
    let row = || client.operations.iter().filter(|other| other.row == operation.row);
    let earlier = row().filter(|other| other.asked < operation.asked);
    let later = row().filter(|other| other.asked > operation.asked);
    let left = earlier.map(|other| plot.x(other.ends)).fold(plot.left, f64::max);
    let right = later.map(|other| plot.x(other.asked)).fold(plot.right, f64::min);
    let sign = plot.x(operation.found.effect.unwrap_or(operation.ends)).min(to);

    // Try each wording, longest first: inside the bar, after it, and then before it.
    drawing.write_first_free(operation.found.refusal_labels().iter().flat_map(|text| {
        let inside = Label { has_halo: false, ..Label::refusal(from + 8.0, y, text) };
        [
            (inside, (from, sign - 7.0)),
            (Label::refusal(to + 10.0, y, text), (to, right - 4.0)),
            (Label::refusal(from - 8.0, y, text).aligned(Align::End), (left + 8.0, from)),
        ]
    }));
}

/// Draws an operation's bar, its label, and the marker at its linearization point.
fn draw_operation(
    drawing: &mut Drawing,
    plot: &Plot,
    operation: &Operation,
    (top, height): (f64, f64),
    is_selected: bool,
) {
    let Some((from, to)) = plot.stretch(operation.asked, operation.ends) else { return };
    let is_refused = operation.found.is_refused();
    let answered = if is_refused { Colour::BROKEN_SOFT } else { Colour::MONEY_SOFT };
    let (style, ink) = match operation.kind {
        Kind::Paid | Kind::Refused if operation.found.is_unknown() => {
            (Style::fill(Colour::GROUND), Colour::OPEN)
        }
        Kind::Paid | Kind::Refused => (Style::fill(answered), Colour::SOFT),
        Kind::Read => (Style::fill(Colour::GROUND), Colour::SOFT),
        Kind::Unanswered => {
            (Style::fill(Colour::SURFACE).outlined(Colour::OPEN, 1.0).dashed("3 3"), Colour::OPEN)
        }
        // A `Wrong` response violates linearizability, and the `Witness` is the one that proves it.
        Kind::Wrong => {
            (Style::fill(Colour::BROKEN_SOFT).outlined(Colour::BROKEN, 2.0), Colour::BROKEN)
        }
        Kind::Witness => (Style::fill(answered).outlined(Colour::BROKEN, 1.0), Colour::SOFT),
    };
    let to = to.max(from + 3.0);
    let (start, end) = ((from, top), (to, top + height));
    let middle = top + height / 2.0;
    drawing.path(style).rectangle(start, end);
    if is_selected {
        drawing.path(Style::line(Colour::ACCENT, 2.0)).rectangle(start, end);
    }
    // A refusal without a block has no linearization point, so its answer is marked.
    let effect = operation.found.effect.or(is_refused.then_some(operation.ends));
    let effect = effect.filter(|at| plot.window.holds(*at)).map(|at| plot.x(at));
    let is_bold = ink != Colour::SOFT;
    let text = operation.found.describe("pay");
    let label = Label { is_bold, ..Label::new(from + 8.0, middle + 4.0, text, ink) };
    if !is_refused {
        drawing.write_if_free(label, (from, effect.map_or(to, |x| x - 7.0)));
    }
    match (effect, operation.kind) {
        (None, _) => {}
        (Some(x), _) if operation.found.refusal.is_some() => drawing.add_refusal((x, middle)),
        (Some(x), Kind::Read) => {
            let hollow = Style::fill(Colour::SURFACE).outlined(Colour::MONEY, 1.5);
            drawing.path(hollow).sign((x, middle), DIAMOND);
        }
        (Some(x), _) => drawing.path(Style::fill(Colour::MONEY)).sign((x, middle), DIAMOND),
    }
    drawing.add_spot(Target::Request(operation.found.id), (from, middle), (to, middle));
}
