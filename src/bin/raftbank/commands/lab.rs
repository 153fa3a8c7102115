//! `raftbank lab`: the Log lab's answers in a terminal.

use crate::support::source::{SourceError, read_input};
use crate::support::terminal::{self, errln};
use clap::Args;
use raftbank::base::ServerId;
use raftbank::input::Link;
use raftbank::sim::run::link::parameter;
use raftbank_lab::{
    Logs, Occurrence, ParseError, Repair, RepairError, Reply, Round, Safety, parse_log, words,
};
use serde_json::{Map, Value, json};
use std::process::ExitCode;

const BAD_INPUT: u8 = 2;

#[derive(Args)]
pub struct Arguments {
    /// The terms of each server's log, from S1 on, such as "1 1 2"; "" is an empty log. Or the link
    /// of an exercise, or '-' to read one log from each line of the standard input.
    #[arg(required = true, value_name = "LOG")]
    logs: Vec<String>,
    /// Also shows how this server repairs the other logs once it leads.
    #[arg(long, value_name = "SERVER", value_parser = ServerId::of_bank)]
    leader: Option<ServerId>,
    /// Shows the repair of this follower alone.
    #[arg(long, value_name = "SERVER", value_parser = ServerId::of_bank, requires = "leader")]
    follower: Option<ServerId>,
    /// Prints the answers as one line of JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, thiserror::Error)]
enum LabError {
    #[error(transparent)]
    Parse(#[from] ParseError),
    #[error(transparent)]
    Repair(#[from] RepairError),
    #[error("standard input: {0}")]
    Source(#[from] SourceError),
}

/// The exit code is 0 whatever the answers are, and 2 for bad input.
pub fn main(arguments: &Arguments) -> ExitCode {
    match answer(arguments) {
        Ok(text) => {
            terminal::try_print(&(text + "\n"));
            ExitCode::SUCCESS
        }
        Err(error) => {
            errln!("{error}");
            ExitCode::from(BAD_INPUT)
        }
    }
}

fn answer(arguments: &Arguments) -> Result<String, LabError> {
    let logs = read_logs(&arguments.logs)?;
    let mut repairs = Vec::new();
    if let Some(leader) = arguments.leader {
        let others = || logs.servers().filter(|server| *server != leader).collect();
        for follower in arguments.follower.map_or_else(others, |follower| vec![follower]) {
            repairs.push(Repair::of(&logs, leader, follower)?);
        }
    }
    Ok(if arguments.json { as_json(&logs, &repairs).to_string() } else { as_text(&logs, &repairs) })
}

fn read_logs(arguments: &[String]) -> Result<Logs, LabError> {
    let text = match arguments {
        [one] if one == "-" => read_input(std::io::stdin())?,
        [one] if !one.trim().is_empty() => one.clone(),
        _ => {
            return Ok(Logs::from_words(
                &arguments.iter().map(|it| parse_log(it)).collect::<Vec<_>>(),
            )?);
        }
    };
    Ok(match Link::find(&text) {
        Some(Link::Lab(fragment)) => {
            Logs::from_code(parameter(&format!("#{fragment}"), "lab").unwrap_or_default())?
        }
        _ => Logs::parse(&text)?,
    })
}

fn as_text(logs: &Logs, repairs: &[Repair]) -> String {
    let row = |name: String, cells: Vec<String>| {
        let cells: String = cells.iter().map(|cell| format!("{cell:>5}")).collect();
        format!("{name:<5}{cells}").trim_end().to_owned()
    };
    let mut lines =
        vec![row("index".into(), (1..=logs.longest()).map(|it| it.to_string()).collect())];
    for (server, log) in logs.iter() {
        lines.push(row(server.to_string(), log.iter().map(|term| format!("t{term}")).collect()));
    }
    lines.push(words::assumption(logs));

    lines.push(format!("\nWho can win the next election? {}.", words::names(&logs.electable())));
    for server in logs.servers() {
        lines.push(format!("  {} {}", words::tally(logs, server), words::votes(logs, server)));
    }
    match Safety::of(logs) {
        Ok(safety) => {
            lines.push(format!("\nWhich entries are safe? {}", words::safe_entries(&safety)));
            for [first, last] in logs.stretches() {
                let Some(future) = safety.overwrite(first) else { continue };
                lines.push(format!("  {}", words::fate(logs, [first, last], Some(&future))));
                lines.extend(future.iter().map(|round| format!("    {}", words::round(round))));
            }
        }
        Err(why) => lines.push(format!("\nWhich entries are safe? {}", words::no_answer(&why))),
    }
    let occurrence = Occurrence::of(logs);
    lines.push(format!("\nCan these logs occur? {}", words::verdict(&occurrence)));
    lines.push(format!("  {}", words::reason(&occurrence)));
    let history = occurrence.history().unwrap_or_default();
    lines.extend(history.iter().map(|round| format!("    {}", words::round(round))));
    for repair in repairs {
        let Repair { leader, follower, .. } = repair;
        lines.push(format!("\nHow does {leader} repair {follower}? {}", words::rejections(repair)));
        for exchange in &repair.exchanges {
            lines.push(format!("  AppendEntries: {}", words::request(exchange)));
            lines.push(format!("    {}", words::reply(repair, exchange)));
        }
    }
    lines.join("\n")
}

fn as_json(logs: &Logs, repairs: &[Repair]) -> Value {
    let (safety, occurrence) = (Safety::of(logs).ok(), Occurrence::of(logs));
    let votes = logs.servers().map(|server| (server.to_string(), json!(logs.voters(server))));
    let overwritable = safety.as_ref().map(|safety| {
        let entries = logs.distinct_entries().into_iter().filter_map(|entry| {
            let future = rounds(&safety.overwrite(entry)?);
            Some(json!({ "index": entry.index, "term": entry.term, "future": future }))
        });
        entries.collect::<Vec<_>>()
    });
    json!({
        "logs": logs.iter().map(|(_, log)| log).collect::<Vec<_>>(),
        "term": logs.highest_term(),
        "electable": logs.electable(),
        "votes": votes.collect::<Map<_, _>>(),
        "safe_index": safety.as_ref().map(Safety::index),
        "overwritable": overwritable,
        "can_occur": match occurrence {
            Occurrence::Possible(_) => "yes",
            Occurrence::OnlyLater(..) => "only in a later term",
            Occurrence::Impossible(_) => "no",
            Occurrence::Unknown => "cannot tell",
        },
        "violation": occurrence.violation().map(|violation| {
            json!({ "property": violation.property(), "reason": words::violation(violation) })
        }),
        "history": occurrence.history().map(rounds),
        "repairs": repairs.iter().map(repair).collect::<Vec<_>>(),
    })
}

fn rounds(rounds: &[Round]) -> Value {
    let round = |Round { term, leader, voters, appended, copies, .. }: &Round| {
        let copies: Map<_, _> =
            copies.iter().map(|(to, end)| (to.to_string(), json!(end))).collect();
        json!({ "term": term, "leader": leader, "voters": voters, "appended": appended, "copies": copies })
    };
    rounds.iter().map(round).collect()
}

fn repair(repair: &Repair) -> Value {
    let messages = repair.exchanges.iter().map(|exchange| {
        json!({
            "prev_log_index": exchange.previous.index,
            "prev_log_term": exchange.previous.term,
            "entries": exchange.entries,
            "success": matches!(exchange.reply, Reply::Accepted { .. }),
        })
    });
    json!({ "leader": repair.leader, "follower": repair.follower, "messages": messages.collect::<Value>() })
}
