//! Measures the log reader: parsing, checking and diagnosis.
//!
//! `cargo bench --bench logs` does it with 100,000 lines and with a million of five servers, in our
//! own format and in both of etcd's. Every line of etcd's is an event, which is its worst case. On
//! Linux it also prints the peak memory of reading a million lines. With `-- --etcd-json LINES`, it prints
//! that log instead, to be dropped on the page.

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use criterion::{BenchmarkId, Criterion, Throughput, criterion_group};
    use raftbank::logs::{Analysis, Examination, FileSet, Options, Outcome};
    use std::fmt::Write;
    use std::fs;
    use std::hint::black_box;

    /// A correct log of at least this many lines.
    fn log(lines: usize) -> String {
        let mut text = String::new();
        let (mut count, mut index) = (0, 0);
        let mut print = |event: String| {
            writeln!(text, "{:06} {event}", count / 20).expect("there is room");
            count += 1;
            count < lines
        };
        let mut goes_on = true;
        // In each term, the next server is elected, and replicates 200 entries that all servers
        // apply.
        for term in 1.. {
            let leader = term % 5;
            let others = || (0..5).filter(|server| *server != leader);
            for voter in others() {
                let last = format!("last={index} lastterm={}", term - 1);
                print(format!("VOTE S{leader} -> S{voter} term={term} {last}"));
                print(format!("GRANT S{voter} -> S{leader} term={term}"));
            }
            print(format!("LEAD S{leader} term={term}"));
            for _ in 0..200 {
                index += 1;
                print(format!("STORE S{leader} index={index} term={term} value={index:08x}"));
                for other in others() {
                    print(format!("APPEND S{leader} -> S{other} term={term} index={index}"));
                    print(format!("STORE S{other} index={index} term={term} value={index:08x}"));
                    print(format!("ACK S{other} -> S{leader} term={term} index={index}"));
                }
                for server in 0..5 {
                    goes_on = print(format!("APPLY S{server} index={index} value={index:08x}"));
                }
            }
            if !goes_on {
                break;
            }
        }
        text
    }

    /// A correct log of elections in etcd, with each message wrapped by `wrap(time, message)`.
    fn etcd_log(lines: usize, wrap: fn(&str, &str) -> String) -> String {
        let id = |server: usize| format!("{:016x}", 0x8e9e_05c5_2164_694d_u64 + server as u64);
        let election = |term: usize| {
            let (leader, end) = (id(term % 5), format!("logterm: {}, index: {term}", term - 1));
            let mut messages = vec![
                format!("{leader} is starting a new election at term {}", term - 1),
                format!("{leader} became candidate at term {term}"),
            ];
            let voters = || (0..5).map(id).filter(|voter| *voter != leader);
            for voter in voters() {
                messages.extend([
                    format!("{leader} [{end}] sent MsgVote request to {voter} at term {term}"),
                    format!("{voter} became follower at term {term}"),
                    format!(
                        "{voter} [{end}, vote: 0] cast MsgVote for {leader} [{end}] at term {term}"
                    ),
                    format!("{leader} received MsgVoteResp from {voter} at term {term}"),
                ]);
            }
            messages.push(format!("{leader} became leader at term {term}"));
            for voter in voters() {
                messages.push(format!("raft.node: {voter} elected leader {leader} at term {term}"));
            }
            messages
        };
        let line = |(count, message): (usize, String)| {
            let (seconds, ms) = (count / 20, count % 20 * 50);
            let minutes = seconds / 60;
            let time =
                format!("{:02}:{:02}:{:02}.{ms:03}", minutes / 60, minutes % 60, seconds % 60);
            wrap(&time, &message) + "\n"
        };
        (2..).flat_map(election).take(lines).enumerate().map(line).collect()
    }

    fn etcd_text(lines: usize) -> String {
        etcd_log(lines, |time, message| format!("2025-02-03 {time}000 I | raft: {message}"))
    }

    fn etcd_json(lines: usize) -> String {
        etcd_log(lines, |time, message| {
            format!(
                r#"{{"level":"info","ts":"2025-02-03T{time}Z","logger":"raft","caller":"raft/raft.go:700","msg":"{message}"}}"#
            )
        })
    }

    fn analyze(text: &str) -> Analysis {
        let mut files = FileSet::new(&Options::default());
        files.push(black_box(text).as_bytes());
        let analysis = Examination::new(files.finish().expect("a log")).analyze();
        assert_eq!(analysis.outcome, Outcome::Holds, "{:?}", analysis.report.findings);
        analysis
    }

    /// By how many MB this raises the peak of the resident memory, where Linux says so.
    fn peak_mb(work: impl FnOnce()) -> Option<u64> {
        let peak_kb = || {
            let status = fs::read_to_string("/proc/self/status").ok()?;
            let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
            line.trim().trim_end_matches(" kB").parse::<u64>().ok()
        };
        fs::write("/proc/self/clear_refs", "5").ok()?;
        let before = peak_kb()?;
        work();
        Some((peak_kb()? - before) / 1000)
    }

    fn examine(criterion: &mut Criterion) {
        let mut group = criterion.benchmark_group("a log is read, checked and diagnosed");
        group.sample_size(10);
        let formats = [
            ("own", log as fn(usize) -> String),
            ("etcd text", etcd_text),
            ("etcd JSON", etcd_json),
        ];
        for (name, make) in formats {
            for lines in [100_000, 1_000_000] {
                let text = make(lines);
                if let Some(peak) = peak_mb(|| drop(analyze(&text)))
                    && lines == 1_000_000
                {
                    let size = text.len() / 1_000_000;
                    println!("{name}: {peak} MB of memory for {size} MB of text; the limit is 500");
                }
                group.throughput(Throughput::Elements(text.lines().count() as u64));
                group.bench_with_input(BenchmarkId::new(name, lines), &text, |bencher, text| {
                    bencher.iter(|| analyze(text));
                });
            }
        }
        group.finish();
    }

    criterion_group!(benches, examine);

    pub(crate) fn main() {
        match std::env::args().skip_while(|argument| argument != "--etcd-json").nth(1) {
            Some(lines) => print!("{}", etcd_json(lines.parse().expect("a number of lines"))),
            None => benches(),
        }
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}
