//! Random histories of Raft with signed texts, in which some servers lie: all, in some of them. The audit
//! is held to its promises there. Time, messages and disks are left out: a server may hear of anything
//! that was ever said, late or never.

mod honest;
mod liars;
mod papers;
mod tests;

use crate::base::random::{Rng, stream};
use rand::RngExt;

/// What honest servers do beyond Raft, what Raft itself takes, or what everybody checks. A history can go
/// without one of them, to see what it is good for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rule {
    /// A server's last block, by term and height, never goes back.
    NeverBack,
    /// Old blocks make way for new ones in one step, whenever a crash comes.
    OneStep,
    /// One vote a term, for one candidate and one last block.
    OneVote,
    /// The vote is on the disk.
    DurableVote,
    /// What was answered for is on the disk.
    DurableLog,
    /// The first block of a term follows the block that was voted for.
    Follows,
    /// Voters change by way of a joint membership.
    JointChange,
    /// A change of members proves that the one before it is committed.
    ProvedChange,
}

const TERMS: u64 = 5;

/// A set of servers has a bit for each.
type Servers = u16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Members {
    voters: Servers,
    /// Those before them, while they change; or none.
    outgoing: Servers,
}

#[derive(Clone, Debug)]
struct Block {
    parent: usize,
    height: u64,
    term: u64,
    leader: usize,
    /// In the first block of a term.
    election: Option<Election>,
    /// From this block on.
    members: Members,
    /// In a block that changes the members: the answers that prove the change before it.
    change: Option<Vec<Answer>>,
}

/// A server and the block that it answered for.
type Answer = (usize, usize);

/// A candidate asks for votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Request {
    term: u64,
    candidate: usize,
    last: usize,
}

/// The votes that made a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Election {
    request: Request,
    voters: Servers,
}

#[derive(Clone, Debug, Default)]
struct Server {
    term: u64,
    vote: Option<Request>,
    last: usize,
    commit: usize,
    leader: Option<usize>,
    /// All votes that it ever signed.
    votes: Vec<Request>,
    /// All blocks that it ever answered for.
    answers: Vec<usize>,
}

struct History {
    rng: Rng,
    without: Option<Rule>,
    most_blocks: usize,
    /// Whether members change in it.
    changes: bool,
    liars: Servers,
    servers: Vec<Server>,
    /// Genesis comes first.
    blocks: Vec<Block>,
    requests: Vec<Request>,
}

impl Members {
    /// True if a majority of the voters is among these, and one of the outgoing ones too.
    fn has_quorum(self, some: Servers) -> bool {
        let is_majority = |of: Servers| 2 * (some & of).count_ones() > of.count_ones();
        is_majority(self.voters) && (self.outgoing == 0 || is_majority(self.outgoing))
    }
}

impl History {
    /// Nothing has happened yet. The first servers are the voters.
    fn begin(rng: Rng, count: usize, liars: Servers, without: Option<Rule>) -> Self {
        let members = Members { voters: (1 << count) - 1, outgoing: 0 };
        let genesis = Block {
            parent: 0,
            height: 0,
            term: 0,
            leader: 0,
            election: None,
            members,
            change: None,
        };
        Self {
            without,
            most_blocks: 11,
            changes: false,
            liars,
            servers: vec![Server::default(); count],
            blocks: vec![genesis],
            requests: Vec::new(),
            rng,
        }
    }

    fn random(seed: u64, without: Option<Rule>) -> Self {
        let mut rng = stream(seed, "history");
        let count = [1, 2, 3, 3, 3, 4, 5, 5][rng.random_range(0..8)];
        let most_liars = rng.random_range(0..=count);
        let liars = (0..most_liars).fold(0, |liars, _| liars | 1 << rng.random_range(0..count));
        let mut history = Self::begin(rng, count, liars, without);
        history.most_blocks = [5, 8, 11][history.below(3)];
        let is_about_changes = matches!(without, Some(Rule::JointChange | Rule::ProvedChange));
        history.changes = is_about_changes || history.below(5) < 2;
        if history.changes {
            history.blocks[0].members.voters = history.rng.random_range(1..1 << count);
        }
        for _ in 0..[15, 30, 45, 70, 100][history.below(5)] {
            history.step();
        }
        history
    }

    fn step(&mut self) {
        let deed = self.below(17);
        if (7..=9).contains(&deed) {
            return self.forge();
        }
        let Some(server) = self.honest() else { return };
        match deed {
            0 => self.stand(server),
            1..=3 => {
                if let Some(request) = self.request() {
                    self.ask(server, request);
                }
            }
            4..=5 => self.win(server),
            6 => self.propose(server),
            10..=13 if self.blocks.len() > 1 => {
                let newest = self.rng.random_range(1..self.blocks.len());
                let sent = self.sent(newest);
                let crashes = !self.keeps(Rule::OneStep) && self.rng.random();
                self.take(server, newest, sent, crashes);
            }
            14 => self.learn_commit(server),
            15 => self.restart(server),
            16 => self.install_snapshot(server),
            _ => {}
        }
    }

    fn keeps(&self, rule: Rule) -> bool {
        self.without != Some(rule)
    }

    fn below(&mut self, limit: usize) -> usize {
        self.rng.random_range(0..limit)
    }

    fn one_of(&mut self, some: &[usize]) -> Option<usize> {
        (!some.is_empty()).then(|| some[self.below(some.len())])
    }

    fn is_liar(&self, server: usize) -> bool {
        self.liars & 1 << server != 0
    }

    fn honest(&mut self) -> Option<usize> {
        let honest: Vec<usize> = (0..self.servers.len()).filter(|it| !self.is_liar(*it)).collect();
        self.one_of(&honest)
    }

    fn liar(&mut self) -> Option<usize> {
        let liars: Vec<usize> = (0..self.servers.len()).filter(|it| self.is_liar(*it)).collect();
        self.one_of(&liars)
    }

    /// What Raft compares: term, then height.
    fn place(&self, block: usize) -> (u64, u64) {
        (self.blocks[block].term, self.blocks[block].height)
    }

    /// The block and all before it, without genesis.
    fn chain(&self, block: usize) -> Vec<usize> {
        let parent = |block: &usize| Some(self.blocks[*block].parent);
        std::iter::successors(Some(block), parent).take_while(|block| *block != 0).collect()
    }

    /// Whether one block is the other, or before it.
    fn is_before(&self, one: usize, other: usize) -> bool {
        one == 0 || self.chain(other).contains(&one)
    }

    /// A quorum out of these from which nobody can be left out, if they are one.
    fn quorum_of(&mut self, mut some: Servers, members: Members) -> Option<Servers> {
        if !members.has_quorum(some) {
            return None;
        }
        let (count, first) = (self.servers.len(), self.below(self.servers.len()));
        for server in (first..first + count).map(|number| number % count) {
            let fewer = some & !(1 << server);
            if members.has_quorum(fewer) {
                some = fewer;
            }
        }
        Some(some)
    }

    /// Of each server that answered for the block, or for a later one of its term on it: the block that
    /// it named. Liars answer for anything.
    fn answers(&self, block: usize) -> Vec<Answer> {
        let of = |server: usize| {
            let is_on_it = |named: &&usize| {
                self.blocks[**named].term == self.blocks[block].term
                    && self.is_before(block, **named)
            };
            match self.is_liar(server) {
                true => Some((server, block)),
                false => Some((server, *self.servers[server].answers.iter().find(is_on_it)?)),
            }
        };
        (0..self.servers.len()).filter_map(of).collect()
    }

    fn is_committed(&self, block: usize) -> bool {
        let answered = set(self.answers(block).into_iter().map(|(server, _)| server));
        block != 0 && self.blocks[block].members.has_quorum(answered)
    }

    /// The fewest answers that prove the block committed.
    fn certificate(&mut self, block: usize) -> Option<Vec<Answer>> {
        let mut answers = self.answers(block);
        let answered = set(answers.iter().map(|(server, _)| *server));
        let chosen = self.quorum_of(answered, self.blocks[block].members)?;
        answers.retain(|(server, _)| chosen & 1 << server != 0);
        Some(answers)
    }

    /// The votes for a request, if they suffice. Liars vote for anything.
    fn election(&mut self, request: Request) -> Option<Election> {
        let voted = |it: &usize| self.is_liar(*it) || self.servers[*it].votes.contains(&request);
        let voters = set((0..self.servers.len()).filter(voted));
        let members = self.blocks[request.last].members;
        Some(Election { request, voters: self.quorum_of(voters, members)? })
    }

    /// The votes that made the leader of the block's term.
    fn election_of(&self, block: usize) -> Election {
        let found = self.chain(block).into_iter().find_map(|it| self.blocks[it].election);
        found.expect("each term begins with its votes")
    }

    fn add(&mut self, parent: usize, election: Option<Election>, by: (u64, usize)) -> usize {
        let (term, leader) = by;
        let changed = if election.is_some() { None } else { self.change(parent, leader) };
        let (members, change) = match changed {
            Some((members, proof)) => (members, Some(proof)),
            None => (self.blocks[parent].members, None),
        };
        let height = self.blocks[parent].height + 1;
        self.blocks.push(Block { parent, height, term, leader, election, members, change });
        self.blocks.len() - 1
    }

    /// The members from the next block on and what proves the change before, if the leader may change
    /// them there, and does.
    fn change(&mut self, parent: usize, leader: usize) -> Option<(Members, Vec<Answer>)> {
        if !self.changes || self.rng.random() {
            return None;
        }
        let before = self.chain(parent).into_iter().find(|it| self.blocks[*it].change.is_some());
        let proof = match before.filter(|_| self.keeps(Rule::ProvedChange)) {
            Some(before) => {
                let knows = self.is_before(before, self.servers[leader].commit);
                if !self.is_liar(leader) && !knows {
                    return None;
                }
                self.certificate(before)?
            }
            None => Vec::new(),
        };
        let Members { voters: old, outgoing } = self.blocks[parent].members;
        if outgoing != 0 {
            return Some((Members { voters: old, outgoing: 0 }, proof));
        }
        let voters = self.rng.random_range(1..1 << self.servers.len());
        let outgoing = if self.keeps(Rule::JointChange) { old } else { 0 };
        Some((Members { voters, outgoing }, proof))
    }

    fn is_full(&self) -> bool {
        self.blocks.len() >= self.most_blocks
    }
}

fn set(servers: impl Iterator<Item = usize>) -> Servers {
    servers.fold(0, |set, server| set | 1 << server)
}
