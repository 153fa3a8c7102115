//! The questions about a leader or a follower: committing, one AppendEntries, and log repair.

use super::{Explanation, Quiz, Solution, Step, one_of};
use raftbank_bank::base::{Index, ServerId};
use raftbank_lab::{AppendEntries, Backup, Commit, Givens, Logs, Repair, Reply, last, words};
use raftbank_text::sentence;

/// Number of choices offered for the repair question.
const REPAIR_CHOICES: usize = 4;

const APPEND_CHOICES: [&str; 4] = [
    "It rejects the message",
    "It accepts, and keeps its log",
    "It accepts, and only appends",
    "It accepts, deletes and appends",
];

impl Quiz {
    /// Builds the commit question. Defaults to the leader with the most up-to-date log.
    pub(super) fn on_commit(mut self, givens: Givens) -> Self {
        let leader = givens.leader.unwrap_or_else(|| newest(&self.logs));
        let term = givens.current_terms.get(&leader).copied();
        self.givens.leader = Some(leader);
        let logs = &self.logs;
        let commit = match Commit::of(logs, leader, term) {
            Ok(commit) => commit,
            Err(why) => return Self { prompt: words::no_commit(logs, leader, term, &why), ..self },
        };

        // The choices are no commit, the end of each stretch of the leader's log (entries that
        // share a term and are in the same logs), and "Cannot tell" if logs are unknown or a later
        // term has begun.
        let ends = logs.stretches().into_iter().map(|[_, end]| end);
        let ends = ends.filter(|end| logs.holders(*end).contains(&leader));
        let ends: Vec<_> = [None].into_iter().chain(ends.map(|end| Some(end.index))).collect();
        let label = |end: &Option<Index>| match end {
            Some(index) => format!("To index {}", logs.layout().index(*index)),
            None => "Not at all".to_owned(),
        };
        let may_be_open = !logs.is_whole_cluster() || commit.term < logs.current_term();
        let labels = ends.iter().map(label).chain(may_be_open.then(|| "Cannot tell".to_owned()));
        // "Cannot tell", the last choice, is right if a commit is possible but none is certain.
        let right = match (commit.certain, commit.possible) {
            (None, Some(_)) => Some(ends.len()),
            (certain, _) => ends.iter().position(|end| *end == certain),
        };
        let copies =
            |entry| logs.holders(entry).into_iter().map(move |holder| (holder, entry.index));
        Self {
            prompt: format!(
                "{} leads term {}, and knows which of its entries each follower has. How far may \
                 it advance commitIndex?",
                logs.name(leader),
                commit.term
            ),
            choices: one_of(labels, right),
            answer: words::commit_verdict(logs, &commit),
            solution: Solution::Single(Explanation {
                reasons: vec![words::commit_reason(logs, &commit)],
                marked: commit.replicated.into_iter().flat_map(copies).collect(),
                ..Explanation::default()
            }),
            ..self
        }
    }

    /// Builds the question on one AppendEntries. Defaults to a message from the newest log.
    pub(super) fn on_append(mut self, givens: Givens) -> Self {
        let sender = givens.leader.unwrap_or_else(|| newest(&self.logs));
        let other = self.logs.servers().filter(|server| *server != sender).last();
        let follower = givens.follower.or(other).unwrap_or(sender);
        let fields = givens.message.unwrap_or_else(|| example_message(&self.logs, sender));
        let term = givens.current_terms.get(&follower).copied();

        // Deliver the message. If its fields are invalid, the error takes the prompt's place.
        let outcome = AppendEntries::from_fields(fields.each_ref().map(String::as_str))
            .and_then(|message| Ok((message.deliver(&self.logs, follower, term)?, message)));
        let given =
            AppendEntries::FIELDS.iter().zip(&fields).filter(|(_, text)| !text.trim().is_empty());
        let given: Vec<_> = given.map(|(name, value)| format!("{name} {}", value.trim())).collect();
        self.givens.follower = Some(follower);
        self.givens.message = Some(fields);
        let (delivery, message) = match outcome {
            Ok(outcome) => outcome,
            Err(error) => return Self { prompt: format!("{error}."), ..self },
        };

        // This is the position of the right answer in `APPEND_CHOICES`.
        let right = match (delivery.reply, delivery.appended) {
            (Some(Reply::Accepted { .. }), 0) => 1,
            (Some(Reply::Accepted { deleted: 0 }), _) => 2,
            (Some(Reply::Accepted { .. }), _) => 3,
            _ => 0,
        };
        let marked = vec![(follower, delivery.previous)];
        let step = (delivery.appended > 0).then(|| Step {
            title: "The message".to_owned(),
            text: "Show the logs afterwards.".to_owned(),
            leader: None,
            after: delivery.after.clone(),
            marked: marked.clone(),
        });
        let name = self.logs.name(follower);
        let state = term.map_or(String::new(), |term| format!(", in term {term},"));
        Self {
            prompt: format!("{name}{state} receives {}. What does it do?", given.join(", ")),
            choices: one_of(APPEND_CHOICES.map(str::to_owned), Some(right)),
            answer: words::delivery_verdict(&delivery),
            solution: Solution::Single(Explanation {
                reasons: vec![words::delivery_reason(&message, &delivery)],
                candidate: None,
                marked,
                steps: step.into_iter().collect(),
            }),
            ..self
        }
    }

    /// Builds the repair question. Defaults to the first server that can win, and the follower that
    /// needs the most messages.
    pub(super) fn on_repair(mut self, givens: Givens) -> Self {
        let (winners, backup) = (self.election().possible_winners(), givens.backup);
        let leader = givens.leader.filter(|leader| winners.contains(leader)).unwrap_or(winners[0]);
        let logs = &self.logs;
        let followers = logs.servers().filter(|server| *server != leader);
        let repairs = followers.map(|server| Repair::with_backup(logs, leader, server, backup));
        let best =
            |repair: &Repair| (Some(repair.follower) == givens.follower, repair.exchanges.len());
        let repair = match repairs.collect::<Result<Vec<_>, _>>() {
            Ok(repairs) => repairs.into_iter().max_by_key(best),
            Err(why) => return Self { prompt: sentence(&words::no_repair(logs, &why)), ..self },
        };
        let Some(repair) = repair else {
            let prompt = "A single log has no follower to repair. Add another one.".to_owned();
            return Self { prompt, ..self };
        };
        self.givens.leader = Some(leader);
        self.givens.follower = Some(repair.follower);
        self.givens.backup = backup;

        // The choices are a fixed block of numbers, so their range does not give the answer away.
        let rejections = repair.rejections();
        let least = rejections - rejections % REPAIR_CHOICES;
        let numbers = (least..least + REPAIR_CHOICES).map(|number| number.to_string());
        let rule =
            if backup == Backup::Fast { "skips a whole term" } else { "goes back one entry" };
        let size = logs.cluster_size();
        let replaced =
            givens.leader.filter(|chosen| *chosen != leader).map_or(String::new(), |chosen| {
                format!("{} cannot win in a cluster of {size}. ", logs.name(chosen))
            });
        let next_index = logs.layout().index(last(&logs[leader]).index) + 1;
        let [leader, follower] = [leader, repair.follower].map(|server| logs.name(server));
        Self {
            prompt: format!(
                "{replaced}{leader} has just won, and {rule} after each rejection. How many \
                 AppendEntries does {follower} reject?"
            ),
            choices: one_of(numbers, Some(rejections - least)),
            answer: words::rejections(&repair),
            solution: Solution::Single(Explanation {
                reasons: vec![format!(
                    "{leader} begins with nextIndex {next_index}, just after its own last entry."
                )],
                steps: repair_steps(&repair, backup),
                ..Explanation::default()
            }),
            ..self
        }
    }
}

/// Returns the first of the servers with the most up-to-date log.
fn newest(logs: &Logs) -> ServerId {
    let newer = |one, other| if last(&logs[other]) > last(&logs[one]) { other } else { one };
    logs.servers().reduce(newer).expect("there is at least one log")
}

/// Returns the fields of a message that carries a log's second entry, or its first if it has no more.
fn example_message(logs: &Logs, sender: ServerId) -> [String; 5] {
    let log = &logs[sender];
    let previous = last(&log[..usize::from(log.len() > 1)]);
    let entry = log.get(previous.index.0 as usize).map_or_default(ToString::to_string);
    let index = logs.layout().index(previous.index).to_string();
    let term = logs.highest_term().0.max(1).to_string();
    [term, index, previous.term.to_string(), entry, String::new()]
}

fn repair_steps(repair: &Repair, backup: Backup) -> Vec<Step> {
    let steps = repair.exchanges.iter().zip(1..).map(|(exchange, number): (_, usize)| {
        let reply = words::reply(repair, exchange, backup);
        let previous = exchange.previous.index;
        Step {
            title: format!("Message {number}"),
            text: format!("{}. {reply}", words::request(exchange)),
            leader: Some(repair.leader),
            after: exchange.after.clone(),
            marked: vec![(repair.leader, previous), (repair.follower, previous)],
        }
    });
    steps.collect()
}
