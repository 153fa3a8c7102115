//! Plays a file of payments off screen, and shows the bank that results as an imported run.

use super::Controller;
use super::loading::{Loading, STEPS_MAX, STEPS_PER_CLOCK_CHECK};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::model::render_schedule::BLOCKING_MS;
use raftbank_scenario::payment_file::{self, Reading};
use raftbank_scenario::{Player, Preparation};
use raftbank_sim::sim::Config;
use raftbank_sim::sim::history::Moment;
use raftbank_text::sentence;

/// The size of a file that is read at once. A larger one is read after its progress is drawn.
const QUICK_BYTES_MAX: usize = 32_000;

impl Controller {
    /// Starts to play a file of payments.
    pub(crate) fn open_payments(&mut self, text: &str) {
        self.cancel_loading();
        self.uncover_run();
        self.set_loading(Loading::UnreadPayments(text.to_owned()));
        if text.len() <= QUICK_BYTES_MAX {
            self.continue_loading(BLOCKING_MS);
        }
        self.screen.needs_paint = true;
    }

    /// Reads a file for a bank with as many servers and the same opening balance as the visitor's own.
    /// Its other settings could keep a payment from ever being answered.
    pub(super) fn read_payments(&mut self, text: &str) {
        let own = &self.session.own_run().config;
        let config = Config {
            servers: own.members(),
            opening_balance: own.opening_balance,
            ..Config::default()
        };
        match payment_file::read(text).and_then(|reading| Ok((reading.scenario(config)?, reading)))
        {
            Ok((scenario, reading)) => {
                let preparation = Box::new(Preparation::new(scenario, STEPS_MAX).recording());
                self.set_loading(Loading::Payments(preparation, reading));
            }
            Err(error) => self.report_not_opened(sentence(&error.to_string())),
        }
    }

    /// Plays the file of payments that is shown again, as a class would watch it.
    pub(super) fn watch_payments(&mut self) {
        self.start_seek(Moment::Turn(0));
        self.finish_seek();
        self.play(true);
    }

    pub(super) fn continue_payments(
        &mut self,
        mut preparation: Box<Preparation>,
        reading: Reading,
    ) {
        match preparation.advance(STEPS_PER_CLOCK_CHECK) {
            Ok(false) => self.set_loading(Loading::Payments(preparation, reading)),
            Ok(true) => {
                let player = preparation.into_player().expect("a file's scenario has a cluster");
                let run = ImportedRun {
                    caption: Some(result(&player, &reading).into()),
                    ..ImportedRun::new(Origin::Payments, None)
                };
                let history = player.into_history().expect("the preparation was recording");
                self.show_imported(history, RunKind::Imported(run));
                self.play(true);
            }
            Err(error) => self.report_not_opened(sentence(&error.message)),
        }
    }
}

/// Says what became of a file's payments, and how the file was read.
fn result(player: &Player, reading: &Reading) -> String {
    let summary = player.summary(&reading.lines());
    let opening_balance = player.simulation().world().config().opening_balance;
    let mut sentences = vec![
        sentence(&summary.payments),
        format!("Each account opens with {opening_balance}."),
        format!("At the file’s end, {}.", summary.servers.join("; ").replace('\'', "’")),
    ];
    sentences.extend_from_slice(&reading.notes);
    sentences.join(" ")
}
