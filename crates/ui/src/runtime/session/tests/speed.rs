//! Tests of the speed across lessons, shared runs and new banks.

use super::browser::{START_AGAIN, Site, show_imported};
use crate::features::timeline::Speed;

#[test]
fn a_shared_runs_speed_stays_with_it_but_a_choice_carries_over() {
    let site = Site::with_bank();
    let mut session = site.open();
    assert_eq!(session.run.speed, Speed::Auto);
    session.choose_speed(Speed::Fixed(7));
    show_imported(&mut session, 2);
    session.run.speed = Speed::Fixed(1);
    show_imported(&mut session, 3);
    assert_eq!(session.run.speed, Speed::Fixed(7));
    session.choose_speed(Speed::Fixed(9));
    session.close_imported();
    assert_eq!(session.run.speed, Speed::Fixed(9));
    site.send(&mut session, START_AGAIN);
    assert_eq!(session.run.speed, Speed::Fixed(9));
}
