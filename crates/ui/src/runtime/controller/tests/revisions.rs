//! Tests of the engine revision on which the page plays a text, and of a flood on an old one.

use super::tab::{Tab, signed};
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::Command;
use crate::runtime::controller::Start;
use raftbank_bank::base::Revision;
use raftbank_scenario::{Scenario, TextOrigin, play_exactly};

fn notice(tab: &Tab) -> String {
    tab.controller.screen.notice.as_deref().unwrap_or_default().to_owned()
}

#[test]
fn a_lesson_keeps_the_revision_of_its_link_across_a_reload() {
    let mut tab = Tab::open(signed(3), 1);
    let text = "cluster servers=3 leader=S1\nstep \"Time passes.\"\nrun 1s";
    tab.controller.open_copy(text, TextOrigin::Shared(Revision(6)), None, Start::At(0));
    assert_eq!(tab.world().config().rules.revision, Revision(6));
    tab.reload();
    assert!(tab.controller.lesson().is_some());
    assert_eq!(tab.world().config().rules.revision, Revision(6));
}

#[test]
fn a_flood_pauses_the_run_and_is_named() {
    let before_flood = "cluster servers=3 leader=S1 on=signatures off=pre-vote revision=7
        lie S1 two-chains
        disk S1 5s
        Alice: transfer Bob 1 via S1
        run 200ms
        crash S2
        nudge S3";
    let mut tab = Tab::open(signed(3), 1);
    tab.send(Command::Scenario(format!("{before_flood}\nrun 2s").into()));
    assert!(notice(&tab).contains("a flood of messages"), "{}", notice(&tab));

    // The same flood, after the end of a run that was opened.
    let (_, bank) = play_exactly(&Scenario::parse(before_flood).unwrap()).unwrap();
    tab.import(&bank.to_run().to_json(), Origin::File);
    tab.controller.play(true);
    tab.controller.skip_ms(2000);
    assert!(notice(&tab).starts_with("A flood of messages"), "{}", notice(&tab));
    assert!(!tab.controller.is_playing());
}
