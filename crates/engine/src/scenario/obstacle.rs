//! Says in a sentence why a goal has not been reached.

use super::Past;
use super::condition::{Condition, Standing};
use crate::bank::RequestId;
use crate::client::Status;
use crate::sim::World;

impl Condition {
    /// What stands in the way of a condition that does not hold.
    pub(super) fn obstacle(&self, world: &World, past: &Past) -> String {
        let holds = |it: &&Self| it.holds(world, past);
        match self {
            Self::All(all) => match all.iter().find(|it| !holds(it)) {
                Some(missing) => missing.obstacle(world, past),
                None => String::new(),
            },
            Self::Any(any) => {
                let near = |it: &&Self| match it {
                    Self::All(all) => all.iter().filter(holds).count(),
                    _ => 0,
                };
                // Of several that are equally near, the first is named.
                let nearest = any.iter().rev().max_by_key(near);
                nearest.map_or_else(String::new, |it| it.obstacle(world, past))
            }
            Self::Not(it) => match **it {
                Self::Server(server, Standing::Leads) => format!("{server} still leads."),
                _ => format!("It is still so that {it}."),
            },
            Self::NoLeader => leaders(world, ""),
            Self::Leader | Self::Server(_, Standing::Leads) => leaders(world, "Only "),
            Self::Server(server, Standing::Dropped(_)) => format!("{server} has dropped no block."),
            Self::Request(id, _) => answer(world, *id),
            Self::Broken(property) => format!("This still holds: {}", property.meaning()),
            _ => format!("'{self}' is not so."),
        }
    }
}

fn leaders(world: &World, only: &str) -> String {
    let leaders: Vec<String> = world.leaders().map(|server| server.id().to_string()).collect();
    match &leaders[..] {
        [] => "Nobody leads.".to_owned(),
        [one] => format!("{only}{one} leads."),
        several => format!("{} lead.", several.join(" and ")),
    }
}

fn answer(world: &World, id: RequestId) -> String {
    let client = id.client;
    let requests = world.client(client).map(|client| client.requests()).unwrap_or_default();
    match requests.iter().find(|request| request.request.id == id).map(|it| &it.status) {
        None => format!("{client} has asked for nothing."),
        Some(Status::Pending) => format!("{client} is still waiting."),
        Some(Status::Done { verdict, .. }) => format!("{client} got this answer: {verdict}."),
    }
}
