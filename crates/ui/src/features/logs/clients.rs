//! The clients' lines below the logs, which stand for their cards.

use crate::features::clients::{Account, Line};
use raftbank_bank::base::ClientId;
use raftbank_scenario::Target;
use raftbank_sim::sim::Simulation;

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ClientLine {
    pub client: ClientId,
    /// The committed balance, unless no server can tell it.
    pub balance: Option<u64>,
    /// The state of its latest request.
    pub line: Option<Line>,
    pub is_pointed: bool,
}

impl ClientLine {
    /// Lists the clients that have made a request or been paid, and one that is pointed at.
    pub(super) fn all(simulation: &Simulation, pointed: Option<Target>) -> Vec<Self> {
        let line = |client: ClientId| {
            let account = Account::of(simulation, client);
            let line = account.lines(None, &[]).first().copied();
            let is_pointed = pointed.is_some_and(|target| target.is_balance_of(client));
            let takes_part = line.is_some() || account.as_of().is_some() || is_pointed;
            takes_part.then_some(Self { client, balance: account.balance, line, is_pointed })
        };
        simulation.world().clients().filter_map(|client| line(client.id())).collect()
    }
}
