//! Runs three etcd members, kills and pauses their leaders, and compares the diagnosis of their logs
//! with what they report themselves. `cargo xtask test` installs etcd.

#![cfg(target_os = "linux")]

use raftbank::logs::{Analysis, Examination, FileSet, Health, Options, Outcome};
use serde_json::Value;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{self, Child, Command};
use std::sync::atomic::{AtomicU16, Ordering};
use std::thread;
use std::time::Duration;
use tempfile::TempDir;

const MEMBERS: usize = 3;
const POLL_INTERVAL: Duration = Duration::from_millis(100);
const POLLS_MAX: usize = 900;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

#[test]
#[ignore = "needs etcd; `cargo xtask test` runs it"]
fn the_diagnosis_of_json_logs_matches_etcds_status() {
    compare_with_status(&["--logger=zap", "--pre-vote=true"]);
}

/// Up to 3.4, the default logger prints text with whole seconds.
#[test]
#[ignore = "needs etcd; `cargo xtask test` runs it"]
fn the_diagnosis_of_text_logs_matches_etcds_status() {
    compare_with_status(&["--pre-vote=false"]);
}

fn compare_with_status(flags: &'static [&'static str]) {
    let mut cluster = Cluster::new(flags);
    let first = cluster.wait_for_leader(None);

    cluster.kill(first.member);
    let second = cluster.wait_for_leader(Some(first.member));
    cluster.start(first.member);
    let before_pause = cluster.wait_for_leader(None);

    cluster.signal(before_pause.member, "STOP");
    let third = cluster.wait_for_leader(Some(before_pause.member));
    cluster.signal(before_pause.member, "CONT");
    let last = cluster.wait_for_leader(None);

    (0..MEMBERS).filter(|it| *it != last.member).for_each(|member| cluster.kill(member));
    cluster.poll("the survivor reports no leader", || {
        cluster.status(last.member).filter(|status| status.leader == 0)
    });
    let analysis = cluster.poll("the diagnosis is that the cluster is stuck", || {
        Some(cluster.analyze()).filter(|it| it.diagnoses[0].health == Health::Stuck)
    });

    let logs = cluster.logs();
    assert_eq!(analysis.outcome, Outcome::Holds, "{:?}\n{logs}", analysis.report.findings);
    assert_eq!(analysis.suspicions, [], "{logs}");
    assert_eq!(analysis.report.log.servers.len(), MEMBERS, "{logs}");
    let [diagnosis] = &analysis.diagnoses[..] else { panic!("this is one cluster\n{logs}") };
    assert_eq!(diagnosis.periods.last().map(|it| it.leader), Some(None), "{logs}");

    let mut reported =
        Vec::from([first, second, before_pause, third, last].map(|it| (it.term, it.id)));
    reported.dedup();
    assert!(reported.len() >= 3, "each fault brings a new leader: {reported:?}");
    let leaders = diagnosis.periods.iter().filter_map(|period| period.leader);
    let mut diagnosed: Vec<_> =
        leaders.map(|(server, term)| (term, analysis.report.log.name(server).to_owned())).collect();
    assert!(diagnosed.is_sorted_by(|a, b| a.0 < b.0), "{diagnosed:?}\n{logs}");
    // On a busy machine, a leader may come and go between two polls.
    diagnosed.retain(|(term, _)| reported.iter().any(|it| it.0 == *term));
    assert_eq!(diagnosed, reported, "{logs}");
}

struct Leader {
    member: usize,
    /// In hexadecimal, as in the logs.
    id: String,
    term: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Status {
    id: u64,
    /// 0 if there is none.
    leader: u64,
    term: u64,
}

struct Cluster {
    folder: TempDir,
    flags: &'static [&'static str],
    client_ports: [u16; MEMBERS],
    peer_ports: [u16; MEMBERS],
    processes: [Option<Child>; MEMBERS],
}

impl Cluster {
    fn new(flags: &'static [&'static str]) -> Self {
        let [client_ports, peer_ports] = [(); 2].map(|()| [(); MEMBERS].map(|()| free_port()));
        let (folder, processes) = (tempfile::tempdir().unwrap(), Default::default());
        let mut cluster = Self { folder, flags, client_ports, peer_ports, processes };
        (0..MEMBERS).for_each(|member| cluster.start(member));
        cluster
    }

    fn start(&mut self, member: usize) {
        let url = |port: u16| format!("http://127.0.0.1:{port}");
        let (client, peer) = (url(self.client_ports[member]), url(self.peer_ports[member]));
        let all: Vec<_> =
            (0..MEMBERS).map(|it| format!("m{it}={}", url(self.peer_ports[it]))).collect();
        let log = File::options().create(true).append(true).open(self.log_path(member)).unwrap();
        let process = Command::new("etcd")
            .current_dir(&self.folder)
            .args(["--name", &format!("m{member}"), "--initial-cluster", &all.join(",")])
            .args(["--listen-client-urls", &client, "--advertise-client-urls", &client])
            .args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer])
            .args(self.flags)
            // Before 3.5, etcd does not start on ARM without it.
            .env("ETCD_UNSUPPORTED_ARCH", "arm64")
            .stdout(log.try_clone().unwrap())
            .stderr(log)
            .spawn()
            .unwrap_or_else(|error| panic!("this test needs etcd on PATH: {error}"));
        self.processes[member] = Some(process);
    }

    fn kill(&mut self, member: usize) {
        if let Some(mut process) = self.processes[member].take() {
            // It may have exited already.
            _ = process.kill();
            _ = process.wait();
        }
    }

    fn signal(&self, member: usize, signal: &str) {
        let id = self.processes[member].as_ref().expect("it runs").id();
        let status = Command::new("sh").args(["-c", &format!("kill -{signal} {id}")]).status();
        assert!(status.unwrap().success());
    }

    /// Waits until all members but the absent one agree on a leader among them.
    fn wait_for_leader(&self, absent: Option<usize>) -> Leader {
        let present = || (0..MEMBERS).filter(|member| Some(*member) != absent);
        self.poll("the members agree on a leader", || {
            let statuses: Vec<_> = present().map(|it| self.status(it)).collect::<Option<_>>()?;
            let (member, own) = present().zip(&statuses).find(|(_, it)| it.id == it.leader)?;
            if statuses.iter().any(|it| (it.leader, it.term) != (own.id, own.term)) {
                return None;
            }
            // The status has the term of the last applied entry, so a write brings it up to date.
            self.post(member, "/v3/kv/put", r#"{"key":"YQ==","value":"YQ=="}"#)?.get("header")?;
            let (id, term) = (format!("{:x}", own.id), own.term.try_into().unwrap());
            (self.status(member)? == *own).then_some(Leader { member, id, term })
        })
    }

    fn status(&self, member: usize) -> Option<Status> {
        let status = self.post(member, "/v3/maintenance/status", "{}")?;
        let number = |value: &Value| value.as_str()?.parse().ok();
        Some(Status {
            id: number(&status["header"]["member_id"])?,
            leader: number(&status["leader"]).unwrap_or(0),
            term: number(&status["raftTerm"])?,
        })
    }

    fn post(&self, member: usize, path: &str, body: &str) -> Option<Value> {
        let mut stream =
            TcpStream::connect((Ipv4Addr::LOCALHOST, self.client_ports[member])).ok()?;
        stream.set_read_timeout(Some(REQUEST_TIMEOUT)).ok()?;
        let length = body.len();
        let request = format!("POST {path} HTTP/1.0\r\nContent-Length: {length}\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).ok()?;
        let mut response = String::new();
        stream.read_to_string(&mut response).ok()?;
        serde_json::from_str(response.split_once("\r\n\r\n")?.1).ok()
    }

    fn poll<T>(&self, goal: &str, attempt: impl Fn() -> Option<T>) -> T {
        let result = (0..POLLS_MAX).find_map(|_| {
            thread::sleep(POLL_INTERVAL);
            attempt()
        });
        result.unwrap_or_else(|| panic!("gave up waiting until {goal}\n{}", self.logs()))
    }

    fn analyze(&self) -> Analysis {
        let mut files = FileSet::new(&Options::default());
        for member in 0..MEMBERS {
            files.begin_file(&format!("m{member}.log"));
            files.push(self.log(member).as_bytes());
        }
        Examination::new(files.finish().unwrap()).analyze()
    }

    /// Without a line that is still being written.
    fn log(&self, member: usize) -> String {
        let text = String::from_utf8_lossy(&fs::read(self.log_path(member)).unwrap()).into_owned();
        text[..text.rfind('\n').map_or(0, |end| end + 1)].to_owned()
    }

    fn logs(&self) -> String {
        (0..MEMBERS).map(|member| self.log(member)).collect::<Vec<_>>().join("\n")
    }

    fn log_path(&self, member: usize) -> PathBuf {
        self.folder.path().join(format!("m{member}.log"))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (0..MEMBERS).for_each(|member| self.kill(member));
    }
}

/// A port below the ephemeral range, so that no connection takes it while its member is down.
fn free_port() -> u16 {
    static TAKEN: AtomicU16 = AtomicU16::new(0);
    let first = 10_000 + (process::id() % 1000) as u16 * 20;
    let mut ports = (0..1000).map(|_| first + TAKEN.fetch_add(1, Ordering::Relaxed));
    ports.find(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok()).expect("one is free")
}
