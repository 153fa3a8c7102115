//! The answers of `raftbank lab` as text.
//!
//! Each function answers one question. The sentences come from [`words`], which the page uses too.

use super::{Exercise, Question};
use raftbank::base::Index;
use raftbank_lab::{Election, Logs, Occurrence, Repair, Round, Safety, words};

/// Shows how the logs were read, and answers the questions in the given order.
pub(super) fn answers(exercise: &Exercise, questions: &[Question]) -> String {
    let Exercise { logs, givens, .. } = exercise;
    let mut lines: Vec<_> = exercise.reading.iter().map(|(_, text)| text.clone()).collect();
    lines.extend(table(logs));
    lines.extend([words::cluster(logs), words::assumption(logs)]);
    lines.extend(questions.iter().flat_map(|question| match question {
        Question::Election => election(&Election::new(logs, &givens.down), logs),
        Question::Safety => safety(logs),
        Question::Occurrence => occurrence(logs),
        Question::Commit => commit(exercise),
        Question::Append => deliveries(exercise),
        Question::Repair => repairs(exercise),
    }));
    lines.join("\n")
}

/// Draws the logs, with a row for each server and a column for each index.
fn table(logs: &Logs) -> Vec<String> {
    let index = |at: usize| logs.layout().index(Index(at as u64)).to_string();
    let name_width =
        logs.servers().map(|server| logs.name(server).chars().count()).fold(5, usize::max);
    let width = index(logs.longest()).len().max(4) + 1;
    let row = |name: String, cells: Vec<String>| {
        let cells: String = cells.iter().map(|cell| format!("{cell:>width$}")).collect();
        format!("{name:<name_width$}{cells}").trim_end().to_owned()
    };
    let heading = row("index".into(), (1..=logs.longest()).map(index).collect());
    let terms = |server| logs[server].iter().map(|term| format!("t{term}")).collect();
    let rows = logs.servers().map(|server| row(logs.name(server), terms(server)));
    [heading].into_iter().chain(rows).collect()
}

fn election(election: &Election, logs: &Logs) -> Vec<String> {
    let mut lines =
        vec![format!("\nWho can win the next election? {}", words::election_verdict(election))];
    for server in logs.servers().filter(|server| !election.is_down(*server)) {
        let tally = words::tally(election, server);
        lines.push(format!("  {tally} {}", words::votes(election, server)));
    }
    lines
}

fn safety(logs: &Logs) -> Vec<String> {
    let heading = |answer| format!("\nWhich entries are safe? {answer}");
    let safety = match Safety::of(logs) {
        Ok(safety) => safety,
        Err(why) => return vec![heading(words::no_answer(logs.layout(), &why))],
    };
    let mut lines = vec![heading(words::safe_entries(&safety))];
    // Each unsafe stretch of entries is followed by a future that overwrites it, if one is known.
    for stretch in logs.stretches().into_iter().filter(|[first, _]| !safety.is_safe(*first)) {
        lines.push(format!("  {}", words::outlook(&safety, stretch)));
        lines.extend(rounds(&safety.overwrite(stretch[0]).unwrap_or_default()));
    }
    lines
}

fn occurrence(logs: &Logs) -> Vec<String> {
    let occurrence = Occurrence::of(logs);
    let mut lines = vec![format!("\nCan these logs occur? {}", words::verdict(&occurrence))];
    let caveat = occurrence
        .larger_cluster(logs)
        .map(|size| format!("{} Give the size with --servers.", words::size_caveat(logs, size)));
    let reasons = caveat.into_iter().chain(words::reasons(logs, &occurrence));
    lines.extend(reasons.map(|reason| format!("  {reason}")));
    lines.extend(rounds(occurrence.history().unwrap_or_default()));
    lines
}

fn rounds(rounds: &[Round]) -> Vec<String> {
    rounds.iter().map(|round| format!("    {}", words::round(round))).collect()
}

fn commit(Exercise { logs, givens, commit, .. }: &Exercise) -> Vec<String> {
    let Some((leader, commit)) = commit else { return Vec::new() };
    let name = logs.name(*leader);
    match commit {
        Ok(commit) => vec![
            format!(
                "\nHow far may {name} advance commitIndex as leader of term {}? {}",
                commit.term,
                words::commit_verdict(logs, commit)
            ),
            format!("  {}", words::commit_reason(logs, commit)),
        ],
        Err(why) => {
            let why =
                words::no_commit(logs, *leader, givens.current_terms.get(leader).copied(), why);
            vec![format!("\nHow far may {name} advance commitIndex? {why}")]
        }
    }
}

fn deliveries(Exercise { logs, message, deliveries, .. }: &Exercise) -> Vec<String> {
    let Some(message) = message else { return Vec::new() };
    let answer = |delivery: &raftbank_lab::Delivery| {
        let name = logs.name(delivery.follower);
        let verdict = words::delivery_verdict(delivery);
        let reason = words::delivery_reason(message, delivery);
        format!("\nWhat does {name} do with the AppendEntries? {verdict}\n  {reason}")
    };
    deliveries.iter().map(answer).collect()
}

/// Shows the repairs that the flags ask for, or else the one that the link does.
fn repairs(exercise: &Exercise) -> Vec<String> {
    let Exercise { logs, givens, repairs, link_question, .. } = exercise;
    if repairs.is_empty()
        && *link_question == Some(Question::Repair)
        && let (Some(leader), Some(follower)) = (givens.leader, givens.follower)
    {
        return match Repair::with_backup(logs, leader, follower, givens.backup) {
            Ok(repair) => repair_lines(exercise, &repair),
            Err(why) => vec![format!("\n{}", words::no_repair(logs, &why))],
        };
    }
    repairs.iter().flat_map(|repair| repair_lines(exercise, repair)).collect()
}

fn repair_lines(Exercise { logs, givens, .. }: &Exercise, repair: &Repair) -> Vec<String> {
    let [leader, follower] = [repair.leader, repair.follower].map(|server| logs.name(server));
    let mut lines =
        vec![format!("\nHow does {leader} repair {follower}? {}", words::rejections(repair))];
    for exchange in &repair.exchanges {
        lines.push(format!("  AppendEntries: {}", words::request(exchange)));
        lines.push(format!("    {}", words::reply(repair, exchange, givens.backup)));
    }
    lines
}
