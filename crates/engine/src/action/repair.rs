//! Asking for a repair is an [`Action::Edit`] that leaves an order on a disk. It has a text of its own.

use super::Action;
use crate::base::ServerId;
use crate::disk::order::{ORDER_KEY, Order, Step};

impl Action {
    /// Repairs a server's disk from the other servers: `repair S2`. A server that is up crashes first.
    pub fn repair(server: ServerId) -> Self {
        Order { step: Step::Requested, rejoin: None }.to_action(server)
    }

    /// The server, if this action asks for its repair.
    pub fn repaired(&self) -> Option<ServerId> {
        let (server, order) = self.order()?;
        (order == Order { step: Step::Requested, rejoin: None }).then_some(server)
    }

    /// The server, if this action asks for its repair or is a later step of one on its disk.
    pub fn repair_step(&self) -> Option<ServerId> {
        self.order().map(|(server, _)| server)
    }

    pub(crate) fn order(&self) -> Option<(ServerId, Order)> {
        let Self::Edit { server, key, value: Some(value) } = self else { return None };
        Some((*server, Order::parse(value).filter(|_| key == ORDER_KEY)?))
    }
}

impl Order {
    pub fn to_action(self, server: ServerId) -> Action {
        Action::Edit { server, key: ORDER_KEY.to_owned(), value: Some(self.to_string()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::parse_action;

    #[test]
    fn a_repair_is_an_edit_with_a_text_of_its_own() {
        let server = ServerId::new(2).unwrap();
        assert_eq!(parse_action("repair S2"), Ok(Action::repair(server)));
        assert_eq!(Action::repair(server).to_string(), "repair S2");
        assert_eq!(Action::repair(server).repaired(), Some(server));
        for other in ["edit S2 repair 'salvage'", "edit S2 state 'requested'", "restart S2"] {
            assert_eq!(parse_action(other).unwrap().repaired(), None, "{other}");
        }
    }
}
