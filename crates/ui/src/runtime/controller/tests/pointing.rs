//! Tests that every step of the course rings the thing that its marked words name.

use super::browser::Browser;
use crate::features::diagram::ClusterDiagram;
use crate::features::logs::{LogRows, RowPart};
use crate::features::workspace::ViewModel;
use crate::model::command::Command;
use crate::model::selection::Pane;
use crate::model::strip::StripCommand;
use crate::platform::address::Display;
use crate::runtime::controller::Controller;
use raftbank_scenario::library::{Chapter, LIBRARY};
use raftbank_scenario::{Target, View};

/// A screen: its display mode, the room of its picture, and the part of that which a strip takes.
type Screen = (Display, (u32, u32), u32);

const LAPTOP: Screen = (Display::Page, (928, 596), 172);
const PHONE: Screen = (Display::Page, (390, 330), 102);
const PROJECTOR: Screen = (Display::Lecture, (853, 420), 100);

#[test]
fn every_step_of_every_lesson_has_a_ring() {
    let lessons = LIBRARY
        .iter()
        .filter(|entry| ![Chapter::Tour, Chapter::Challenges].contains(&entry.chapter));
    let mut missing = Vec::new();
    for entry in lessons {
        let mut controller = Browser::default().open(Display::Page);
        controller.open_lesson(entry.name, 0);
        let lesson = controller.player().prepared().clone();
        for (number, shown) in lesson.steps().enumerate() {
            // Compare and the race decide on their rings as they are rendered.
            if matches!(shown.step.view, Some(View::Compare | View::Race(_))) {
                continue;
            }
            controller.open_lesson(entry.name, number);
            let without = [LAPTOP, PHONE, PROJECTOR]
                .into_iter()
                .filter(|screen| !has_ring(&mut controller, *screen));
            missing.extend(
                without.map(|(_, room, _)| {
                    format!("{}, step {}, in {room:?}", entry.name, number + 1)
                }),
            );
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

fn has_ring(controller: &mut Controller, (display, (width, height), strip_height): Screen) -> bool {
    controller.send(Command::Display(display));
    controller.send(Command::Strip(StripCommand::Resize(width, height)));
    let details = controller.page().details;
    let target = controller.screen.state.pointed.expect("the step points");
    if let Some(logs) = details.logs {
        return logs_have_ring(&logs);
    }
    if let [ViewModel::Chain(chain)] = &details.views[..] {
        let is_on_card =
            chain.rows.iter().flat_map(|row| &row.blocks).any(|block| block.card.pointed.is_some());
        // On a phone, the view covers the diagram.
        if is_on_card || width == PHONE.1.0 {
            return is_on_card;
        }
    }

    let strip = details.strip.as_deref();
    let mut cards = strip
        .iter()
        .flat_map(|strip| strip.cards.iter().chain(strip.fork.iter().flat_map(|fork| &fork.cards)));
    controller.send(Command::Pane(Pane::new(width, height - strip.map_or(0, |_| strip_height))));
    let (state, emphasis) = (controller.diagram_state(), &controller.screen.state.emphasis);
    let diagram = ClusterDiagram::on_page(
        controller.simulation(),
        &state,
        emphasis,
        controller.page_context(),
        None,
    );
    let mut places = diagram.clients.iter().zip(&diagram.layout.cards.places);
    match target {
        Target::Balance(_) => places.any(|(client, place)| client.is_pointed && place.is_some()),
        _ => {
            cards.any(|card| card.pointed.is_some())
                || (0..diagram.servers.len())
                    .any(|position| !diagram.with_pointer(String::new(), position, true).is_empty())
        }
    }
}

fn logs_have_ring(logs: &LogRows) -> bool {
    let is_drawn =
        |part, next_index: Option<u64>| part != RowPart::NextIndex || next_index.is_some();
    logs.cells().any(|cell| cell.is_pointed)
        || logs.clients.iter().any(|client| client.is_pointed)
        || logs
            .rows
            .iter()
            .any(|row| row.pointed.is_some_and(|part| is_drawn(part, row.next_index)))
}
