//! Tests that Settings applies every edit or refuses it in view, and costs no bank.

use super::browser::{Browser, act};
use crate::features::settings::edits::Refusal;
use crate::features::settings::form::Form;
use crate::features::settings::view::{FormView, Pending, SettingsView};
use crate::model::command::SettingsCommand::{
    Apply, Choose, Edit, EditSeed, FitTimeouts, UseDefaults,
};
use crate::model::command::settings::Field;
use crate::model::command::{Command, SettingsCommand, Travel};
use crate::model::selection::Panel;
use crate::model::settings::Choice;
use crate::platform::address::Display;
use crate::runtime::controller::Controller;
use crate::runtime::session::tests::browser::{
    Site, balance, small_config, stored_balances, used_bank,
};
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::{Action, Config};

const FAST: Choice = Choice::Delay { min: Span::ms(10), max: Span::ms(30) };
const MEDIUM: Choice = Choice::Delay { min: Span::ms(100), max: Span::ms(300) };
const SLOW: Choice = Choice::Delay { min: Span::secs(1), max: Span::secs(5) };

struct Settings {
    site: Site,
    controller: Controller,
}

impl Settings {
    /// Opens Settings in a saved bank, in which Alice has 70 left.
    fn open() -> Self {
        let (site, session) = used_bank();
        let controller = Controller::new(session, Display::Page, Box::<Browser>::default());
        let mut settings = Self { site, controller };
        settings.show(Panel::Settings);
        settings
    }

    fn reload(&mut self) {
        self.controller =
            Controller::new(self.site.open(), Display::Page, Box::<Browser>::default());
        self.show(Panel::Settings);
    }

    fn show(&mut self, panel: Panel) {
        self.controller.send(Command::Show(Some(panel)));
    }

    /// Sends the commands, and only then lets the archive reply.
    fn press(&mut self, commands: impl IntoIterator<Item = SettingsCommand>) {
        for command in commands {
            self.controller.send(Command::Settings(command));
        }
        assert_eq!(self.controller.switch(|session| self.site.settle(session)), []);
    }

    fn form(&self) -> FormView {
        match self.controller.settings_view().unwrap() {
            SettingsView::Overview { form, .. } | SettingsView::Section { form, .. } => form,
            SettingsView::Rules { .. } => panic!("the rules have no form"),
        }
    }

    fn refusal(&self) -> Option<Refusal> {
        let FormView { rows, fields, .. } = self.form();
        rows.into_iter().flat_map(|row| row.fields).chain(fields).find_map(|view| view.refusal)
    }

    #[track_caller]
    fn says(&self, words: &str) {
        assert!(self.form().note.contains(words), "{}", self.form().note);
    }

    /// Returns the settings in effect. Their rules hold the bank's identity.
    fn config(&self) -> Config {
        let world = self.controller.simulation().world();
        Config { network: *world.channel().settings(), ..world.config().clone() }
    }

    /// Asserts that a payment is committed within a minute at Auto speed.
    #[track_caller]
    fn pay(&mut self) {
        let before = balance(&self.controller.session);
        self.controller.send(act("Alice: transfer Bob 1"));
        self.controller.send(Command::Play(true));
        let is_paid = (0..1_200).any(|_| {
            self.controller.frame(50.0);
            balance(&self.controller.session) < before
        });
        assert!(is_paid, "at {} with {:?}", self.controller.now(), self.config());
    }
}

fn edit(field: Field, text: &str) -> SettingsCommand {
    Edit(field, text.to_owned())
}

#[test]
fn the_timeouts_follow_the_delay_there_and_back() {
    let mut settings = Settings::open();
    settings.press([Choose(Choice::Servers(3)), Choose(SLOW)]);
    settings.says("stays in Your banks");
    settings.press([Apply]);
    let Config { rules, difficulty, attempts_per_second, .. } = settings.config();
    assert_eq!(
        settings.config(),
        Config { rules, difficulty, attempts_per_second, ..Config::original() }
    );

    settings.reload();
    settings.press([Choose(FAST), Apply]);
    assert_eq!(settings.config(), Config { rules: settings.config().rules, ..small_config() });
}

#[test]
fn a_bank_with_any_delay_pays_and_replaces_its_leader() {
    for (min, max) in
        [("100", "300"), ("150", "150"), ("300", "500"), ("1s", "5s"), ("10", "5s"), ("60s", "60s")]
    {
        let mut settings = Settings::open();
        settings.press([edit(Field::DelayMin, min), edit(Field::DelayMax, max), Apply]);
        assert_ne!(settings.config().network, small_config().network);
        settings.pay();
        let server = settings.controller.simulation().world().leader().unwrap();
        settings.controller.send(Command::Act(Action::Crash { server }));
        settings.pay();
    }
}

#[test]
fn a_double_press_starts_one_bank() {
    let mut settings = Settings::open();
    settings.press([Choose(Choice::Servers(4)), EditSeed("9".to_owned()), Apply, Apply]);
    let started = settings.config();
    settings.press([Apply]);
    settings.says("Your old bank is kept");
    assert_eq!(settings.config(), started);
    assert_eq!((started.servers, settings.controller.simulation().world().seed()), (4, 9));
    assert_eq!(stored_balances(&settings.site), [100, 70]);
}

#[test]
fn a_delay_that_the_timeouts_allow_applies_at_once() {
    let mut settings = Settings::open();
    settings.press([Choose(MEDIUM), Choose(MEDIUM)]);
    settings.says("Applied to the running bank");
    assert_eq!(settings.config().network.delay_max, Span::ms(300));
    assert_eq!(balance(&settings.controller.session), 70);

    // The past and a reload both have the old delay, and the panel shows that.
    settings.controller.send(Command::Travel(Travel::To(Time(1_000_000))));
    settings.says("runs with these settings");
    assert_eq!(settings.form().rows[1].chosen, FAST);
    settings.reload();
    assert_eq!(settings.form().rows[1].chosen, FAST);
}

#[test]
fn timeouts_that_were_set_stay_and_a_refusal_offers_longer_ones() {
    let mut settings = Settings::open();
    settings.press([edit(Field::ElectionMax, "700"), Apply]);
    settings.reload();
    settings.press([Choose(SLOW)]);
    let Refusal { field, cure, .. } = settings.refusal().unwrap();
    assert_eq!((field, cure.as_deref()), (Field::DelayMax, Some("Use timeouts of 10–20\u{a0}s")));
    assert_eq!(settings.config().election_timeout_max, Span::ms(700));
    settings.press([FitTimeouts, Apply]);
    assert_eq!(settings.config().election_timeout_max, Span::secs(20));
}

#[test]
fn every_value_is_applied_or_refused_at_its_field() {
    let huge = "9".repeat(40);
    for field in Field::NUMBERS.into_iter().chain([Field::History]) {
        let mut settings = Settings::open();
        // For one field or another, each of the plain numbers contradicts a second setting.
        for text in ["", "-1", &huge, "0", "1", "20", "5000", "60000"] {
            let before = settings.config();
            settings.press([edit(field, text)]);
            let pending = settings.form().pending;
            // The refusal must reach a panel that does not have the field.
            settings.show(Panel::Members);
            settings.show(Panel::Settings);
            settings.press([Apply]);

            let after = settings.config();
            match (settings.refusal(), pending) {
                (Some(refusal), _) => {
                    assert_eq!((refusal.field, &after), (field, &before), "{text}")
                }
                (None, Pending::Nothing) => settings.says("nothing to apply"),
                (None, Pending::Network) => settings.says("Applied"),
                (None, Pending::NewBank) => settings.says("A new bank has started"),
            }
            if settings.refusal().is_none() {
                assert_eq!(Form::of(&after).text(field), text, "{field:?}");
            }
            settings.press([SettingsCommand::Cancel]);
        }
        assert!(stored_balances(&settings.site).contains(&70), "{field:?}");
    }
}

#[test]
fn a_bad_seed_is_refused_in_any_panel() {
    let mut settings = Settings::open();
    for text in ["", "-1", "18446744073709551616"] {
        settings.press([EditSeed(text.to_owned()), Apply]);
        settings.says("Nothing was changed");
        assert!(settings.form().seed.unwrap().error.is_some(), "{text}");
    }
}

#[test]
fn the_defaults_of_one_panel_leave_the_others_alone() {
    let mut settings = Settings::open();
    settings.press([Choose(SLOW), edit(Field::Clients, "8"), edit(Field::Heartbeat, "70"), Apply]);
    let custom = settings.config();
    settings.show(Panel::Timing);
    settings.press([UseDefaults, Apply]);
    let rules = settings.config().rules;
    assert_eq!(settings.config(), Config { heartbeat_interval: Span::secs(1), rules, ..custom });
}

#[test]
fn closing_settings_drops_the_edits() {
    let mut settings = Settings::open();
    settings.press([Choose(SLOW)]);
    settings.controller.send(Command::Select(None));
    settings.show(Panel::Settings);
    assert_eq!(settings.form().pending, Pending::Nothing);
}

#[test]
fn a_challenge_refuses_a_delay_and_a_new_bank_there_is_not_saved() {
    let mut settings = Settings::open();
    settings.controller.open_lesson("two_leaders", 0);
    settings.show(Panel::Settings);
    settings.press([Choose(MEDIUM)]);
    settings.says("switched off in this challenge");
    settings.press([Choose(Choice::Servers(2))]);
    settings.says("Your own bank is unchanged");
    settings.press([Apply]);
    assert_eq!(settings.config().servers, 2);
    assert_eq!(stored_balances(&settings.site), [70]);
}
