//! Tests that the released narrator still fills the released fields.

use super::guest::{Guest, Origin};
use super::{Scene, Teller, Tempo, Tone, receipt};
use crate::model::command::Command;
use crate::testing::{play, play_to_end};
use raftbank_sim::sim::Simulation;

fn scene(simulation: &Simulation) -> Scene<'_> {
    Scene {
        simulation,
        looks_back: false,
        tempo: Tempo::STILL,
        at_ms: 0.0,
        lesson: None,
        is_projector: false,
        banners: &[],
        opening: None,
        guest: None,
        undone: None,
        is_frame: false,
    }
}

#[test]
fn a_bank_a_shared_run_and_a_receipt_have_their_fields() {
    let (bank, mut teller) = (play("cluster leader=S1"), Teller::default());
    let own = teller.voice(&Scene { undone: Some("Done."), ..scene(bank.shown()) });
    assert!(
        own.says.contains("S1") && own.has_tracker && own.why.is_some() && own.actions.is_some()
    );
    assert_eq!(own.foot.ways[0].command, Command::Undo);

    let guest = Guest {
        origin: Origin::Link,
        name: Some("A fork".into()),
        caption: None,
        warning: Some("It differs.".into()),
        cover_until: None,
    };
    let shared = teller.voice(&Scene { guest: Some(&guest), ..scene(bank.shown()) });
    assert_eq!(shared.who, "A shared run: A fork");
    assert_eq!(shared.leave, Some(("Leave", Command::Return)));
    assert_eq!(shared.because, Some(("Careful.", "It differs.".to_owned())));

    teller.receipt = Some(receipt::voice(bank.shown().world(), "{}"));
    assert_eq!(teller.voice(&scene(bank.shown())).says, "This receipt proves nothing.");
}

#[test]
fn an_alarm_comes_first_until_it_is_heard() {
    let lesson = raftbank_engine::scenario::library::find("to_forget_is_to_lie").unwrap();
    let (broken, mut teller) = (play_to_end(lesson.text()), Teller::default());
    let alarm = teller.voice(&scene(&broken));
    assert_eq!((alarm.tone, alarm.comes_first, alarm.rules_off), (Tone::Alarm, true, 1));
    let Some(("Close", Command::HearPromise(event))) = alarm.leave else { panic!("{alarm:?}") };
    teller.hear(event);
    assert_eq!(teller.voice(&scene(&broken)).tone, Tone::Live);
}
