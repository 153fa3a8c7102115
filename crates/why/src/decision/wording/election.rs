//! The sentences about elections.

use super::{FORGOTTEN, Speaker, Subject, Wording, needed, share};
use crate::decision::{Campaign, Defeat, LostTerms, StepDown};
use crate::delivery::Checked;
use crate::server::state::ElectionWin;
use raftbank_bank::base::{Index, Rule, ServerId, Term};
use raftbank_raft::{Position, RequestVote, Role};
use raftbank_text::{capitalize, list};

impl Speaker<'_> {
    pub(super) fn campaign(&self, term: Term, is_pre_vote: bool, cause: &Campaign) -> Wording {
        let (id, asks) = (self.server(), self.verb("ask", "asked"));
        let (pronoun, its) = (self.number("It", "They"), self.its());
        let (question, rule) = if is_pre_vote {
            let rule = self.number(
                "With pre-vote, it starts an election only if a majority would vote for it.",
                "With pre-vote, each starts an election only if a majority would vote for it.",
            );
            (format!("whether {} could win", self.it()), rule)
        } else if self.is_on(Rule::TermIncrease) {
            (format!("for votes in term {term}"), "Each election is a new round, or term.")
        } else {
            (
                format!("for votes in term {term}"),
                "The rule to start a new term is off, so it stays.",
            )
        };
        let times_out = self.they("time", "timed");
        let statement = match cause {
            Campaign::Lost(lost, Defeat::Split(_)) => {
                format!("The vote in term {lost} was split, so {id} {asks} {question}.")
            }
            Campaign::Lost(..) => format!("{times_out} out again, and {asks} {question}."),
            Campaign::Timeout(_) | Campaign::Nudge => {
                format!("{times_out} out, and {asks} {question}.")
            }
            _ => format!("{id} {asks} {question}."),
        };
        let reason = match cause {
            Campaign::Timeout(Some(leader)) => format!(
                "{pronoun} heard nothing from {its} leader, {leader}, for a whole election timeout. {rule}"
            ),
            Campaign::Timeout(None) => {
                format!("{pronoun} heard from no leader for a whole election timeout. {rule}")
            }
            Campaign::Lost(_, Defeat::Split(rivals)) => {
                let hope = "Timeouts are random, so another tie is unlikely.";
                let next = if is_pre_vote { rule } else { hope };
                format!("{} ran at once, and nobody got a majority. {next}", list(rivals))
            }
            Campaign::Lost(lost, defeat) => {
                format!("It did not win term {lost}: {}. {rule}", defeat.clause(id))
            }
            Campaign::Nudge => {
                let timeout =
                    self.number("Its election timeout was", "Their election timeouts were");
                format!("{timeout} cut short by hand. {rule}")
            }
            Campaign::Transfer(leader) => {
                format!("The leader, {leader}, told it to take over. It still has to be elected.")
            }
            Campaign::PreVotes => {
                "A majority said yes in the pre-vote, so the real election begins.".to_owned()
            }
            Campaign::Unknown => FORGOTTEN.to_owned(),
        };
        let wording = Wording::new(statement, reason).at_server(id);
        match cause {
            Campaign::Transfer(_) => wording.in_dissertation("3.10"),
            _ if is_pre_vote || *cause == Campaign::PreVotes => wording.in_dissertation("9.6"),
            _ => wording.in_paper("5.2").in_code("on_election_timeout"),
        }
    }

    pub(super) fn vote(
        &self,
        candidate: ServerId,
        request: &RequestVote,
        is_granted: bool,
        checked: &Checked,
    ) -> Wording {
        let (pronoun, term) = (self.it(), request.term);
        let would = if is_granted { "would" } else { "would not" };
        let statement = match (request.pre_vote, is_granted) {
            (true, _) => {
                format!("{} that {pronoun} {would} vote for {candidate}.", self.they("say", "said"))
            }
            (_, true) => format!("{} for {candidate}.", self.they("vote", "voted")),
            (_, false) => format!("{} to vote for {candidate}.", self.they("refuse", "refused")),
        };
        let say = |reason: String| Wording::new(statement.clone(), reason).at_server(candidate);
        let wording = match checked {
            Checked::Accepted if request.pre_vote => {
                let logs = capitalize(&self.up_to_date(candidate));
                return say(format!("{logs}. Such a pre-vote changes no term, and binds nobody."))
                    .in_dissertation("9.6");
            }
            Checked::Accepted => say(format!(
                "{} voted for nobody else in term {term}, and {}.",
                self.it_has(),
                self.up_to_date(candidate)
            ))
            .in_paper("5.2"),
            Checked::StaleTerm(own) => say(format!(
                "{candidate} asked in term {term}, but {} in term {own} already. A request from an \
                 older term is out of date.",
                self.they_are()
            ))
            .in_paper("5.1"),
            Checked::AlreadyVoted(other) => {
                let whom = match &self.decision.servers[..] {
                    [only] if only == other => "itself".to_owned(),
                    _ => other.to_string(),
                };
                say(format!(
                    "{} already voted for {whom} in term {term}. A server has only one vote in each \
                     term.",
                    self.it_has()
                ))
                .in_paper("5.2")
            }
            Checked::LogIsNewer(own) => {
                self.newer_log(statement, candidate, request.last_log, *own).in_paper("5.4.1")
            }
            Checked::HearsLeader(leader) => {
                let heard =
                    format!("{} just heard from {} leader, {leader}.", self.it_has(), self.its());
                return self.keeps_leader(statement, &heard, candidate).at_server(*leader);
            }
            Checked::Leads => {
                let leads =
                    format!("It still {}, and a majority answered it.", self.then("leads", "led"));
                return self.keeps_leader(statement, &leads, candidate).at_server(candidate);
            }
            Checked::Abstains => {
                return say(format!(
                    "{} lost blocks from {}. Those may be committed, and {candidate} may lack them too.",
                    self.it_has(),
                    self.its_disk()
                ));
            }
            _ => say(self.unchecked(checked)).in_paper("5.2"),
        };
        wording.in_code("on_request_vote")
    }

    /// Words a refusal for the sake of a working leader, which `contact` shows.
    fn keeps_leader(&self, statement: String, contact: &str, candidate: ServerId) -> Wording {
        if self.is_on(Rule::CheckQuorum) {
            let rule = "With check-quorum, a server that has a working leader backs no candidate.";
            return Wording::new(statement, format!("{contact} {rule}")).in_dissertation("4.2.3");
        }
        let rule = format!(
            "{} not count {candidate} as a voter, and only a voter may depose a working leader.",
            self.then(self.number("It does", "They do"), self.number("It did", "They did"))
        );
        Wording::new(statement, format!("{contact} {rule}")).in_paper("6")
    }

    /// Words the comparison of logs that a candidate has passed, as a clause.
    fn up_to_date(&self, candidate: ServerId) -> String {
        if !self.is_on(Rule::ElectionRestriction) {
            return "the rule that compares logs is off".to_owned();
        }
        let (is, own) = (self.then("is", "was"), self.number("its own", "theirs"));
        format!("{candidate}’s log {is} at least as up to date as {own}")
    }

    /// Words the election restriction, which compares the last terms first and then the lengths.
    fn newer_log(
        &self,
        statement: String,
        candidate: ServerId,
        asked: Position,
        own: Position,
    ) -> Wording {
        let (is, ends) = (self.then("is", "was"), self.then("ends", "ended"));
        let theirs = match self.decision.servers[..] {
            [only] => format!("{only}’s"),
            _ => "theirs".to_owned(),
        };
        let end = self.then(self.number("ends", "end"), "ended");
        let last = format!("block {}", asked.index);
        let logs = if asked.index == Index::ZERO {
            format!("{candidate}’s log {is} empty, and {theirs} {end} at block {}", own.index)
        } else if asked.term == own.term {
            format!(
                "{candidate}’s log {ends} at {last}, and {theirs} at block {} of the same term",
                own.index
            )
        } else {
            format!(
                "{candidate}’s log {ends} at {last}, from term {}. {} {end} in term {}, which is \
                 newer",
                asked.term,
                capitalize(&theirs),
                own.term
            )
        };
        let reason = format!("{logs}. As leader, {candidate} could erase committed payments.");
        let wording = Wording::new(statement, reason);
        match asked.index {
            Index::ZERO => wording.pointing("empty", Subject::Disk(candidate)),
            index => wording.pointing(last, Subject::Copy(candidate, index)),
        }
    }

    pub(super) fn win(
        &self,
        term: Term,
        win: Option<&ElectionWin>,
        lost_terms: Option<&LostTerms>,
    ) -> Wording {
        let id = self.server();
        let votes = match win {
            Some(win) if win.voters.is_empty() => "Its own vote is a majority.".to_owned(),
            Some(win) => {
                let count = win.count(id, None).unwrap_or_default();
                format!("{} voted for it. {count}", list(&win.voters))
            }
            None => FORGOTTEN.to_owned(),
        };
        let lost = lost_terms.map_or_default(LostTerms::sentence);
        let statement = format!("{} the election for term {term}.", self.they("win", "won"));
        Wording::new(statement, format!("{} {lost}", votes.trim_end()).trim_end())
            .at_server(id)
            .in_paper("5.2")
            .in_code("on_vote_reply")
    }

    pub(super) fn step_down(&self, role: Role, term: Term, cause: &StepDown) -> Wording {
        let (statement, was) = match role {
            Role::Leader if matches!(cause, StepDown::LaterTerm { .. }) => {
                let (sees, steps) = (self.they("see", "saw"), self.verb("step", "stepped"));
                (format!("{sees} a newer term, and {steps} down as leader."), "led")
            }
            Role::Leader => (format!("{} down as leader.", self.they("step", "stepped")), "led"),
            _ => (format!("{} up its campaign.", self.they("give", "gave")), "ran in"),
        };
        let say = |reason: String| Wording::new(statement.clone(), reason).at_server(self.server());
        match cause {
            StepDown::LaterTerm { term: later, from, returning } => {
                let rule = match returning {
                    Some(id) => format!(
                        "While {id} was cut off, each election that it tried raised its term. Pre-vote would prevent that"
                    ),
                    None => "A server that sees a newer term becomes a follower".to_owned(),
                };
                say(format!(
                    "It {was} term {term}, but a message from {from} showed term {later}. {rule}."
                ))
                .in_paper("5.1")
                .in_code("observe_term")
            }
            StepDown::Elected(leader) => say(format!(
                "A message from {leader} showed that {leader} has won term {term}. A candidate \
                 follows the winner of its term."
            ))
            .in_paper("5.2")
            .in_code("on_append_entries"),
            StepDown::NoQuorum => {
                say("No majority answered it for a whole election timeout. With \
                 check-quorum, a leader that cannot commit gives up."
                    .to_owned())
                .in_dissertation("6.2")
            }
            StepDown::Removed => {
                say("The change that removes it from the voters is committed.".to_owned())
                    .in_paper("6")
            }
        }
    }

    pub(super) fn kept_role(&self, role: Role, term: Term) -> Wording {
        let role = if role == Role::Leader { "leader" } else { "candidate" };
        let statement =
            format!("{} a {role}, in the newer term {term}.", self.they("stay", "stayed"));
        Wording::new(statement, "The rule to step down at a newer term is off.")
            .at_server(self.server())
            .in_paper("5.1")
            .in_code("observe_term")
    }
}

impl Defeat {
    fn clause(&self, candidate: ServerId) -> String {
        match self {
            Self::Unsaved => "its disk took too long to save its own vote".to_owned(),
            Self::Unanswered(answered) => {
                let who = match &answered.others(candidate)[..] {
                    [] => "nobody".to_owned(),
                    others => format!("only {}", list(others)),
                };
                format!("{who} answered it, and it takes {} to win", needed(answered))
            }
            Self::Split(rivals) => format!("{} split the votes", list(rivals)),
            Self::Ignored(voters) => format!("{} refused it, and ignored that term", list(voters)),
            Self::Refused(voters) => format!("{} refused it", list(voters)),
        }
    }
}

impl LostTerms {
    /// Accounts for the terms in a few words: `Term 2 was a split vote.`
    pub fn summary(&self) -> String {
        match &self.defeat {
            Some(Defeat::Split(_)) if self.first == self.last => {
                format!("{} was a split vote.", self.terms())
            }
            _ => format!("{} had no winner.", self.terms()),
        }
    }

    fn terms(&self) -> String {
        let Self { first, last, .. } = self;
        match last.0 - first.0 {
            0 => format!("Term {last}"),
            1 => format!("Terms {first} and {last}"),
            _ => format!("Terms {first} to {last}"),
        }
    }

    /// Accounts for the terms, so that none seems to have vanished.
    fn sentence(&self) -> String {
        let Self { first, last, candidate, defeat } = self;
        let terms = self.terms();
        let when = if first == last { String::new() } else { format!("in term {last}, ") };
        let why = match defeat {
            Some(Defeat::Unanswered(answered)) => {
                format!("{candidate} reached only {} voters, counting itself", share(answered))
            }
            Some(Defeat::Unsaved) => {
                format!("{candidate} timed out before it had saved its own vote")
            }
            Some(Defeat::Refused(_) | Defeat::Ignored(_)) => {
                format!("{candidate} got too few votes")
            }
            Some(split) => split.clause(*candidate),
            None => return self.summary(),
        };
        format!("{terms} had no winner: {when}{why}.")
    }
}
