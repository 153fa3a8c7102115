//! Tests the diagram as a standalone SVG: exported slides, the projector, and the placeholder shown
//! while the page loads.

use super::overlap::overlaps;
use super::*;
use crate::features::diagram::figure::Figure;
use crate::model::share_options::{SHAPES, ShareOptions};

/// Extracts every text of an SVG with its font size.
pub(crate) fn texts(svg: &str) -> Vec<(String, f64)> {
    let texts = svg.split("<text").skip(1).map(|text| {
        let size = text.split("font-size=\"").nth(1).and_then(|rest| rest.split('"').next());
        let words = text.split('>').nth(1).and_then(|rest| rest.split('<').next());
        let size = size.and_then(|size| size.parse().ok()).expect("each has a size");
        (words.unwrap_or_default().to_owned(), size)
    });
    texts.collect()
}

#[test]
fn slide_text_is_large_enough() {
    let mut simulation = simulation(5, 42);
    run_ms(&mut simulation, 2_000);
    simulation
        .act(Action::Isolate { server: leader_of(&simulation) })
        .expect("the action is accepted");
    run_ms(&mut simulation, 600);
    let caption = "Two servers lead, but only one of them can commit a payment, since only one has a majority.";
    for (shape, format) in SHAPES.iter().enumerate() {
        let options =
            ShareOptions { shape, has_key: true, has_caption: true, ..Default::default() };
        let figure = options.figure(caption);
        let svg = figure.svg(&simulation);
        let pane = figure.state.pane;
        let scale = f64::from(format.width) / f64::from(pane.width);
        for (text, size) in texts(&svg) {
            let pixels = size * scale;
            assert!(pixels >= 25.0, "“{text}” has {pixels} pixels in {}", format.name);
        }
        let labels: Vec<String> = texts(&svg).into_iter().map(|(text, _)| text).collect();
        assert!(labels.iter().any(|text| text == "election timeout"), "{labels:?}");
        assert!(caption.ends_with(labels.last().expect("there is text")), "{labels:?}");
    }
}

#[test]
fn nothing_overlaps_on_a_projector() {
    for seed in 1..20 {
        let mut simulation = simulation(3 + 2 * (seed % 3) as u8, seed);
        run_ms(&mut simulation, 1_500 + 37 * seed);
        if seed % 2 == 0 {
            let server = server(1 + (seed % 3) as u8);
            simulation.act(Action::Isolate { server }).expect("the action is accepted");
            run_ms(&mut simulation, 500);
        }
        for (width, height) in [(1920, 1080), (1920, 800), (1280, 720), (1080, 1080)] {
            let diagram_state = DiagramState {
                pane: Pane::new(width, height).for_projector(),
                ..DiagramState::default()
            };
            let diagram =
                ClusterDiagram::of(&simulation, &diagram_state, &Emphasis::default(), None);
            assert!(diagram.layout.fits, "no room: {:?}", diagram.layout.needs);
            assert_eq!(
                overlaps(&diagram),
                Vec::<String>::new(),
                "seed {seed}, {width} by {height}"
            );
        }
    }
}

#[test]
fn clients_can_be_left_out() {
    let mut simulation = simulation(5, 42);
    run_ms(&mut simulation, 2_000);
    let emphasis = Emphasis { is_without_clients: true, ..Emphasis::default() };
    let svg = Figure { emphasis, ..Figure::default() }.svg(&simulation);
    assert!(!svg.contains("Alice") && svg.contains("S5"));
}

#[test]
fn placeholder_svgs_match_a_new_bank() {
    let mut bank = simulation(5, 42);
    // The page skips most of the time before the first election.
    run_ms(&mut bank, 282);
    let still = |width, height| {
        let diagram_state =
            DiagramState { pane: Pane::new(width, height), ..DiagramState::default() };
        Figure { state: diagram_state, ..Figure::default() }.svg(&bank) + "\n"
    };
    expect_test::expect_file!["../../../../../../www/icons/still.svg"].assert_eq(&still(928, 424));
    expect_test::expect_file!["../../../../../../www/icons/still-narrow.svg"]
        .assert_eq(&still(390, 356));
}

#[test]
fn the_spotlight_dims_other_servers_and_clients() {
    use raftbank_bank::base::{ClientId, Endpoint};
    let mut simulation = simulation(3, 42);
    run_ms(&mut simulation, 2_000);
    let dimmed = |diagram: ClusterDiagram| {
        let servers =
            diagram.servers.iter().filter(|mark| mark.is_dimmed).map(|mark| mark.id.to_string());
        let clients =
            diagram.clients.iter().filter(|mark| mark.is_dimmed).map(|mark| mark.id.to_string());
        servers.chain(clients).collect::<Vec<_>>().join(" ")
    };
    let highlighted =
        vec![Endpoint::Server(server(1)), Endpoint::Client(ClientId::new(2).expect("Bob"))];
    let emphasis = Emphasis { highlighted, ..Emphasis::default() };
    assert_eq!(dimmed(diagram(&simulation)), "");
    assert_eq!(
        dimmed(ClusterDiagram::of(&simulation, &DiagramState::default(), &emphasis, None)),
        "S2 S3 Alice Carol"
    );

    step_until(&mut simulation, |simulation| {
        simulation.world().in_flight().any(|(_, flight)| flight.to == Endpoint::Server(server(3)))
    });
    let (message, _) = simulation.world().in_flight().last().expect("one is in flight");
    let diagram_state =
        DiagramState { selection: Some(Selection::Message(message)), ..DiagramState::default() };
    assert_eq!(
        dimmed(ClusterDiagram::of(&simulation, &diagram_state, &emphasis, None)),
        "S1 Alice Bob Carol"
    );
}

#[test]
fn blocks_show_their_index_and_in_a_raft_lesson_their_term() {
    let mut simulation = simulation(3, 42);
    run_ms(&mut simulation, 2_000);
    crate::testing::act(&mut simulation, "Alice: transfer Bob 1");
    step_until(&mut simulation, |simulation| {
        Motion::of(simulation, &diagram(simulation)).marks.iter().any(|mark| mark.number == 2)
    });
    let labels = texts(&Figure::default().svg(&simulation));
    assert!(labels.iter().any(|(text, _)| text == "Store block 2"), "{labels:?}");
    let count = |label: &str| labels.iter().filter(|(text, _)| text == label).count();
    assert_eq!((count("1"), count("2") > 0, count("t")), (3, true, 0), "{labels:?}");

    let emphasis = Emphasis { is_about_raft: true, ..Emphasis::default() };
    let svg = Figure { emphasis, ..Figure::default() }.svg(&simulation);
    // All three have block 1, and the leader block 2.
    assert_eq!(svg.matches("t<tspan>1</tspan>").count(), 4);
    let labels: Vec<String> = texts(&svg).into_iter().map(|(text, _)| text).collect();
    assert!(labels.contains(&"2".to_owned()), "the leader's block has its index: {labels:?}");
}
