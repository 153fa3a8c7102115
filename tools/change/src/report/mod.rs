//! The result of a search, in sentences and tables that the page and the terminal only lay out.
//!
//! The search looks for a run that breaks a user's changed script of Raft, whose commands are
//! payments. A failing run is replayed with a freshly compiled script, and all that is said about
//! it comes from that replay. The same steps are then replayed with the unchanged script.

mod healing;
mod steps;
mod verdict;

use crate::FIGURE_2;
use crate::model::{Loss, Property, Step, World};
use crate::script::{COMMIT_INDEX, CURRENT_TERM, LOG, Mistake, ROLE, Script, server_name};
use healing::Healing;
use raftbank_text::{count, list_with, thousands};
use serde::{Deserialize, Serialize};

/// A sentence on what the search can't find.
pub const LIMITS: &str = "The model has no timers, reads, snapshots or membership changes, and \
                          no server crashes inside a handler.";

/// The number of a server's variables that a difference names.
const MAX_DIFFERENCES: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    pub seed: u64,
    pub searched: Searched,
    pub failure: Option<Failure>,
}

/// What a search tried before it found a failure or gave up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Searched {
    /// The number of runs. Many begin with the same steps, and some are equal.
    pub runs: u64,
    /// The number of steps. A beginning that runs share is counted once.
    pub steps: u64,
    /// The sizes of the clusters.
    pub servers: Vec<u8>,
    /// The length up to which every run of three servers was tried and passed.
    pub exhaustive_steps: usize,
}

/// A run that violates a property. Steps are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    pub property: Property,
    /// A sentence that says what violates the property.
    pub evidence: String,
    /// The line of the script, if a handler stopped with an error.
    pub line: Option<usize>,
    pub servers: u8,
    /// The step that violates the property. Any later steps lead to the `loss`.
    pub failing_step: usize,
    /// Whether every shorter run on as many servers was tried, and violates nothing.
    /// It is false for a run that gets stuck, whose rounds the search counts as one step.
    pub is_shortest: bool,
    /// Sentences that say which money is wrong after the last step, if any is.
    pub loss: Option<String>,
    /// Whether the `loss` is a payment that was made twice.
    pub pays_twice: bool,
    /// The run. If it gets stuck, it ends with the first rounds of heartbeats and timeouts, and
    /// one step for all the other rounds.
    pub steps: Vec<Moment>,
    /// The same steps with the unchanged script.
    pub unchanged: Vec<Moment>,
    /// The first step after which the two differ.
    pub deciding_step: usize,
    /// Sentences that say how unchanged Raft differs after that step.
    pub differences: Vec<String>,
}

/// A step, and the cluster after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moment {
    pub sentence: String,
    pub servers: Vec<Server>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    pub name: String,
    pub role: String,
    pub term: i32,
    /// Whether it stays down while the others should make progress.
    pub is_down: bool,
    pub log: Vec<Entry>,
    /// The script's other variables.
    pub variables: Vec<Variable>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub term: i32,
    pub command: String,
    /// Whether this server's `commitIndex` covers it.
    pub is_committed: bool,
    /// Whether it is the payment that the run loses or makes twice.
    pub is_lost_payment: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Variable {
    pub name: String,
    pub value: String,
}

impl Report {
    pub fn headline(&self) -> String {
        let Some(failure) = &self.failure else {
            return format!("No failure found in {} runs.", thousands(self.searched.runs));
        };
        let what = match (&failure.loss, failure.property) {
            (Some(_), _) if failure.pays_twice => "makes a payment twice",
            (Some(_), _) => "loses a payment",
            (None, Property::Progress) => "gets stuck",
            (None, Property::ScriptError) => "stops with an error",
            (None, _) => "violates an invariant",
        };
        format!("This Raft {what}, in {}.", count(failure.steps.len(), "step"))
    }
}

impl Searched {
    pub(crate) fn add_cluster(&mut self, size: u8) {
        if let Err(position) = self.servers.binary_search(&size) {
            self.servers.insert(position, size);
        }
    }

    /// Says what was searched, for a report without a failure.
    pub fn description(&self) -> String {
        let exhaustive = match self.exhaustive_steps {
            0 => String::new(),
            steps => format!(" They include every run of up to {steps} steps on 3 servers."),
        };
        format!(
            "The runs had {} servers, with elections, payments, restarts, and lost, late and \
             repeated messages.{exhaustive} That is no proof: a run that was not tried may fail.",
            list_with(&self.servers, "or"),
        )
    }
}

impl Failure {
    /// The one of the [`Self::marks`] that applies to the unchanged run too.
    pub const DECIDING: &str = "deciding step";

    /// Says how the run was chosen, and how it starts.
    pub fn introduction(&self) -> String {
        let is_shortest = self.is_shortest && self.failing_step == self.steps.len();
        let kind = if is_shortest { "The shortest failing run" } else { "A short failing run" };
        format!("{kind} on {} servers, which have just started.", self.servers)
    }

    /// Returns the labels of a step, such as "deciding step".
    pub fn marks(&self, step: usize) -> Vec<&'static str> {
        let failing = match self.property {
            Property::Progress => "no progress",
            Property::ScriptError => "error",
            _ => "violation",
        };
        let losing = if self.pays_twice { "paid twice" } else { "payment lost" };
        let marks = [
            (step == self.deciding_step, Self::DECIDING),
            (step == self.failing_step, failing),
            (step == self.steps.len() && self.loss.is_some(), losing),
        ];
        marks.into_iter().filter_map(|(applies, mark)| applies.then_some(mark)).collect()
    }
}

/// A script with the world at the start of a run and after each step.
struct Replay {
    script: Script,
    worlds: Vec<World>,
}

impl Replay {
    fn new(text: &str, size: u8, steps: &[Step]) -> Result<Self, Mistake> {
        let mut script = Script::compile(text)?;
        let mut world = World::new(&mut script, size)?;
        let mut worlds = vec![world.clone()];
        for &step in steps {
            world.take(&mut script, step)?;
            worlds.push(world.clone());
        }
        Ok(Self { script, worlds })
    }

    fn end(&self) -> &World {
        self.worlds.last().expect("there is a world before the first step")
    }

    /// Tells each step. `healing` describes the last ones, if the run gets stuck.
    fn moments(&self, steps: &[Step], healing: Option<&Healing>) -> Vec<Moment> {
        let moment = |(position, &step): (usize, &Step)| {
            let (before, after) = (&self.worlds[position], &self.worlds[position + 1]);
            let mut sentence = steps::sentence(step, before, after, &self.script);
            let healing = healing.filter(|healing| healing.has_begun(position));
            if let Some(healing) = healing {
                sentence = healing.sentence(position, &sentence, before, after);
            }
            let is_down = |name| healing.is_some_and(|healing| healing.down.contains(name));
            let servers = (0..after.size()).map(|name| self.server(after, name, is_down(name)));
            Moment { sentence, servers: servers.collect() }
        };
        steps.iter().enumerate().map(moment).collect()
    }

    fn server(&self, world: &World, name: u8, is_down: bool) -> Server {
        let values = &*self.script.values();
        let server = world.server(name);
        let lost = self.end().history.loss.map(verdict::payment_of);
        let entries = server.log(values).iter().enumerate().map(|(position, entry)| Entry {
            term: entry.term,
            command: values.show(entry.command),
            is_committed: position < server.committed(values).len(),
            is_lost_payment: lost.is_some() && entry.command.payment() == lost,
        });
        // The variables before `commitIndex` are the id, the peers, and those with fields of their
        // own.
        let variables = self.script.names.iter().zip(server.variables).skip(COMMIT_INDEX);
        Server {
            name: server_name(name),
            role: values.show(server.variables[ROLE]),
            term: server.term(values),
            is_down,
            log: entries.collect(),
            variables: variables
                .map(|(name, value)| Variable { name: name.clone(), value: values.show(value) })
                .collect(),
        }
    }

    /// Returns the text of a server's variable after a step, if the script has that variable.
    fn variable(&self, step: usize, server: u8, name: &str) -> Option<String> {
        let variable = self.script.names.iter().position(|known| known == name)?;
        let values = &*self.script.values();
        let server = self.worlds[step].server(server);
        Some(match variable {
            LOG => verdict::entries(server.log(values), values),
            _ => values.show(server.variables[variable]),
        })
    }
}

/// Replays a run that fails, and tells it.
pub(crate) fn tell(
    text: &str,
    size: u8,
    steps: &[Step],
    is_shortest: bool,
) -> Result<Failure, Mistake> {
    let mut changed = Replay::new(text, size, steps)?;
    let healing = Healing::unfold(&mut changed, steps)?;
    let steps = healing.as_ref().map_or(steps, |healing| &healing.steps);
    let unchanged = Replay::new(FIGURE_2, size, steps)?;
    let history = &changed.end().history;
    let violation = history.violation.as_ref().expect("the run has failed before, and repeats");
    let has_failed = |world: &World| world.history.violation.is_some();
    let failing_step = changed.worlds.iter().position(has_failed).unwrap_or_default().max(1);

    // The deciding step is the first after which the change has made any difference.
    let mut by_step =
        (1..=failing_step).map(|step| (step, differences(&changed, &unchanged, step)));
    let first_difference = by_step.find(|(_, found)| !found.is_empty());
    let (deciding_step, differences) = first_difference.unwrap_or((failing_step, Vec::new()));
    let (property, evidence) = verdict::of_violation(violation, &changed.script.values());
    Ok(Failure {
        property,
        evidence,
        line: verdict::line_of(violation),
        servers: size,
        failing_step,
        is_shortest: is_shortest && healing.is_none(),
        loss: history.loss.map(verdict::of_loss),
        pays_twice: matches!(history.loss, Some(Loss::PaidTwice { .. })),
        steps: changed.moments(steps, healing.as_ref()),
        unchanged: unchanged.moments(steps, healing.as_ref()),
        deciding_step,
        differences,
    })
}

/// Says how unchanged Raft differs after a step: in its variables, or in what clients were told.
fn differences(changed: &Replay, unchanged: &Replay, step: usize) -> Vec<String> {
    let mut sentences = Vec::new();
    // After all rounds of healing, nearly everything differs, and the step's own sentence says what matters.
    if matches!(changed.worlds[step].steps.last(), Some(Step::Heal { .. })) {
        return sentences;
    }
    for server in 0..changed.end().size() {
        // The id and the peers, which come before the term, never differ.
        let clauses = unchanged.script.names.iter().skip(CURRENT_TERM).filter_map(|name| {
            let (usual, now) =
                unchanged.variable(step, server, name).zip(changed.variable(step, server, name))?;
            (usual != now).then(|| format!("{name} is {usual} instead of {now}"))
        });
        // The first variables are the telling ones. The rest follow from them.
        let clauses: Vec<_> = clauses.take(MAX_DIFFERENCES).collect();
        if !clauses.is_empty() {
            sentences.push(format!("{}’s {}.", server_name(server), clauses.join(", and its ")));
        }
    }

    // A handler that has failed explains the differences in the variables, so it replaces them.
    let crashes = |replay: &Replay| replay.worlds[step].history.crashes.len();
    if crashes(changed) > crashes(unchanged) {
        sentences = vec!["No handler fails.".to_owned()];
    }
    for answer in &changed.worlds[step].history.answers {
        if !unchanged.worlds[step].history.is_answered(answer.payment) {
            sentences.push(format!("{} is not told “paid”.", answer.payment.payer()));
        }
    }
    sentences
}
