//! Each server's own copy of the accounts, beside the balances of the committed chain.
//!
//! A server computes its ledger from the blocks that it knows to be committed. So one that is cut off
//! keeps old balances, and one that is down has none.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;

use crate::model::standing::BankChain;
use raftbank_bank::base::{AccountId, Index, ServerId};
use raftbank_bank::server::Server;
use raftbank_sim::sim::Simulation;

/// All balances on one server, for its menu and its inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ServerBalances {
    pub server: ServerId,
    pub standing: Standing,
    pub rows: Vec<(AccountId, Balance)>,
}

/// One client's balance on every server, for its open card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClientBalances {
    pub account: AccountId,
    pub rows: Vec<(ServerId, Balance)>,
}

/// The last block in a server's ledger, compared with the end of the committed chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    Level(Index),
    Differs { own: Index, bank: Index },
    Down,
}

/// One account on one server, compared with the committed chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Balance {
    Same(u64),
    Differs {
        own: u64,
        bank: u64,
    },
    /// No server can tell the balance, and this one knows that it has lost blocks.
    Damaged(u64),
    /// The server is down.
    Absent,
}

impl ServerBalances {
    /// Reads a server's ledger, unless the server is down.
    pub(crate) fn of(simulation: &Simulation, id: ServerId) -> Option<Self> {
        let server = simulation.world().server(id)?;
        let bank = BankChain::of(simulation);
        let standing = match server.applied() {
            own if own == bank.height() => Standing::Level(own),
            own => Standing::Differs { own, bank: bank.height() },
        };
        let row = |account: &AccountId| (*account, Balance::of(Some(server), *account, bank));
        Some(Self { server: id, standing, rows: bank.balances().keys().map(row).collect() })
    }

    /// Returns as many rows without balances, for a server that goes down while its menu is open.
    pub(crate) fn blanked(&self) -> Self {
        let rows = self.rows.iter().map(|(account, _)| (*account, Balance::Absent)).collect();
        Self { server: self.server, standing: Standing::Down, rows }
    }

    pub(crate) fn title(&self) -> String {
        format!("Balances on {}", self.server)
    }

    /// Says which block the balances are from.
    pub(crate) fn note(&self) -> String {
        match self.standing {
            Standing::Level(Index::ZERO) => "opening balances".to_owned(),
            Standing::Level(index) => format!("as of block {index}"),
            Standing::Differs { own, bank } => format!("as of block {own}; the bank is at {bank}"),
            Standing::Down => "down".to_owned(),
        }
    }
}

impl ClientBalances {
    pub(crate) fn of(
        simulation: &Simulation,
        account: AccountId,
        servers: impl Iterator<Item = ServerId>,
    ) -> Self {
        let bank = BankChain::of(simulation);
        let row = |id| (id, Balance::of(simulation.world().server(id), account, bank));
        Self { account, rows: servers.map(row).collect() }
    }

    pub(crate) fn title(&self) -> String {
        format!("{}’s balance on each server", self.account)
    }
}

impl Balance {
    fn of(server: Option<&Server>, account: AccountId, bank: BankChain) -> Self {
        let own = server.and_then(|server| server.committed_ledger().balance(account));
        let lacks_blocks = server.is_some_and(|server| server.raft().is_abstaining());
        match (own, bank.balances().get(&account)) {
            (None, _) => Self::Absent,
            (Some(own), _) if lacks_blocks && bank.balance(account).is_none() => Self::Damaged(own),
            (Some(own), Some(&bank)) if own != bank => Self::Differs { own, bank },
            (Some(own), _) => Self::Same(own),
        }
    }

    pub(crate) fn text(self) -> String {
        match self {
            Self::Same(own) | Self::Damaged(own) | Self::Differs { own, .. } => own.to_string(),
            Self::Absent => "–".to_owned(),
        }
    }

    /// Says why this is not the bank's balance: by naming that, if it is known.
    pub(crate) fn difference(self) -> Option<String> {
        match self {
            Self::Differs { bank, .. } => Some(format!("bank: {bank}")),
            Self::Damaged(_) => Some("damaged".to_owned()),
            Self::Same(_) | Self::Absent => None,
        }
    }
}
