//! Tells a step in plain sentences: first what was done to the cluster, then what changed in it.
//!
//! A changed script may do anything in any step, so the second part comes from comparing the worlds
//! before and after, never from what such a step usually does. `room` is the most entries that one
//! AppendEntries may carry.

use super::{healing, verdict};
use crate::Map;
use crate::model::{Delivery, Label, Sent, Servers, Step, UNLIMITED_ROOM, World};
use crate::script::{
    COMMIT_INDEX, CURRENT_TERM, LogEntry, Payment, ROLE, Rpc, Script, ValueId, Values, server_name,
};
use raftbank_text::{count_irregular, list, plural};

/// Tells the step that has led from the world `before` to the world `after`.
pub(super) fn sentence(step: Step, before: &World, after: &World, script: &Script) -> String {
    let change = Change { before, after, script, values: &script.values() };
    let mut sentences = Vec::new();
    let mut elected = None;
    match step {
        Step::Elect { candidate, voters, delivery } => {
            sentences.extend(change.election(candidate, voters, delivery));
            elected = Some(candidate);
        }
        Step::Replicate { leader, followers, delivery, room } => {
            sentences.extend(change.replication(leader, followers, delivery, room))
        }
        Step::Pay { server } => {
            let payment = Payment(before.payments);
            let (payer, payee, amount) = (payment.payer(), payment.payee(), payment.amount());
            sentences
                .push(format!("{payer} asks {} to pay {payee} {amount}.", server_name(server)));
        }
        Step::Restart { server } => sentences.push(change.restart(server)),
        Step::Late { message, .. } => sentences.push(change.late_message(message)),
        Step::Heal { .. } => return healing::outcome(after),
    }
    sentences.extend(they(change.silent(step), "sends no reply", "send no reply"));

    let effects = change.effects(step, elected);
    if effects.is_empty() || change.is_refused(step) {
        sentences.extend(change.quiet_effect(step));
    }
    sentences.extend(effects);
    sentences.extend(change.delayed_replies());
    sentences.join(" ")
}

/// The worlds before and after one step.
struct Change<'a> {
    before: &'a World,
    after: &'a World,
    script: &'a Script,
    values: &'a Values,
}

impl Change<'_> {
    fn new_messages(&self) -> &[Sent] {
        &self.after.sent[self.before.sent.len()..]
    }

    /// Returns the servers whose last reply to `sender` in this step grants, or else refuses.
    fn replied(&self, sender: u8, rpc: Rpc, is_granted: bool) -> Servers {
        let has_wanted_reply = |server: &u8| {
            let is_reply = |sent: &&Sent| {
                let label = sent.label;
                label.is_reply && (label.rpc, label.from, label.to) == (rpc, *server, sender)
            };
            let last = self.new_messages().iter().rfind(is_reply);
            last.and_then(|sent| sent.is_granted(self.values)) == Some(is_granted)
        };
        (0..self.after.size()).filter(has_wanted_reply).collect()
    }

    /// Whether the step is a single AppendEntries that is refused, and its sender stays leader.
    fn is_refused(&self, step: Step) -> bool {
        let Step::Replicate { leader, delivery: Delivery::Once, .. } = step else { return false };
        self.after.server(leader).is_leader()
            && self.replied(leader, Rpc::AppendEntries, false).len() > 0
    }

    fn becomes_leader(&self, server: u8) -> bool {
        let (old, new) = (self.before.server(server), self.after.server(server));
        new.is_leader() && !new.still_leads(old, self.values)
    }

    fn deposed(&self, among: Servers) -> Servers {
        let steps_down = |server: &u8| {
            self.before.server(*server).is_leader() && !self.after.server(*server).is_leader()
        };
        among.iter().filter(steps_down).collect()
    }

    /// Tells how far the candidate got, and then who refused it.
    fn election(&self, candidate: u8, voters: Servers, delivery: Delivery) -> Vec<String> {
        let name = server_name(candidate);
        let is_request = |sent: &&Sent| sent.label.rpc == Rpc::RequestVote && !sent.label.is_reply;
        let request = self.new_messages().iter().rfind(is_request);
        let granting = self.replied(candidate, Rpc::RequestVote, true);
        let refusing = self.replied(candidate, Rpc::RequestVote, false);
        let mut sentences = Vec::new();

        if self.becomes_leader(candidate) {
            let term = self.after.server(candidate).term(self.values);
            let has_heard = granting.len() > 0 && delivery != Delivery::RepliesDelayed;
            sentences.push(if has_heard {
                let votes = plural(granting.len().into(), "a vote", "votes");
                format!("{name} wins term {term} with {votes} from {}.", names(granting))
            } else {
                format!("{name} times out, and becomes leader of term {term}.")
            });
        } else if let Some(Sent { term, .. }) = request {
            sentences.push(if voters.len() == 0 {
                format!("{name} starts an election for term {term}. Its requests don’t arrive yet.")
            } else {
                let votes = plural(voters.len().into(), "a vote", "votes");
                format!("{name} asks {} for {votes} in term {term}.", names(voters))
            });
            sentences.extend(they(granting, "grants it", "grant theirs"));
        } else if self.before.server(candidate).is_leader() {
            sentences
                .push(format!("{name} still takes itself for the leader, and starts no election."));
        } else {
            sentences.push(format!("{name} times out, and asks for no votes."));
        }
        // A leader that is asked for its vote usually refuses and steps down, which makes one
        // sentence.
        let deposed = self.deposed(refusing);
        sentences.extend(they(Servers(refusing.0 & !deposed.0), "refuses", "refuse"));
        sentences.extend(they(deposed, "refuses, and steps down", "refuse, and step down"));
        sentences
    }

    fn replication(
        &self,
        leader: u8,
        followers: Servers,
        delivery: Delivery,
        room: u8,
    ) -> Vec<String> {
        let (name, followers) = (server_name(leader), names(followers));
        if self.new_messages().is_empty() {
            return vec![if self.before.server(leader).is_leader() {
                format!("{name} is due to send AppendEntries to {followers}.")
            } else {
                format!("{name} doesn’t lead, and sends nothing to {followers}.")
            }];
        }
        let room = match room {
            UNLIMITED_ROOM => String::new(),
            0 => " without entries".to_owned(),
            room => format!(" with room for {}", count_irregular(room.into(), "entry", "entries")),
        };
        let mut sentences = vec![match delivery {
            Delivery::Full => format!("{name} replicates to {followers}."),
            Delivery::Once | Delivery::RepliesDelayed => {
                format!("{name} sends {followers} one AppendEntries{room}.")
            }
            Delivery::RequestsDelayed => {
                format!("{name} sends {followers} an AppendEntries{room}, which is delayed.")
            }
        }];
        sentences.extend(they(
            self.replied(leader, Rpc::AppendEntries, false),
            "refuses",
            "refuse",
        ));
        sentences
    }

    /// Returns the servers that got a request in this step, and whose handler returned no reply.
    fn silent(&self, step: Step) -> Servers {
        let late = match step {
            Step::Late { message, .. } => self.before.position_of(message),
            _ => None,
        };
        let late = late.map(|position| &self.after.sent[position]);
        let arrived = late.into_iter().chain(self.new_messages()).filter(|sent| sent.has_arrived);
        let requests = arrived.map(|sent| sent.label).filter(|label| !label.is_reply);

        // A handler that fails has a sentence of its own.
        let crashes = &self.after.history.crashes[self.before.history.crashes.len()..];
        let has_replied = |server: u8| {
            self.new_messages().iter().any(|sent| sent.label.is_reply && sent.label.from == server)
        };
        let receivers = requests.map(|request| request.to);
        receivers.filter(|server| !has_replied(*server) && !crashes.contains(server)).collect()
    }

    fn delayed_replies(&self) -> Option<String> {
        let replies = self.new_messages().iter().filter(|sent| sent.label.is_reply);
        let delayed = replies.filter(|sent| !sent.has_arrived).count();
        (delayed > 0)
            .then(|| format!("The {} delayed.", plural(delayed, "reply is", "replies are")))
    }

    fn restart(&self, server: u8) -> String {
        let (old, new) = (self.before.server(server), self.after.server(server));
        let voted_for = self.script.names.iter().position(|name| name == "votedFor");
        let has_lost_vote = voted_for.is_some_and(|vote| {
            old.variables[vote] != ValueId::NONE && new.variables[vote] == ValueId::NONE
        });
        let (old_term, new_term) = (old.term(self.values), new.term(self.values));
        let (old_log, new_log) = (old.log(self.values), new.log(self.values));
        let lost = missing_from(new_log, old_log);

        let mut sentence = format!("{} crashes and restarts", server_name(server));
        if old.is_leader() && !new.is_leader() {
            sentence += &format!(" as a {}", self.values.show(new.variables[ROLE]));
        }
        if new_term != old_term {
            sentence += &format!(" in term {new_term}");
        }
        let vote = has_lost_vote.then(|| "its vote".to_owned());
        let entries = (!lost.is_empty()).then(|| self.entries(&lost, new_log));
        if vote.is_some() || entries.is_some() {
            sentence += &format!(", and has lost {}", list(vote.into_iter().chain(entries)));
        }
        sentence + "."
    }

    fn late_message(&self, message: Label) -> String {
        let from = server_name(message.from);
        let to = server_name(message.to);
        let step = message.step + 1;
        let kind = match (message.rpc, message.is_reply) {
            (Rpc::RequestVote, false) => "request for a vote",
            (Rpc::RequestVote, true) => "reply to a request for a vote",
            (Rpc::AppendEntries, false) => "AppendEntries",
            (Rpc::AppendEntries, true) => "reply to AppendEntries",
        };
        let Some(position) = self.before.position_of(message) else {
            return format!("{from} sent {to} no such {kind} in step {step}, so nothing arrives.");
        };
        let when = if self.before.sent[position].has_arrived { "again" } else { "only now" };
        let mut sentence = format!("{from}’s {kind} from step {step} reaches {to} {when}.");
        if self.replied(message.from, message.rpc, false).len() > 0 {
            sentence += &format!(" {to} refuses.");
        } else if message.rpc == Rpc::RequestVote
            && self.replied(message.from, message.rpc, true).len() > 0
        {
            sentence += &format!(" {to} grants it.");
        }
        sentence
    }

    /// Says what has changed in roles, logs and commits, and what clients were told. `elected` is
    /// the candidate, if the step is an election.
    fn effects(&self, step: Step, elected: Option<u8>) -> Vec<String> {
        // The sentences on an election or a restart have already told part of this.
        let refusing = elected.map_or(Servers::default(), |candidate| {
            self.replied(candidate, Rpc::RequestVote, false)
        });

        // Servers that did the same share a sentence. The key is a verb and its object.
        let mut servers_by_action: Map<(&str, String), Servers> = Map::default();
        for name in (0..self.after.size()).filter(|name| step != Step::Restart { server: *name }) {
            let (old, new) = (self.before.server(name), self.after.server(name));
            let mut did = |verb, object: String| {
                servers_by_action.entry((verb, object)).or_default().0 |= 1 << name
            };
            if old.is_leader() && !new.is_leader() && !refusing.contains(name) {
                did("step", "down".to_owned());
            } else if self.becomes_leader(name) && elected != Some(name) {
                did("become", format!("leader of term {}", new.term(self.values)));
            }

            // The logs are compared at each index, since a script may overwrite a single entry.
            let (old_log, new_log) = (old.log(self.values), new.log(self.values));
            let (removed, added) = (missing_from(new_log, old_log), missing_from(old_log, new_log));
            let payment = ValueId::of_payment(Payment(self.before.payments));
            match (&removed[..], &added[..]) {
                ([], []) => {}
                ([], [entry]) if matches!(step, Step::Pay { .. }) && entry.command == payment => {
                    did("store", format!("it at index {}", new_log.len()));
                }
                ([], added) => did("store", self.entries(added, &[])),
                (removed, []) => did("delete", self.entries(removed, &[])),
                (removed, added) => did(
                    "replace",
                    format!(
                        "{} with {}",
                        self.entries(removed, added),
                        self.entries(added, removed)
                    ),
                ),
            }
        }
        let sentence = |((verb, object), servers): ((&str, String), Servers)| {
            they(servers, &format!("{verb}s {object}"), &format!("{verb} {object}"))
        };
        let mut sentences: Vec<_> = servers_by_action.into_iter().filter_map(sentence).collect();
        sentences.extend(self.commits_and_answers());
        let crashes = &self.after.history.crashes[self.before.history.crashes.len()..];
        let crashed = crashes.iter().copied().collect::<Servers>().iter().map(server_name);
        sentences.extend(crashed.map(|name| format!("{name}’s handler fails, and has no effect.")));
        sentences
    }

    fn commits_and_answers(&self) -> Vec<String> {
        let answers = &self.after.history.answers[self.before.history.answers.len()..];
        let known = self.before.history.committed.len();
        let sentence = |name: u8| {
            let (old, new) = (self.before.server(name), self.after.server(name));
            // A follower's commit is only news if no server has committed the same before.
            let first = old.committed(self.values).len();
            let is_news = |(position, entry): &(usize, &LogEntry)| {
                let earlier = self.after.history.committed[*position];
                earlier.command != entry.command || (*position >= known && earlier.by == name)
            };
            let entries = new.committed(self.values).iter().enumerate().skip(first);
            let committed: Vec<_> = entries.filter(is_news).map(|(_, entry)| *entry).collect();
            let own_answers = answers.iter().filter(|answer| answer.by == name);
            let told: Vec<_> = own_answers.map(|answer| answer.payment.payer()).collect();
            let commits = (!committed.is_empty())
                .then(|| format!("commits {}", self.entries(&committed, &[])));
            let tells = (!told.is_empty()).then(|| format!("tells {} “paid”", list(told)));
            let clauses: Vec<_> = commits.into_iter().chain(tells).collect();
            (!clauses.is_empty())
                .then(|| format!("{} {}.", server_name(name), clauses.join(", and ")))
        };
        // Leaders are told first, because a follower commits only after a leader has.
        let mut servers: Vec<_> = (0..self.after.size()).collect();
        servers.sort_by_key(|name| !self.after.server(*name).is_leader());
        servers.into_iter().filter_map(sentence).collect()
    }

    /// Says what a step has done that no log shows.
    fn quiet_effect(&self, step: Step) -> Option<String> {
        let server = match step {
            Step::Late { message, .. } if self.before.position_of(message).is_some() => message.to,
            Step::Pay { server } => server,
            // A refusal matters only through what the leader makes of it.
            Step::Replicate { leader, .. } if self.is_refused(step) => leader,
            _ => return None,
        };
        let (old, new) = (self.before.server(server), self.after.server(server));
        let variables =
            self.script.names.iter().zip(old.variables.iter().zip(new.variables)).enumerate();
        // The role and the log are left out, because `effects` tells those.
        let changed = variables.filter(|(variable, (_, (old, new)))| {
            (*variable == CURRENT_TERM || *variable >= COMMIT_INDEX) && *old != new
        });
        let changed: Vec<_> = changed
            .map(|(_, (name, (_, value)))| format!("{name} to {}", self.values.show(value)))
            .collect();
        let name = server_name(server);
        if !changed.is_empty() {
            return Some(format!("{name} sets {}.", list(changed)));
        }
        let is_ignored = self.new_messages().is_empty() && old == new;
        is_ignored.then(|| format!("{name} ignores it."))
    }

    /// Names some entries. Their terms tell apart those that are no payments, and those whose
    /// payment is also among `others`.
    fn entries(&self, entries: &[LogEntry], others: &[LogEntry]) -> String {
        let name = |entry: &LogEntry| {
            let has_namesake = others.iter().any(|other| other.command == entry.command);
            if has_namesake || entry.command.payment().is_none() {
                verdict::entry(entry, self.values)
            } else {
                verdict::command(entry.command, self.values)
            }
        };
        match entries.len() {
            ..=3 => list(entries.iter().map(name)),
            number => format!("{number} entries"),
        }
    }
}

/// Returns the entries of `other` that `log` doesn't have at the same index.
fn missing_from(log: &[LogEntry], other: &[LogEntry]) -> Vec<LogEntry> {
    let is_missing = |(position, entry): &(usize, &LogEntry)| {
        log.get(*position).is_none_or(|own| (own.term, own.command) != (entry.term, entry.command))
    };
    other.iter().enumerate().filter(is_missing).map(|(_, entry)| *entry).collect()
}

fn names(servers: Servers) -> String {
    list(servers.iter().map(server_name))
}

/// Returns a sentence about some servers, unless there are none.
pub(super) fn they(servers: Servers, singular: &str, several: &str) -> Option<String> {
    (servers.len() > 0)
        .then(|| format!("{} {}.", names(servers), plural(servers.len().into(), singular, several)))
}
