//! Formats a log analysis as one line of JSON. Line numbers are relative to each file.

use raftbank::logs::{Analysis, Diagnosis, Finding, Log, Outcome, Run, Statement};
use serde_json::{Value, json};

pub fn render(analysis: &Analysis) -> String {
    let (report, log) = (&analysis.report, &analysis.report.log);
    let promises = report.verdicts.iter().map(|verdict| {
        json!({
            "promise": verdict.promise.name(), "checks": verdict.checks, "broken": verdict.broken,
            "print": list(&verdict.missing, |need| need.print().into()),
        })
    });
    let runs = log.run_details().iter().zip(&analysis.diagnoses);
    let output = json!({
        "ok": analysis.outcome == Outcome::Holds,
        "verdict": analysis.outcome.name(),
        "findings": list(&report.findings, |it| finding(log, it)),
        "suspicions": list(&analysis.suspicions, |it| with(finding(log, &it.finding), "reason", &*it.reason)),
        "promises": promises.collect::<Value>(),
        "tests": list(log.tests(), |test| {
            json!({ "name": test.name, "passed": test.passed, "lines": list(&test.lines, |it| quote(log, *it)) })
        }),
        "runs": runs.map(|(details, diagnosis)| run(log, details, diagnosis)).collect::<Value>(),
        "files": list(log.files(), |file| json!({ "name": file.name, "lines": file.lines.len() })),
        "formats": list(log.formats(), |format| format.name().into()),
        "servers": log.servers, "lines": log.line_count(), "events": log.events.len(),
        "skipped": log.skipped, "fault_count": log.fault_count, "cut": log.is_cut,
        "faults": list(&log.faults, |fault| with(place(log, fault.line), "why", &*fault.why)),
        "unread": list(log.unread_shapes(), |shape| {
            with(with(place(log, shape.line), "shape", &*shape.template), "count", shape.count)
        }),
        "notices": log.notices(),
    });
    format!("{output}\n")
}

fn list<T>(items: impl IntoIterator<Item = T>, value: impl FnMut(T) -> Value) -> Value {
    items.into_iter().map(value).collect()
}

fn with(mut object: Value, name: &str, value: impl Into<Value>) -> Value {
    object[name] = value.into();
    object
}

fn place(log: &Log, line: u32) -> Value {
    let (file, line) = log.locate(line).map_or(("", line), |(file, line)| (&file.name, line));
    json!({ "file": file, "line": line })
}

fn quote(log: &Log, line: u32) -> Value {
    with(place(log, line), "text", log.line(line).unwrap_or_default())
}

fn citation(log: &Log, line: u32, event: Option<usize>) -> Value {
    with(quote(log, line), "read_as", event.map(|event| log.reading(event)))
}

fn finding(log: &Log, finding: &Finding) -> Value {
    let place = place(log, finding.line);
    json!({
        "promise": finding.promise.name(), "text": finding.text, "at_us": finding.at_us,
        "file": place["file"], "line": place["line"], "next": finding.next_step(log),
        "proof": list(&finding.proof, |line| citation(log, *line, log.event_of_line(*line))),
    })
}

fn statement(log: &Log, statement: &Statement) -> Value {
    let evidence =
        list(&statement.events, |event| citation(log, log.events[*event].line, Some(*event)));
    json!({ "text": statement.text, "evidence": evidence })
}

fn run(log: &Log, run: &Run, diagnosis: &Diagnosis) -> Value {
    let periods = list(&diagnosis.periods, |period| {
        json!({
            "leader": period.leader.map(|(server, _)| log.name_in(run, server)),
            "term": period.leader.map(|(_, term)| term).filter(|term| *term > 0),
            "from_us": period.from_us, "until_us": period.until_us,
        })
    });
    let causes = list(&diagnosis.causes, |cause| {
        json!({
            "cause": cause.kind.name(), "shown": list(&cause.shown, |it| statement(log, it)),
            "suggests": cause.suggests, "next": cause.next_step,
        })
    });
    json!({
        "name": run.name, "servers": list(run.servers.iter(), |it| log.name_in(run, it).into()),
        "health": diagnosis.health.name(), "headline": diagnosis.headline, "periods": periods,
        "account": list(&diagnosis.account, |it| statement(log, it)), "causes": causes,
    })
}
