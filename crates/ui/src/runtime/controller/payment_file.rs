//! Plays a file of payments off screen, and shows the bank that results as an imported run.

use super::Controller;
use super::lesson_loader::{BLOCKING_MS, Loading, STEPS_MAX, STEPS_PER_CLOCK_CHECK};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use raftbank_scenario::payment_file::{self, Reading};
use raftbank_scenario::{Player, Preparation, ScenarioError};
use raftbank_sim::sim::history::{History, HistoryReplay, Moment};
use raftbank_sim::sim::{Config, RunError};
use raftbank_text::sentence;

/// A file of payments that is being played.
pub(super) enum PaymentLoad {
    Playing(Box<Preparation>, Reading),
    /// Replaying the run, to record the history that time travel needs.
    Recording {
        replay: Box<HistoryReplay>,
        caption: String,
    },
}

#[derive(Debug, thiserror::Error)]
enum LoadError {
    #[error("{}", .0.message)]
    Play(ScenarioError),
    #[error(transparent)]
    Replay(#[from] RunError),
}

impl PaymentLoad {
    /// Returns the fraction that is done. The two phases take about equally long.
    pub(super) fn progress(&self) -> f64 {
        match self {
            Self::Playing(preparation, _) => preparation.progress() / 2.0,
            Self::Recording { replay, .. } => (1.0 + replay.progress()) / 2.0,
        }
    }
}

impl Controller {
    /// Starts to play a file of payments, with as many servers and the same opening balance as the
    /// visitor's own bank. Its other settings could keep a payment from ever being answered.
    pub(crate) fn open_payments(&mut self, text: &str) {
        self.cancel_loading();
        self.uncover_run();
        let own = &self.session.own_run().config;
        let config = Config {
            servers: own.members(),
            opening_balance: own.opening_balance,
            ..Config::default()
        };
        match payment_file::read(text).and_then(|reading| Ok((reading.scenario(config)?, reading)))
        {
            Ok((scenario, reading)) => {
                let preparation = Box::new(Preparation::new(scenario, STEPS_MAX));
                self.lessons.loading =
                    Some(Loading::Payments(PaymentLoad::Playing(preparation, reading)));
                self.continue_loading(BLOCKING_MS);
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

    /// Does one slice of work, and stores the remainder in `lessons.loading`.
    pub(super) fn continue_payments(&mut self, load: PaymentLoad) {
        match self.advance_payments(load) {
            Ok(rest) => self.lessons.loading = rest.map(Loading::Payments),
            Err(error) => self.report_not_opened(sentence(&error.to_string())),
        }
    }

    fn advance_payments(
        &mut self,
        mut load: PaymentLoad,
    ) -> Result<Option<PaymentLoad>, LoadError> {
        let is_phase_done = match &mut load {
            PaymentLoad::Playing(preparation, _) => {
                preparation.advance(STEPS_PER_CLOCK_CHECK).map_err(LoadError::Play)?
            }
            PaymentLoad::Recording { replay, .. } => replay.advance(STEPS_PER_CLOCK_CHECK)?,
        };
        Ok(match load {
            _ if !is_phase_done => Some(load),
            PaymentLoad::Playing(preparation, reading) => {
                let player =
                    preparation.into_player().expect("a file's scenario sets up a cluster");
                let replay = Box::new(History::replay(player.simulation().to_run())?);
                Some(PaymentLoad::Recording { replay, caption: result(&player, &reading) })
            }
            PaymentLoad::Recording { replay, caption } => {
                let run = ImportedRun {
                    caption: Some(caption.into()),
                    ..ImportedRun::new(Origin::Payments, None)
                };
                self.show_imported(replay.into_history(), RunKind::Imported(run));
                self.play(true);
                None
            }
        })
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
