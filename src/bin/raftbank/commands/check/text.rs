//! Formats a log analysis for the terminal: test results, violated invariants, the diagnosis, and
//! how much of the log was understood.

use raftbank::logs::{
    Analysis, Diagnosis, FINDINGS_KEPT, Finding, Format, Log, Outcome, Property, Statement,
};
use raftbank_text::count;

/// The most failed tests, suspicions, malformed lines and unrecognised line shapes to show.
const ITEMS_SHOWN: usize = 3;

/// The most other runs to list.
const RUNS_SHOWN: usize = 10;

/// The most characters of a log line to show.
const LINE_SHOWN: usize = 160;

pub fn render(analysis: &Analysis) -> String {
    let log = &analysis.report.log;
    let mut paragraphs = vec![tests(log)];
    if analysis.outcome != Outcome::Holds {
        paragraphs.push(verdict(analysis));
    }
    if let Some(run) = analysis.main_run() {
        paragraphs.extend(diagnosis(analysis, run));
        paragraphs.push(other_runs(analysis, run));
    }
    paragraphs.extend(analysis.suspicions.iter().take(ITEMS_SHOWN).map(|it| {
        format!(
            "Not proven, because {}: {}\n{}",
            it.reason,
            it.finding.text,
            proof(log, &it.finding)
        )
    }));
    if analysis.outcome == Outcome::Holds {
        paragraphs.push(verdict(analysis));
    }
    paragraphs.extend([coverage(analysis), unread(analysis)]);
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.join("\n")
}

fn tests(log: &Log) -> String {
    let with = |passed| log.tests().iter().filter(move |test| test.passed == Some(passed));
    let mut text = String::new();
    for test in with(false).take(ITEMS_SHOWN) {
        text += &format!("{} failed, says the tester.\n", test.name);
        text.extend(test.lines.iter().map(|line| quote(log, ' ', *line, log.plain_line(*line))));
    }
    match (with(false).count(), with(true).count()) {
        (0, 0) | (1, 0) => text,
        (0, passed) => format!("{} passed, says the tester.\n", count(passed, "test")),
        (failed, passed) => {
            text + &format!("{} failed, and {passed} passed.\n", count(failed, "test"))
        }
    }
}

fn verdict(analysis: &Analysis) -> String {
    let (findings, log) = (&analysis.report.findings, &analysis.report.log);
    let Some((first, others)) = findings.split_first() else {
        return match analysis.outcome {
            Outcome::Holds if analysis.suspicions.is_empty() => {
                "No invariant was violated in what the log shows.\n"
            }
            Outcome::Holds => "The log proves no violation.\n",
            _ => "Cannot tell whether it was safe: no invariant can be checked with these lines.\n",
        }
        .to_owned();
    };
    let (proof, next_step) = (proof(log, first), first.next_step(log));
    let mut text = format!("{}\n\n{proof}\nLook next: {next_step}\n", first.text);
    // Show only the first violation of each other invariant.
    let mut seen = vec![first.promise];
    let mut shown = String::new();
    for finding in others {
        if !seen.contains(&finding.promise) || others.len() <= ITEMS_SHOWN {
            seen.push(finding.promise);
            shown += &format!("  {} ({})\n", finding.text, place(log, finding.line));
        }
    }
    let times = match others.len() {
        0 => return text,
        1 => "another invariant was violated".to_owned(),
        more if more + 1 < FINDINGS_KEPT => format!("invariants were violated {more} more times"),
        more => format!("invariants were violated at least {more} more times"),
    };
    text += &format!("\nAfter that, {times}.\n{shown}");
    text
}

fn proof(log: &Log, finding: &Finding) -> String {
    let cite = |line: &u32| {
        let mark = if *line == finding.line { '>' } else { ' ' };
        log.event_of_line(*line).map(|event| citation(log, mark, event))
    };
    finding.proof.iter().filter_map(cite).collect()
}

fn diagnosis(analysis: &Analysis, run: usize) -> Vec<String> {
    let log = &analysis.report.log;
    let Diagnosis { headline, account, causes, .. } = &analysis.diagnoses[run];
    let title =
        if analysis.diagnoses.len() > 1 { run_name(log, run) + ": " } else { String::new() };
    let mut paragraphs = vec![format!("{title}{headline}\n")];
    if !account.is_empty() {
        let steps = account.iter().map(|step| {
            let Some(event) = step.events.first() else { return format!("  {}\n", step.text) };
            let time = log.contexts()[*event].time.map(|it| format!("{it}  ")).unwrap_or_default();
            format!("  {time}{} ({})\n", step.text, place(log, log.events[*event].line))
        });
        paragraphs.push(format!("What happened\n{}", steps.collect::<String>()));
    }
    // The advice on a violation comes first, with the verdict.
    let label = if analysis.report.findings.is_empty() { "Look next" } else { "Also look at" };
    for cause in causes {
        let mut text: String = cause.shown.iter().map(|it| evidence(log, it)).collect();
        text.extend(cause.suggests.iter().map(|it| format!("This suggests: {it}\n")));
        paragraphs.push(format!("The log shows:\n{text}{label}: {}\n", cause.next_step));
    }
    paragraphs
}

fn evidence(log: &Log, statement: &Statement) -> String {
    let lines: String = statement.events.iter().map(|event| citation(log, ' ', *event)).collect();
    format!("  {}\n{lines}", statement.text)
}

fn run_name(log: &Log, run: usize) -> String {
    log.run_details()[run].name.clone().unwrap_or_else(|| format!("Run {}", run + 1))
}

/// Lists the other runs, least healthy first.
fn other_runs(analysis: &Analysis, main: usize) -> String {
    let mut runs: Vec<_> = (0..analysis.diagnoses.len()).filter(|run| *run != main).collect();
    runs.sort_by_key(|run| std::cmp::Reverse(analysis.diagnoses[*run].health));
    let line = |run: &usize| {
        format!("{}: {}\n", run_name(&analysis.report.log, *run), analysis.diagnoses[*run].headline)
    };
    let mut text: String = runs.iter().take(RUNS_SHOWN).map(line).collect();
    if runs.len() > RUNS_SHOWN {
        text += &format!("and {} more; --json has them all\n", runs.len() - RUNS_SHOWN);
    }
    text
}

fn coverage(analysis: &Analysis) -> String {
    let (log, verdicts) = (&analysis.report.log, &analysis.report.verdicts);
    let formats = log.formats();
    let mut text = format!(
        "{}, {}, {}",
        count(log.line_count(), "line"),
        count(log.events.len(), "event"),
        count(log.server_count(), "server")
    );
    if formats.iter().any(|format| *format != Format::Own) {
        let names: Vec<_> = formats.iter().map(|format| format.name()).collect();
        text += &format!("; read as {}", names.join(" and "));
    }
    text += if log.is_cut { "; the log goes on, but is too long to read\n" } else { "\n" };
    text.extend(log.notices().iter().map(|notice| format!("{notice}\n")));
    if log.events.is_empty() {
        return text;
    }
    let unchecked: Vec<_> = verdicts.iter().filter(|it| !it.is_checked()).collect();
    let checked = Property::ALL.len() - unchecked.len();
    text += &format!("They suffice to check {checked} of {} invariants.\n", Property::ALL.len());
    let can_print =
        formats.iter().any(|it| matches!(it, Format::Own | Format::Prose | Format::Pattern));
    for verdict in unchecked {
        text += &format!("  not checked: {}\n", verdict.promise.meaning());
        let needs = verdict.missing.iter().filter(|_| can_print);
        text.extend(needs.map(|need| format!("    print {}\n", need.print())));
    }
    if !can_print && checked == 0 {
        text += "No line names a leader with its term, or a vote. Add the other servers' logs, or more of this one.\n";
    }
    text
}

fn unread(analysis: &Analysis) -> String {
    let log = &analysis.report.log;
    let faults = log.faults.iter().take(ITEMS_SHOWN);
    let mut text: String =
        faults.map(|it| format!("{}: {}\n", place(log, it.line), it.why)).collect();
    if log.fault_count > ITEMS_SHOWN {
        text += &format!("and {} more lines that almost fit\n", log.fault_count - ITEMS_SHOWN);
    }
    for (word, lines) in log.unknown_words.iter().take(ITEMS_SHOWN) {
        text += &format!(
            "'{word}' is unknown ({lines} lines); --word {word}=LEAD gives it a meaning\n"
        );
    }
    let is_enough = analysis.report.verdicts.iter().all(|it| it.is_checked());
    let is_production = log.formats().iter().any(|it| it.is_production());
    if !is_enough && !is_production && !log.unread_shapes().is_empty() {
        text += "Lines that were not understood; --line 'KIND=PATTERN' gives one a meaning:\n";
        let shapes = log.unread_shapes().iter().take(ITEMS_SHOWN);
        text.extend(
            shapes.map(|it| format!("  {:>7}  {}\n", format!("{}×", it.count), it.template)),
        );
    }
    text
}

/// Quotes an event's line, and says how it was interpreted unless that is obvious.
fn citation(log: &Log, mark: char, event: usize) -> String {
    let (line, context) = (log.events[event].line, log.contexts()[event]);
    let content = if context.format.is_production() {
        Some(log.message(event))
    } else {
        log.plain_line(line)
    };
    let mut text = quote(log, mark, line, content);
    if context.format != Format::Own || context.is_guess {
        text += &format!("{:11}read as: {}\n", "", log.reading(event));
    }
    text
}

fn quote(log: &Log, mark: char, line: u32, content: Option<String>) -> String {
    let content = content.unwrap_or_default();
    let shown: String = content.chars().take(LINE_SHOWN).collect();
    let more = if shown.len() < content.len() { "…" } else { "" };
    let place = place(log, line);
    format!("{mark} {:>7}  {shown}{more}\n", place.strip_prefix("line ").unwrap_or(&place))
}

/// `etcd-1.log:214`, or `line 214` if there is one file.
fn place(log: &Log, line: u32) -> String {
    match log.locate(line) {
        Some((file, line)) if log.files().len() > 1 => format!("{}:{line}", file.name),
        _ => format!("line {line}"),
    }
}
