//! The faults that are staged on a real cluster, such as killing or isolating its leader.
//!
//! Each incident is a script that works for every product. It starts from a cluster with a leader,
//! and returns its *subjects*: the servers that it affected, which a right report names.

use crate::cluster::{Cluster, poll};
use crate::error::Result;
use crate::network::{Fault, Link};
use crate::node::FOUNDERS;
use crate::product::Product;
use crate::truth::{ProcessState, Truth, now_us};
use clap::ValueEnum;
use std::path::Path;
use std::time::Duration;
use std::{fs, thread};

/// The time between two steps of an incident.
const STEP: Duration = Duration::from_secs(3);

/// A fault to stage. `is_of_network` relies on the order: faults of links come last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub(crate) enum Incident {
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
    /// A follower's links hold all bytes for 18 seconds.
    CutFollower,
    /// The leader's links hold all bytes, until 15 seconds after there is another leader.
    CutLeader,
    /// The same, but its connections are closed.
    CloseLeader,
    /// The leader is cut off until the logs end.
    CutForGood,
    /// All links hold all bytes for 18 seconds.
    CutAll,
    /// The link between the leader and one follower holds all bytes for 18 seconds.
    CutLink,
    /// For 18 seconds, nothing that the leader sends arrives.
    MuteLeader,
    /// For 18 seconds, nothing arrives at the leader.
    DeafLeader,
    /// For 18 seconds, nothing arrives at a follower.
    DeafFollower,
    /// The first leader's links break four times, for three election timeouts each.
    Flapping,
    /// For 30 seconds, every link takes an election timeout and a half.
    SlowLinks,
}

impl Incident {
    /// Whether only links fail, while all servers keep running.
    pub(crate) fn is_of_network(self) -> bool {
        self >= Self::CutFollower
    }

    /// Stages the incident on a new cluster, whose logs go into this folder.
    pub(crate) fn stage(self, product: Product, logs: &Path) -> Result<Truth> {
        let mut cluster = Cluster::start(product, self.is_of_network(), logs)?;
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
        let all_links = [to(leader), to(follower), to(other)].concat();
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
            Self::CutFollower => Ok(cut(cluster, &around(follower), [follower])),
            Self::CutLeader => cut_leader(cluster, leader, Fault::Hold, true),
            Self::CloseLeader => cut_leader(cluster, leader, Fault::Close, true),
            Self::CutForGood => cut_leader(cluster, leader, Fault::Hold, false),
            Self::CutAll => Ok(cut_all(cluster, &all_links)),
            Self::CutLink => {
                Ok(cut(cluster, &[(leader, follower), (follower, leader)], [leader, follower]))
            }
            Self::MuteLeader => Ok(cut(cluster, &from(leader), [leader])),
            Self::DeafLeader => Ok(cut(cluster, &to(leader), [leader])),
            Self::DeafFollower => Ok(cut(cluster, &to(follower), [follower])),
            Self::Flapping => Ok(flap(cluster, leader)),
            Self::SlowLinks => Ok(slow_down(cluster, &all_links)),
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

/// Kills a majority, and records the wait that follows as an outage.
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

/// Adds the fourth server as a voter, and then removes `old`.
fn replace(cluster: &mut Cluster, old: usize, leader: usize) -> Result<Vec<usize>> {
    let driver = cluster.driver.clone();
    let nodes = cluster.nodes.clone();
    let new = FOUNDERS;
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
    let driver = &cluster.driver;
    let nodes = &cluster.nodes;
    poll("the transfer is accepted", || driver.hand_over(&nodes[leader], &nodes[to]))?;
    Ok(vec![leader])
}

/// Lists the links that lead to a server.
fn to(server: usize) -> Vec<Link> {
    (0..FOUNDERS).filter(|peer| *peer != server).map(|peer| (peer, server)).collect()
}

/// Lists the links that lead away from a server.
fn from(server: usize) -> Vec<Link> {
    to(server).into_iter().map(|(peer, _)| (server, peer)).collect()
}

fn around(server: usize) -> Vec<Link> {
    [to(server), from(server)].concat()
}

fn break_for(cluster: &Cluster, links: &[Link], fault: Fault, duration: Duration) {
    cluster.network.break_links(links, fault);
    thread::sleep(duration);
    cluster.network.heal();
}

fn cut(cluster: &Cluster, links: &[Link], subjects: impl Into<Vec<usize>>) -> Vec<usize> {
    break_for(cluster, links, Fault::Hold, 6 * STEP);
    subjects.into()
}

/// Isolates the leader until well after the others have elected a new one, or for good.
fn cut_leader(
    cluster: &mut Cluster,
    leader: usize,
    fault: Fault,
    heals: bool,
) -> Result<Vec<usize>> {
    cluster.network.break_links(&around(leader), fault);
    cluster.cut_off = Some(leader);
    cluster.record_election()?;
    settle(cluster)?;
    thread::sleep(4 * STEP);
    if heals {
        cluster.network.heal();
        cluster.cut_off = None;
    }
    Ok(vec![leader])
}

fn cut_all(cluster: &mut Cluster, links: &[Link]) -> Vec<usize> {
    let start = now_us();
    let subjects = cut(cluster, links, Vec::from_iter(0..FOUNDERS));
    cluster.truth.outages.push(start..now_us());
    subjects
}

fn flap(cluster: &Cluster, server: usize) -> Vec<usize> {
    let period = 3 * cluster.driver.election_timeout();
    for _ in 0..4 {
        break_for(cluster, &around(server), Fault::Hold, period);
        thread::sleep(period);
    }
    vec![server]
}

fn slow_down(cluster: &Cluster, links: &[Link]) -> Vec<usize> {
    let delay = cluster.driver.election_timeout() * 3 / 2;
    break_for(cluster, links, Fault::Delay(delay), 10 * STEP);
    (0..FOUNDERS).collect()
}
