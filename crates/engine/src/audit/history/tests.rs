use super::papers::Papers;
use super::{History, Request, Rule, Servers};
use crate::audit::{Lie, Statements};
use crate::base::random::stream;
use crate::base::{Hash, Index, ServerId, Term};
use crate::sign::{BlockId, Text};
use std::ops::Range;

/// What the audit is asked for.
#[derive(Debug, PartialEq, Eq)]
enum Broken {
    AccusesHonest,
    NamesNobody,
}

fn server(number: usize) -> ServerId {
    ServerId::new(number as u8 + 1).expect("a server")
}

impl History {
    /// A block is hashed by its number here.
    fn id(&self, number: usize) -> BlockId {
        let (term, height) = self.place(number);
        let mut hash = Hash::ZERO;
        hash.0[0] = number as u8;
        BlockId { term: Term(term), height: Index(height), hash }
    }

    fn text_of(&self, request: Request) -> Text {
        let Request { term, candidate, last } = request;
        Text::Vote { term: Term(term), candidate: server(candidate), last: self.id(last) }
    }

    fn statements(&self, known: impl Iterator<Item = usize>) -> Statements {
        let mut statements = Statements::default();
        for number in known {
            let (block, parent) = (self.id(number), self.id(self.blocks[number].parent));
            statements.learn(block.hash, block.height, parent.hash);
        }
        statements
    }

    /// The lies in all that a server ever signed.
    fn lies_of(&self, signer: usize) -> Vec<Lie> {
        let all = 1..self.blocks.len();
        let said = &self.servers[signer];
        let votes = said.votes.iter().map(|request| self.text_of(*request));
        let answers = said.answers.iter().map(|number| Text::Answer(self.id(*number)));
        let own = all.clone().filter(|number| self.blocks[*number].leader == signer);
        let blocks = own.map(|number| Text::Block(self.id(number)));
        let mut statements = self.statements(all);
        let texts = votes.chain(answers).chain(blocks);
        texts.filter_map(|text| statements.add(server(signer), text)).collect()
    }

    /// The lies that these papers prove together.
    fn lies_in(&self, papers: [Papers; 2]) -> Vec<Lie> {
        let [one, other] = papers;
        let mut statements = self.statements(one.blocks.iter().chain(&other.blocks).copied());
        let mut texts = Vec::new();
        for Papers { answers, elections, blocks } in [one, other] {
            texts.extend(answers.iter().map(|(by, named)| (*by, Text::Answer(self.id(*named)))));
            texts.extend(
                blocks.iter().map(|it| (self.blocks[*it].leader, Text::Block(self.id(*it)))),
            );
            for election in elections {
                let voters = members(election.voters);
                texts.extend(voters.map(|voter| (voter, self.text_of(election.request))));
            }
        }
        texts.into_iter().filter_map(|(by, text)| statements.add(server(by), text)).collect()
    }

    /// The papers of two committed blocks: with all that there is, or as receipts.
    fn papers(&mut self, blocks: [usize; 2]) -> [Papers; 2] {
        if self.changes || self.below(2) == 0 {
            return blocks.map(|block| self.chain_papers(block));
        }
        let lowest = blocks.map(|block| self.blocks[block].height).into_iter().min();
        blocks.map(|block| self.receipt(block, lowest.expect("there are two")))
    }

    /// Pairs of committed blocks that contradict each other.
    fn conflicts(&self) -> Vec<[usize; 2]> {
        let all = 1..self.blocks.len();
        let committed: Vec<usize> = all.filter(|block| self.is_committed(*block)).collect();
        let pairs = committed.iter().flat_map(|one| committed.iter().map(|other| [*one, *other]));
        let is_conflict = |[one, other]: &[usize; 2]| {
            one < other && !self.is_before(*one, *other) && !self.is_before(*other, *one)
        };
        pairs.filter(is_conflict).collect()
    }

    /// How many conflicts there are, if the audit keeps its promises.
    fn audit(&mut self) -> Result<usize, Broken> {
        let honest: Vec<usize> = (0..self.servers.len()).filter(|it| !self.is_liar(*it)).collect();
        if honest.iter().any(|server| !self.lies_of(*server).is_empty()) {
            return Err(Broken::AccusesHonest);
        }
        let conflicts = self.conflicts();
        for blocks in &conflicts {
            let papers = self.papers(*blocks);
            let lies = self.lies_in(papers);
            if lies.is_empty() {
                return Err(Broken::NamesNobody);
            }
            if lies.iter().any(|lie| honest.iter().any(|it| server(*it) == lie.liar)) {
                return Err(Broken::AccusesHonest);
            }
        }
        Ok(conflicts.len())
    }
}

fn members(set: Servers) -> impl Iterator<Item = usize> {
    (0..Servers::BITS as usize).filter(move |server| set & 1 << server != 0)
}

/// Plays histories: how many conflicts they had, or the first seed with which a promise is broken.
fn play(seeds: Range<u64>, without: Option<Rule>) -> Result<usize, (u64, Broken)> {
    let play = |seed| History::random(seed, without).audit().map_err(|broken| (seed, broken));
    seeds.map(play).sum()
}

#[test]
fn each_contradiction_names_a_liar_and_no_honest_server() {
    let conflicts = play(0..30_000, None).unwrap_or_else(|broken| panic!("{broken:?}"));
    assert!(conflicts > 5_000, "only {conflicts} contradictions were made");
}

#[test]
fn no_rule_is_needless() {
    for (rule, expected) in [
        (Rule::NeverBack, Broken::AccusesHonest),
        (Rule::OneStep, Broken::AccusesHonest),
        (Rule::OneVote, Broken::AccusesHonest),
        (Rule::DurableVote, Broken::AccusesHonest),
        (Rule::DurableLog, Broken::AccusesHonest),
        (Rule::Follows, Broken::NamesNobody),
        (Rule::JointChange, Broken::NamesNobody),
        (Rule::ProvedChange, Broken::NamesNobody),
    ] {
        let (_, broken) = play(0..300_000, Some(rule)).expect_err("a promise is broken");
        assert_eq!(broken, expected, "without {rule:?}");
    }
}

const S1: usize = 0;
const S2: usize = 1;
const S3: usize = 2;

/// Three servers without a past. S3 lies, if anybody does.
fn three(liars: Servers, without: Option<Rule>) -> History {
    History::begin(stream(1, "told"), 3, liars, without)
}

impl History {
    /// A server stands until it is in this term, and is elected by S3. Returns its first block.
    fn opens(&mut self, server: usize, term: u64) -> usize {
        while self.servers[server].term < term {
            self.stand(server);
        }
        if !self.is_liar(S3) {
            self.ask(S3, self.requests[self.requests.len() - 1]);
        }
        let blocks = self.blocks.len();
        self.win(server);
        assert_eq!(self.blocks.len(), blocks + 1, "S{} opens term {term}", server + 1);
        blocks
    }
}

#[test]
fn whoever_was_sent_old_blocks_does_not_lie() {
    for (without, crashes) in
        [(None, false), (Some(Rule::NeverBack), false), (Some(Rule::OneStep), true)]
    {
        let mut history = three(0, without);
        let old = history.opens(S2, 1);
        history.opens(S1, 2);
        let newest = history.opens(S2, 3);
        let sent = if crashes { newest } else { old };
        history.take(S1, newest, sent, crashes);
        history.stand(S1);
        let expected = without.map(|_| Broken::AccusesHonest);
        assert_eq!(history.audit().err(), expected, "without {without:?}");
    }
}

#[test]
fn a_lie_that_nobody_signed_leads_no_other_into_lying() {
    for without in [None, Some(Rule::NeverBack)] {
        let mut history = three(1 << S3, without);
        let old = history.opens(S1, 1);
        let committed = history.opens(S2, 2);
        history.take(S1, committed, committed, false);
        let request = Request { term: 3, candidate: S3, last: committed };
        history.ask(S1, request);
        let election = history.election(request);
        let newest = history.add(committed, election, (3, S3));
        history.take(S1, newest, old, false);
        history.opens(S1, 4);
        let expected = without.map(|_| Broken::AccusesHonest);
        assert_eq!(history.audit().err(), expected, "without {without:?}");
    }
}

#[test]
fn who_elects_two_leaders_of_a_term_is_named_even_after_a_later_one() {
    let mut history = three(1 << S3, None);
    let one = history.opens(S1, 1);
    let other = history.opens(S2, 1);
    let later = history.opens(S2, 2);
    assert_eq!(history.conflicts(), [[one, other], [one, later]]);
    assert_eq!(history.audit(), Ok(2));
}
