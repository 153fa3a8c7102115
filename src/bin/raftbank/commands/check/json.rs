//! Formats a log analysis as one line of JSON. Line numbers are relative to each file.
//!
//! The analysis is that of `raftbank check`. A *promise* is an invariant, a *finding* is a
//! violation that the log proves, and a *suspicion* is one that it does not quite prove. The
//! *tester* is a course's test program whose output is part of the log, and a *fault* is a
//! malformed line.

use raftbank::logs::{
    Analysis, Diagnosis, Finding, Interval, Log, Outcome, Run, Statement, TesterFinding,
    TesterFindingKind,
};
use serde_json::{Value, json};

pub(super) fn render(analysis: &Analysis) -> String {
    let report = &analysis.report;
    let log = &report.log;
    let promises = report.verdicts.iter().map(|verdict| {
        json!({
            "promise": verdict.promise.name(), "checks": verdict.checks, "broken": verdict.broken,
            "open": verdict.is_open,
            "print": list(&verdict.missing, |need| need.print().into()),
        })
    });
    let runs = log.runs().iter().zip(&analysis.diagnoses);

    // A safety failure that the course's tester has reported is listed with the reader's findings.
    let is_safety = |finding: &&TesterFinding| finding.kind == TesterFindingKind::Safety;
    let safety = analysis.tester_findings.iter().filter(is_safety);
    let findings = report.findings.iter().map(|finding| finding_json(log, finding));
    let findings = findings.chain(safety.map(|finding| tester_finding_json(log, finding)));
    let output = json!({
        "ok": analysis.outcome == Outcome::Holds,
        "verdict": analysis.outcome.name(),
        "doubt": analysis.doubt.as_ref().map(|doubt| doubt.to_string()),
        "findings": findings.collect::<Value>(),
        "tester_findings": list(&analysis.tester_findings, |finding| tester_finding_json(log, finding)),
        "recording_advice": analysis.recording_advice,
        "suspicions": list(&analysis.suspicions, |suspicion| with(finding_json(log, &suspicion.finding), "reason", &*suspicion.reason)),
        "promises": promises.collect::<Value>(),
        "tests": list(log.tests(), |test| {
            json!({ "name": test.name, "passed": test.passed, "lines": list(&test.lines, |line| quote(log, *line)) })
        }),
        "runs": runs.map(|(details, diagnosis)| run_json(log, details, diagnosis)).collect::<Value>(),
        "files": list(log.files(), |file| json!({ "name": file.name, "lines": file.lines.len(), "lines_left_out": file.lines_left_out })),
        "formats": list(log.formats(), |format| format.name().into()),
        "servers": log.ids(), "names": log.servers,
        "lines": log.line_count(), "events": log.events.len(),
        "skipped": log.skipped, "fault_count": log.fault_count, "cut": log.is_cut,
        "faults": list(&log.faults, |fault| with(place(log, fault.line), "why", &*fault.why)),
        "unread": list(log.unread_shapes(), |shape| {
            with(with(place(log, shape.line), "shape", &*shape.template), "count", shape.count)
        }),
        "unexplained_errors": list(&analysis.unexplained_errors, |error| {
            with(with(place(log, error.line), "text", &*error.text), "count", error.count)
        }),
        "notices": log.notices(), "unsupported": log.unsupported(),
        "time_zone": log.time_zone().map(|zone| zone.to_string()),
    });
    format!("{output}\n")
}

fn list<T>(items: impl IntoIterator<Item = T>, value: impl FnMut(T) -> Value) -> Value {
    items.into_iter().map(value).collect()
}

/// Returns a JSON object with one more field.
fn with(mut object: Value, name: &str, value: impl Into<Value>) -> Value {
    object[name] = value.into();
    object
}

/// Converts a line number of the whole log into a file's name and a line in that file.
fn place(log: &Log, line: u32) -> Value {
    let (file, line) = log.locate(line).map_or(("", line), |(file, line)| (&file.name, line));
    json!({ "file": file, "line": line })
}

fn quote(log: &Log, line: u32) -> Value {
    with(place(log, line), "text", log.line(line).unwrap_or_default())
}

/// Quotes a line, with the event as which it was read.
fn citation(log: &Log, line: u32, event: Option<usize>) -> Value {
    with(quote(log, line), "read_as", event.map(|event| log.reading(event)))
}

fn finding_json(log: &Log, finding: &Finding) -> Value {
    let place = place(log, finding.line);
    json!({
        "promise": finding.promise.name(), "text": finding.text, "at_us": finding.at_us,
        "file": place["file"], "line": place["line"], "next": finding.next_step(log),
        "proof": list(&finding.proof, |line| citation(log, *line, log.event_of_line(*line))),
    })
}

/// Formats a report of the course's tester with all fields of a finding, because safety failures
/// are listed among those too. Its lines have no time.
fn tester_finding_json(log: &Log, finding: &TesterFinding) -> Value {
    let place = place(log, finding.lines.first().copied().unwrap_or(0));
    json!({
        "promise": finding.property.map_or("tester", |property| property.name()), "text": finding.text, "at_us": 0,
        "file": place["file"], "line": place["line"], "next": finding.next_step,
        "proof": list(&finding.lines, |line| citation(log, *line, None)),
        "kind": finding.kind.name(), "test": log.tests()[finding.test].name, "source": finding.source,
    })
}

fn places(log: &Log, events: &[usize]) -> Value {
    list(events, |event| place(log, log.events[*event].line))
}

fn interval_json<S>(log: &Log, interval: &Interval<S>, state: &str) -> Value {
    json!({
        "state": state, "from_us": interval.from_us, "until_us": interval.until_us,
        "evidence": places(log, &interval.events),
    })
}

fn statement_json(log: &Log, statement: &Statement) -> Value {
    let evidence =
        list(&statement.events, |event| citation(log, log.events[*event].line, Some(*event)));
    json!({ "text": statement.text, "evidence": evidence })
}

/// Formats the diagnosis of one run of the cluster: who led when, the outages and their causes.
fn run_json(log: &Log, run: &Run, diagnosis: &Diagnosis) -> Value {
    let periods = list(&diagnosis.periods, |period| {
        json!({
            "leader": period.leader.map(|(server, _)| log.id_in(run, server)),
            "leader_name": period.leader.map(|(server, _)| log.name_in(run, server)),
            "term": period.leader.map(|(_, term)| term).filter(|term| *term > 0),
            "from_us": period.from_us, "until_us": period.until_us,
        })
    });
    let outages = list(&diagnosis.outages, |outage| {
        json!({
            "from_us": outage.from_us, "until_us": outage.until_us, "least_us": outage.least_us, "most_us": outage.most_us,
            "ongoing": outage.is_ongoing, "planned": outage.is_planned, "evidence": places(log, &outage.events),
        })
    });
    let timelines = list(&diagnosis.servers, |timeline| {
        json!({
            "server": log.id_in(run, timeline.server), "name": log.name_in(run, timeline.server),
            "intervals": list(&timeline.intervals, |interval| interval_json(log, interval, interval.state.name())),
        })
    });
    let causes = list(&diagnosis.causes, |cause| {
        json!({
            "cause": cause.kind.name(), "shown": list(&cause.shown, |statement| statement_json(log, statement)),
            "suggests": cause.suggests, "next": cause.next_step,
        })
    });
    json!({
        "name": run.name, "servers": list(run.servers.iter(), |server| log.id_in(run, server).into()),
        "health": diagnosis.health.name(), "headline": diagnosis.headline, "periods": periods,
        "account": list(&diagnosis.account, |statement| statement_json(log, statement)), "causes": causes,
        "outages": outages, "server_timelines": timelines,
        "cluster_timeline": list(&diagnosis.cluster, |interval| interval_json(log, interval, interval.state.name())),
    })
}
