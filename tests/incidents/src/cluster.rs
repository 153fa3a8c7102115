//! Runs a product's servers as processes, and records everything that is done to them.
//!
//! This is the only place that starts, signals and kills them, so it can keep the `Truth` that the
//! log reader's report is later graded against. Servers are positions in `NAMES`.

use crate::error::{Error, Result};
use crate::network::Network;
use crate::node::{FOUNDERS, NAMES, Node};
use crate::probe::Probe;
use crate::product::{Driver, Product};
use crate::truth::{Change, Interval, Leader, ProcessState, Truth, now_us};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{Duration, Instant};
use std::{env, mem, thread};
use tempfile::TempDir;

const POLL_INTERVAL: Duration = Duration::from_millis(100);
const WAIT_MAX: Duration = Duration::from_secs(120);

/// The servers of one incident, with their proxies and probes. Dropping it kills them.
pub(crate) struct Cluster {
    pub driver: Arc<dyn Driver>,
    pub nodes: Vec<Node>,
    pub truth: Truth,
    pub network: Network,
    /// The server that is not expected to have a leader, because its links are broken.
    pub cut_off: Option<usize>,
    processes: [Option<Child>; NAMES.len()],
    probes: [Option<Probe>; NAMES.len()],
    write_sender: Sender<Interval>,
    writes: Receiver<Interval>,
    logs: PathBuf,
    _data: TempDir,
}

/// Returns the name of a server's log. It does not give away the server's name.
pub(crate) fn log_name(server: usize) -> String {
    format!("{server}.log")
}

impl Cluster {
    /// Starts three servers that log into this folder, and waits until all are voters.
    ///
    /// Without proxies no link can be broken, but a dead server's port refuses connections.
    pub(crate) fn start(product: Product, has_proxies: bool, logs: &Path) -> Result<Self> {
        let data = tempfile::tempdir()?;
        let driver = product.driver();
        let (write_sender, writes) = mpsc::channel();
        let nodes = NAMES.iter().map(|name| Node::new(name, data.path(), has_proxies));
        let mut cluster = Self {
            driver: driver.clone(),
            nodes: nodes.collect::<Result<_>>()?,
            truth: Truth::default(),
            network: Network::default(),
            cut_off: None,
            processes: Default::default(),
            probes: Default::default(),
            write_sender,
            writes,
            logs: logs.to_owned(),
            _data: data,
        };

        // All servers are started before any is waited for, because one alone has no majority.
        for server in 0..FOUNDERS {
            if has_proxies {
                cluster.network.add_proxy(server, &cluster.nodes[server])?;
            }
            cluster.spawn(server)?;
        }
        poll("the cluster is initialized", || driver.initialize(&mut cluster.nodes))?;
        (0..FOUNDERS).try_for_each(|server| cluster.activate(server))?;
        cluster.wait_for_voters(FOUNDERS)?;
        Ok(cluster)
    }

    /// Kills all servers and returns the record. The record and the logs end just before, because
    /// one server may report another's end, which is no part of the incident.
    pub(crate) fn finish(mut self) -> Result<Truth> {
        // Note where each log ends now, to cut it back to that length after the kills.
        let mut logs = Vec::new();
        for server in self.running() {
            let log = File::options().write(true).open(self.logs.join(log_name(server)))?;
            logs.push((log.metadata()?.len(), log));
        }
        let truth = mem::take(&mut self.truth);
        self.kill_all();
        logs.iter().try_for_each(|(length, log)| log.set_len(*length))?;
        Ok(Truth { writes: self.writes.try_iter().collect(), ..truth })
    }

    /// Starts a server's process, and does not wait for it.
    pub(crate) fn spawn(&mut self, server: usize) -> Result<()> {
        let node = &self.nodes[server];
        let members = &self.nodes[..FOUNDERS.max(server + 1)];
        fs::create_dir_all(&node.folder)?;

        // All of a server's processes write to one log, so a restart appends to it.
        let is_first_start = self.state(server).is_none();
        let path = self.logs.join(log_name(server));
        let log = if is_first_start {
            File::create(path)
        } else {
            File::options().append(true).open(path)
        }?;
        let mut command =
            self.driver.command(node, members, is_first_start && server < FOUNDERS)?;
        // The user's settings could point the server at a real cluster or its data.
        for (name, _) in env::vars_os().filter(|(name, _)| name != "PATH") {
            if command.get_envs().all(|(own, _)| own != name) {
                command.env_remove(name);
            }
        }
        command.current_dir(&node.folder).env("HOME", &node.folder).env("TZ", "UTC");

        // Until the server answers, a report may call it either up or down.
        self.record(server, ProcessState::Changing);
        let process = command.stdout(log.try_clone()?).stderr(log).spawn();
        let program = command.get_program().display().to_string();
        let process = process.map_err(|error| Error::Start(program, error))?;
        self.network.set_process(server, process.id());
        self.processes[server] = Some(process);
        Ok(())
    }

    /// Waits until a spawned server answers or has exited.
    pub(crate) fn activate(&mut self, server: usize) -> Result<()> {
        let driver = self.driver.clone();
        let node = self.nodes[server].clone();
        poll("a server is activated", || driver.activate(&node))?;
        let state = poll("a server answers", || {
            if self.has_exited(server) {
                return Some(ProcessState::Stopped);
            }
            driver.status(&node).map(|_| ProcessState::Running)
        })?;
        self.probes[server] = Some(Probe::start(driver, node, self.write_sender.clone()));
        self.record(server, state);
        Ok(())
    }

    pub(crate) fn start_server(&mut self, server: usize) -> Result<()> {
        self.spawn(server)?;
        self.activate(server)
    }

    pub(crate) fn kill(&mut self, server: usize) {
        if let Some(mut process) = self.processes[server].take() {
            // It may have exited already.
            _ = process.kill();
            self.record(server, ProcessState::Stopped);
            _ = process.wait();
        }
    }

    /// Asks a server to shut down, and waits until it has.
    pub(crate) fn stop(&mut self, server: usize, signal: &'static str) -> Result<()> {
        self.signal(server, signal, ProcessState::Changing)?;
        poll("a server exits", || self.has_exited(server).then_some(()))?;
        self.record(server, ProcessState::Stopped);
        Ok(())
    }

    /// Sends a signal such as `STOP` to a server, and records that it is then in `state`.
    pub(crate) fn signal(
        &mut self,
        server: usize,
        name: &'static str,
        state: ProcessState,
    ) -> Result<()> {
        let id = self.processes[server].as_ref().ok_or(Error::Signal(name))?.id();
        // A signal takes effect at an unknown moment while the shell runs.
        self.record(server, ProcessState::Changing);
        let status = Command::new("sh").args(["-c", &format!("kill -{name} {id}")]).status()?;
        self.record(server, state);
        status.success().then_some(()).ok_or(Error::Signal(name))
    }

    /// Records that a server is in this state from now on. A stopped server loses its probe.
    pub(crate) fn record(&mut self, server: usize, state: ProcessState) {
        if state == ProcessState::Stopped {
            self.probes[server] = None;
        }
        self.truth.changes.push(Change { at_us: now_us(), server, state });
    }

    /// Waits until every connected server has a leader, and that leader commits a write.
    pub(crate) fn wait_for_leader(&mut self) -> Result<usize> {
        let status = |server: usize| self.driver.status(&self.nodes[server]);
        let leader = poll("the servers have a leader", || {
            // Every connected server must know a leader, and exactly one must claim to be it.
            let informed =
                |server| Some((server, status(server).filter(|reply| reply.knows_leader)?));
            let mut statuses: Vec<_> = self.connected().map(informed).collect::<Option<_>>()?;
            statuses.retain(|(_, status)| status.is_leader);
            let [(server, before)] = statuses[..] else { return None };
            let at_us = now_us();
            // etcd reports the term of its last applied entry, which a write brings up to date.
            self.driver.write(&self.nodes[server], at_us)?;

            // It led at `at_us` if it leads in the same term both before and after the write.
            let after =
                status(server).filter(|after| after.is_leader && after.term == before.term)?;
            Some(Leader { at_us, server, term: after.term })
        })?;
        self.truth.leaders.push(leader);
        Ok(leader.server)
    }

    pub(crate) fn wait_for_voters(&mut self, count: usize) -> Result<()> {
        let leader = self.wait_for_leader()?;
        let voters = || self.driver.voter_count(&self.nodes[leader]);
        poll("the membership is complete", || voters().filter(|found| *found == count).map(drop))
    }

    /// Records an outage from now, when the leader has just failed, until the last moment at which
    /// no connected server's log had grown.
    pub(crate) fn record_election(&mut self) -> Result<()> {
        let start = now_us();
        // The old leader's last messages may still be in flight.
        thread::sleep(2 * POLL_INTERVAL);

        // The highest log index of the connected servers. It is `None` as soon as one of them leads
        // or does not answer.
        let highest = || {
            let status = |server: usize| {
                self.driver.status(&self.nodes[server]).filter(|reply| !reply.is_leader)
            };
            self.connected().try_fold(0, |index, server| Some(status(server)?.index.max(index)))
        };

        // Each poll that finds the index unchanged proves that the outage lasted until it was
        // asked.
        let before = highest();
        let mut end = start;
        poll("a new leader appends an entry", || {
            let asked = now_us();
            if before.is_none() || highest() != before {
                return Some(());
            }
            end = asked;
            None
        })?;
        self.truth.outages.push(start..end);
        Ok(())
    }

    /// Lists the servers that are recorded as running. A paused one is not among them.
    fn running(&self) -> impl Iterator<Item = usize> {
        (0..NAMES.len()).filter(|server| self.state(*server) == Some(ProcessState::Running))
    }

    fn connected(&self) -> impl Iterator<Item = usize> {
        self.running().filter(|server| Some(*server) != self.cut_off)
    }

    fn state(&self, server: usize) -> Option<ProcessState> {
        self.truth.states(server).pop().map(|(state, _)| state)
    }

    fn has_exited(&mut self, server: usize) -> bool {
        self.processes[server].as_mut().is_none_or(|child| !matches!(child.try_wait(), Ok(None)))
    }

    fn kill_all(&mut self) {
        (0..NAMES.len()).for_each(|server| self.kill(server));
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.kill_all();
    }
}

/// Repeats an attempt until it succeeds.
pub(crate) fn poll<T>(goal: &'static str, mut attempt: impl FnMut() -> Option<T>) -> Result<T> {
    let start = Instant::now();
    while start.elapsed() < WAIT_MAX {
        if let Some(result) = attempt() {
            return Ok(result);
        }
        thread::sleep(POLL_INTERVAL);
    }
    Err(Error::Timeout(goal))
}
