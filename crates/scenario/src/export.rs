//! Exports a run as scenario text that reproduces it exactly.
//!
//! A [`Run`] is a recording: the settings, the seed, and each action with its *stamp*, which is its
//! time and the number of simulation steps before it. A scenario's first line is its *claim*, a
//! sentence on what it shows.

use super::statement::LONGEST_RUN;
use raftbank_bank::bank::history;
use raftbank_bank::base::{Rule, Time};
use raftbank_sim::sim::run::OPEN_END;
use raftbank_sim::sim::{Config, Run, RunError, Simulation};

/// The warning for a run that started from non-empty disks.
const DISKS_WARNING: &str = "# The disks were not empty when this run began, and a scenario \
    cannot record their contents. It starts from an empty bank;\n# export the run as a file to \
    keep everything.\n";

/// Writes a run as a scenario: its settings, then each action at its time. `claim` becomes its
/// first comment, unless it is empty.
///
/// The scenario produces exactly the same events. Where the time alone would leave their order
/// open, it says `run 2s in 40 steps`. It cannot hold the disks' initial contents; if there were
/// any, a comment says so.
///
/// This replays the run, and fails if the replay does.
pub fn to_text(run: &Run, claim: &str) -> Result<String, RunError> {
    let claim = claim.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut text = if claim.is_empty() { claim } else { format!("# {claim}\n") };
    if !run.disks.is_empty() {
        text += DISKS_WARNING;
    }
    text += &opening(&run.config, run.seed);

    // Only a replay shows whether a step is due at the same instant as an action.
    let disks = run.disks.clone();
    let simulation = Simulation::new(run.config.clone(), run.seed, disks);
    let mut simulation = simulation.map_err(RunError::World)?;
    for stamped in &run.actions {
        advance_to(&mut simulation, stamped.at, stamped.after_steps, &mut text)?;
        let action = stamped.action.clone();
        let words = action.to_string();
        text += &format!("{words}\n");
        simulation.act(action).map_err(|error| RunError::Action(words, error))?;
    }

    // The run goes on after its last action. If it ended in a panic, only its steps are known.
    let until = if run.until == OPEN_END { end(&simulation, run.steps)? } else { run.until };
    advance_to(&mut simulation, until, run.steps, &mut text)?;
    Ok(text + "check\n")
}

/// Finds the end time of a run for which only the number of steps is known.
fn end(simulation: &Simulation, steps: u64) -> Result<Time, RunError> {
    let mut simulation = simulation.clone();
    while simulation.world().steps() < steps {
        if !simulation.step() {
            return Err(RunError::Stamps);
        }
    }
    Ok(simulation.world().now())
}

/// Advances the simulation to a time and step count, and writes the matching `run` statement.
fn advance_to(
    simulation: &mut Simulation,
    at: Time,
    steps: u64,
    text: &mut String,
) -> Result<(), RunError> {
    let mut write = |line: String| text.push_str(&line);

    // One statement may run for a limited time, so a long wait is written in parts.
    while at.since(simulation.world().now()) > LONGEST_RUN && simulation.world().steps() <= steps {
        let part = simulation.world().now() + LONGEST_RUN;
        simulation.run_until(part);
        write(format!("run {LONGEST_RUN}\n"));
    }

    // Make the remaining steps. The stamp is wrong if more or fewer of them fit before `at`.
    let from = simulation.world().now();
    let steps_before = simulation.world().steps();
    while simulation.world().steps() < steps {
        if !simulation.step_by(at) {
            return Err(RunError::Stamps);
        }
    }
    let due = simulation.next_due();
    if simulation.world().steps() > steps || due.is_some_and(|due| due < at) {
        return Err(RunError::Stamps);
    }
    simulation.set_clock(at);

    // A plain `run` makes every step that is due by `at`. If a step that is due at `at` must come
    // after the action, the count is written.
    let made = steps - steps_before;
    if made > 0 || at > from {
        let count = if due == Some(at) { format!(" in {made} steps") } else { String::new() };
        write(format!("run {}{count}\n", at.since(from)));
    }
    Ok(())
}

/// Formats the `cluster` statement, with every setting.
fn opening(config: &Config, seed: u64) -> String {
    // The pattern names every field, so a new setting cannot be forgotten here.
    let Config {
        servers,
        spares,
        clients,
        opening_balance,
        opening_exceptions,
        history,
        difficulty,
        attempts_per_second,
        block_capacity,
        mempool_capacity,
        election_timeout_min,
        election_timeout_max,
        heartbeat_interval,
        client_timeout,
        disk_sync,
        disk_quota,
        compact_after,
        network,
        rules,
    } = config;
    let mut text = format!(
        "cluster servers={servers} spares={spares} clients={clients} seed={seed} \
         balance={opening_balance} difficulty={difficulty} attempts={attempts_per_second} \
         block={block_capacity} mempool={mempool_capacity} compact={compact_after} \
         election={election_timeout_min}-{election_timeout_max} heartbeat={heartbeat_interval} \
         timeout={client_timeout} sync={disk_sync} {network}"
    );
    let mut add = |setting: String| text.push_str(&format!(" {setting}"));
    for (account, balance) in opening_exceptions {
        add(format!("{account}={balance}"));
    }
    // A history that cannot be read fails the replay, which reports it.
    let payments = history::parse(history).unwrap_or_default();
    if !payments.is_empty() {
        // A setting is one word, so commas stand for spaces and semicolons for line breaks.
        let payments: Vec<_> =
            payments.iter().map(|payment| payment.to_string().replace(' ', ",")).collect();
        add(format!("history={}", payments.join(";")));
    }
    if let Some(quota) = disk_quota {
        add(format!("quota={quota}"));
    }
    // The revision pins the engine's behaviour, so that later releases replay the same events.
    add(format!("revision={}", rules.revision));
    if let Some(identity) = rules.identity {
        add(format!("identity={identity}"));
    }
    let (off, on): (Vec<Rule>, Vec<Rule>) = (rules.off().collect(), rules.added().collect());
    for (key, switched) in [("off", off), ("on", on)] {
        let names = switched.into_iter().map(Rule::name).collect::<Vec<_>>().join(",");
        if !names.is_empty() {
            add(format!("{key}={names}"));
        }
    }
    text.push('\n');
    text
}

#[cfg(test)]
#[path = "export_tests.rs"]
mod tests;
