//! Tests of a server's menu: its entries, what they do, and when it opens and closes.

use super::super::browser::{act, open};
use crate::features::diagram::ClusterDiagram;
use crate::model::actor::Actor;
use crate::model::command::{Command, ServerMenuCommand};
use crate::model::selection::{Panel, Selection};
use crate::model::shortcuts::Shortcut;
use crate::runtime::controller::Controller;
use crate::testing::play;
use raftbank_bank::base::ServerId;
use raftbank_scenario::library::{Chapter, TOUR};
use raftbank_sim::sim::Action;

fn five_servers() -> Controller {
    let mut controller = open();
    controller.session.run.branches = play("cluster servers=5 leader=S1");
    controller
}

fn id(server: &str) -> ServerId {
    server.parse().unwrap()
}

fn press(controller: &mut Controller, server: &str) {
    controller.send(Command::ServerMenu(ServerMenuCommand::Open(id(server))));
}

fn labels(controller: &Controller) -> Vec<String> {
    controller.shown_server_menu().unwrap().entries.into_iter().map(|entry| entry.label).collect()
}

/// Presses a server and one of its entries. Returns the actions that this has taken.
fn choose(controller: &mut Controller, server: &str, label: &str) -> Vec<String> {
    let before = controller.simulation().world().actions().len();
    press(controller, server);
    let entries = controller.shown_server_menu().unwrap().entries;
    controller.send(entries.into_iter().find(|entry| entry.label == label).expect(label).command);
    assert_eq!(controller.shown_server_menu(), None);
    assert_eq!(controller.screen.notice, None);
    let actions = &controller.simulation().world().actions()[before..];
    actions.iter().map(|stamped| stamped.action.to_string()).collect()
}

#[test]
fn each_move_is_one_action_and_the_last_one_heals() {
    let controller = &mut five_servers();
    let moves = [("S2", "Cut off"), ("S4", "Join S2"), ("S5", "Cut off")];
    for (server, label) in moves {
        assert_eq!(choose(controller, server, label).len(), 1, "{label}");
    }
    press(controller, "S4");
    assert_eq!(
        labels(controller),
        ["Crash S4", "Cut off", "Join S1 and S3", "Join S5", "Time out now", "Inspect"]
    );
    assert_eq!(choose(controller, "S5", "Crash S5"), ["crash S5"]);
    press(controller, "S5");
    assert_eq!(labels(controller), ["Restart S5", "Join S1 and S3", "Join S2 and S4", "Inspect"]);

    choose(controller, "S2", "Join S1 and S3");
    choose(controller, "S4", "Join S1, S2 and S3");
    assert_eq!(choose(controller, "S5", "Join S1, S2, S3 and S4"), ["heal"]);
    assert_eq!(controller.layers().selection(), None, "the result stays in view");
}

#[test]
fn joining_leaves_the_cut_links_of_other_servers() {
    let controller = &mut five_servers();
    controller.send(act("isolate S5"));
    controller.send(act("cut S1 -> S2"));
    choose(controller, "S5", "Join S1, S2, S3 and S4");
    assert_eq!(controller.simulation().world().channel().cuts().count(), 1);
}

#[test]
fn an_entry_that_ceases_to_apply_keeps_its_place() {
    let controller = &mut five_servers();
    press(controller, "S2");
    controller.try_act(Action::Crash { server: id("S2") }, Actor::Api).unwrap();
    assert_eq!(labels(controller), ["Crash S2", "Cut off", "Time out now", "Inspect"]);
    let entries = controller.shown_server_menu().unwrap().entries;
    let enabled: Vec<bool> = entries.iter().map(|entry| entry.is_enabled).collect();
    assert_eq!(enabled, [false, true, false, true]);
}

#[test]
fn an_open_inspector_follows_and_escape_closes_the_menu_first() {
    let controller = &mut five_servers();
    choose(controller, "S1", "Inspect");
    press(controller, "S2");
    press(controller, "S2");
    assert_eq!(controller.server_with_menu(), Some(id("S2")));
    controller.send(Command::Shortcut(Shortcut::Back, None));
    assert_eq!(controller.server_with_menu(), None);
    assert_eq!(controller.layers().selection(), Some(Selection::Server(id("S2"))));
}

#[test]
fn keys_act_on_the_server_whose_menu_is_open() {
    let controller = &mut five_servers();
    press(controller, "S3");
    for first in ["Restart S3", "Crash S3"] {
        controller.send(Command::Shortcut(Shortcut::Power, None));
        assert_eq!(labels(controller)[0], first);
    }
}

#[test]
fn the_tour_begins_with_one_server_that_has_nobody_to_be_cut_off_from() {
    let controller = &mut open();
    controller.open_lesson(TOUR, 0);
    let page = controller.page_context();
    let state = &controller.screen.state;
    let diagram = ClusterDiagram::on_page(
        controller.simulation(),
        &state.diagram(),
        &state.emphasis,
        page,
        None,
    );
    assert_eq!(diagram.servers.len(), 1);
    press(controller, "S1");
    assert_eq!(labels(controller), ["Crash S1", "Inspect"]);
}

#[test]
fn a_challenge_offers_what_it_allows_or_else_the_inspector() {
    let mut without_menu = 0;
    for lesson in Chapter::Challenges.lessons() {
        let controller = &mut open();
        controller.open_lesson(lesson.name, 0);
        press(controller, "S1");
        if controller.server_with_menu().is_none() {
            assert_eq!(controller.layers().selection(), Some(Selection::Server(id("S1"))));
            without_menu += 1;
        }
        for entry in controller.server_menu(id("S1")).entries {
            if let Command::Act(action) = entry.command {
                assert!(controller.allows(&[action]), "{}: {}", lesson.name, entry.label);
            }
        }
    }
    assert!(without_menu > 0);
}

#[test]
fn the_menu_the_inspector_the_palette_and_the_keys_do_the_same() {
    let damage = Action::Edit {
        server: id("S2"),
        key: "block/1".to_owned(),
        value: Some("nonsense".to_owned()),
    };
    for (faults, words, shortcut) in [
        (vec![], "Crash", Shortcut::Power),
        (vec![], "Cut off", Shortcut::Isolate),
        (vec![act("crash S2")], "Restart", Shortcut::Power),
        (vec![act("crash S2")], "Cut off", Shortcut::Isolate),
        (vec![act("pause S2")], "Resume", Shortcut::Power),
        (vec![act("crash S2"), Command::Act(damage), act("restart S2")], "Repair", Shortcut::Power),
    ] {
        let controller = &mut five_servers();
        controller.skip_ms(500);
        for fault in faults {
            let Command::Act(action) = fault else { unreachable!() };
            controller.act(action);
        }
        let selection = Some(Selection::Server(id("S2")));
        controller.send(Command::Select(selection));
        let mut entries = controller.server_menu(id("S2")).entries.into_iter();
        let command = entries.find(|entry| entry.label.starts_with(words)).expect(words).command;

        let buttons = &controller.inspector().unwrap().actions;
        let button = buttons.iter().find(|button| button.label.starts_with(words)).expect(words);
        assert_eq!((&button.commands[0], button.key.is_some()), (&command, true), "{words}");
        let mut palette = controller.palette();
        palette.set_text("S2".to_owned());
        assert!(palette.found.iter().any(|found| found.entry.command == command), "{words}");
        assert_eq!(controller.command_for(shortcut, None).as_ref(), Some(&command));

        controller.send(command);
        assert_eq!(controller.layers().selection(), selection, "the inspector stays");
    }
}

#[test]
fn an_entry_closes_a_panel_but_a_new_version_does_not_close_the_menu() {
    let controller = &mut five_servers();
    controller.send(act("pause S2"));
    controller.send(Command::Show(Some(Panel::Help)));
    press(controller, "S2");
    controller.send(Command::OfferNewVersion);
    assert_eq!(controller.server_with_menu(), Some(id("S2")));
    choose(controller, "S2", "Resume S2");
    assert_eq!(controller.layers().panel(), None);
}
