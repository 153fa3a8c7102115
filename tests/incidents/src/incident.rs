//! The incidents, as scripts that work for every product.

use crate::cluster::{Cluster, poll};
use crate::error::Result;
use crate::node::FOUNDERS;
use crate::product::Product;
use crate::truth::{ProcessState, Truth, now_us};
use clap::ValueEnum;
use std::path::Path;
use std::time::Duration;
use std::{fs, thread};

/// The time between two steps of an incident.
const STEP: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Incident {
    /// No fault.
    Calm,
    /// The leader is killed, and started again after an election.
    KillLeader,
    /// A follower is killed and started again.
    KillFollower,
    /// The leader's process is suspended until there is another leader.
    Pause,
    /// The leader and a follower are down for 12 seconds.
    TwoDown,
    /// Both followers are down for 12 seconds.
    FollowersDown,
    /// Both followers are killed, and the logs end 30 seconds later.
    NoRecovery,
    /// A follower is killed, and started with an empty disk.
    Wipe,
    /// Each server is shut down and started again, the leader last.
    RollingRestart,
    /// A fourth server is added, and a follower is removed.
    Membership,
    /// The leader is asked to transfer its leadership.
    Handover,
}

impl Incident {
    /// Stages the incident on a new cluster, whose logs go into this folder.
    pub fn stage(self, product: Product, logs: &Path) -> Result<Truth> {
        let mut cluster = Cluster::start(product, logs)?;
        let leader = settle(&mut cluster)?;
        cluster.truth.subjects = self.play(&mut cluster, leader)?;
        if self != Self::NoRecovery {
            settle(&mut cluster)?;
        }
        cluster.finish()
    }

    /// Runs the script, and returns the servers that it affected.
    fn play(self, cluster: &mut Cluster, leader: usize) -> Result<Vec<usize>> {
        let [follower, other] = [1, 2].map(|step| (leader + step) % FOUNDERS);
        match self {
            Self::Calm => Ok(Vec::new()),
            Self::KillLeader => kill(cluster, leader, leader),
            Self::KillFollower => kill(cluster, follower, leader),
            Self::Pause => pause(cluster, leader),
            Self::TwoDown => lose_majority(cluster, [leader, follower]),
            Self::FollowersDown => lose_majority(cluster, [follower, other]),
            Self::NoRecovery => Ok(kill_two(cluster, [follower, other], 10 * STEP)),
            Self::Wipe => wipe(cluster, follower),
            Self::RollingRestart => restart(cluster, [follower, other, leader]),
            Self::Membership => replace(cluster, follower, leader),
            Self::Handover => hand_over(cluster, leader, follower),
        }
    }
}

/// Lets the cluster work for a while, and returns its leader.
fn settle(cluster: &mut Cluster) -> Result<usize> {
    cluster.wait_for_leader()?;
    thread::sleep(STEP);
    cluster.wait_for_leader()
}

fn kill(cluster: &mut Cluster, server: usize, leader: usize) -> Result<Vec<usize>> {
    cluster.kill(server);
    if server == leader {
        cluster.record_election()?;
    }
    settle(cluster)?;
    cluster.start_server(server)?;
    Ok(vec![server])
}

fn pause(cluster: &mut Cluster, leader: usize) -> Result<Vec<usize>> {
    cluster.signal(leader, "STOP", ProcessState::Paused)?;
    cluster.record_election()?;
    settle(cluster)?;
    cluster.signal(leader, "CONT", ProcessState::Running)?;
    Ok(vec![leader])
}

fn kill_two(cluster: &mut Cluster, servers: [usize; 2], wait: Duration) -> Vec<usize> {
    servers.into_iter().for_each(|server| cluster.kill(server));
    let start = now_us();
    thread::sleep(wait);
    cluster.truth.outages.push(start..now_us());
    servers.into()
}

fn lose_majority(cluster: &mut Cluster, servers: [usize; 2]) -> Result<Vec<usize>> {
    kill_two(cluster, servers, 4 * STEP);
    servers.into_iter().try_for_each(|server| cluster.spawn(server))?;
    servers.into_iter().try_for_each(|server| cluster.activate(server))?;
    Ok(servers.into())
}

fn wipe(cluster: &mut Cluster, server: usize) -> Result<Vec<usize>> {
    cluster.kill(server);
    fs::remove_dir_all(&cluster.nodes[server].folder)?;
    thread::sleep(STEP);
    cluster.start_server(server)?;
    Ok(vec![server])
}

fn restart(cluster: &mut Cluster, servers: [usize; FOUNDERS]) -> Result<Vec<usize>> {
    for server in servers {
        cluster.stop(server, "TERM")?;
        cluster.start_server(server)?;
        settle(cluster)?;
    }
    Ok(servers.into())
}

fn replace(cluster: &mut Cluster, old: usize, leader: usize) -> Result<Vec<usize>> {
    let (driver, nodes, new) = (cluster.driver.clone(), cluster.nodes.clone(), FOUNDERS);
    poll("a member is added", || driver.add(&nodes[leader], &nodes[new]))?;
    cluster.start_server(new)?;
    cluster.wait_for_voters(FOUNDERS + 1)?;
    settle(cluster)?;
    // A removed server may stop by itself.
    cluster.record(old, ProcessState::Changing);
    poll("a member is removed", || driver.remove(&nodes[leader], &nodes[old]))?;
    thread::sleep(STEP);
    cluster.stop(old, "INT")?;
    cluster.wait_for_voters(FOUNDERS)?;
    Ok(vec![new, old])
}

fn hand_over(cluster: &mut Cluster, leader: usize, to: usize) -> Result<Vec<usize>> {
    let (driver, nodes) = (&cluster.driver, &cluster.nodes);
    poll("the transfer is accepted", || driver.hand_over(&nodes[leader], &nodes[to]))?;
    Ok(vec![leader])
}
