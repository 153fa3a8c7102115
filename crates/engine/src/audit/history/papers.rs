//! What proves a block, as a receipt or a whole chain shows it.

use super::{Answer, Block, Election, History};
use crate::base::Set;

#[derive(Clone, Debug)]
pub(super) struct Papers {
    pub answers: Vec<Answer>,
    pub elections: Vec<Election>,
    /// The blocks whose headers are shown.
    pub blocks: Set<usize>,
}

impl History {
    /// The whole chain up to a committed block, with what each change of members brought.
    pub(super) fn chain_papers(&mut self, block: usize) -> Papers {
        let mut answers = self.certificate(block).expect("the block is committed");
        let chain = self.chain(block);
        let changes = chain.iter().filter_map(|it| self.blocks[*it].change.clone());
        answers.extend(changes.flatten());
        let named = answers.iter().map(|(_, named)| *named).chain([block]);
        let blocks: Set<usize> = named.flat_map(|it| self.chain(it)).collect();
        let elections = blocks.iter().filter_map(|it| self.blocks[*it].election).collect();
        Papers { answers, elections, blocks }
    }

    /// A receipt for a committed block: the headers from this height on, and votes for all leaders.
    ///
    /// Where the first block of a term is not shown, a liar may bring other votes, if they fit.
    pub(super) fn receipt(&mut self, block: usize, lowest: u64) -> Papers {
        let answers = self.certificate(block).expect("the block is committed");
        let is_shown = |it: &usize| self.blocks[*it].height >= lowest;
        let first = self.chain(block).into_iter().rfind(is_shown).expect("at least the block");
        let named = answers.iter().map(|(_, named)| *named).chain([block]);
        let blocks: Set<usize> = named.flat_map(|it| self.chain(it)).filter(is_shown).collect();
        let mut elections: Vec<Election> =
            blocks.iter().filter_map(|it| self.blocks[*it].election).collect();
        let Block { term, leader, height, election, .. } = self.blocks[first];
        let fitting = election.or_else(|| self.fitting(term, Some(leader), height));
        let mut election = fitting.unwrap_or_else(|| self.election_of(first));
        loop {
            elections.push(election);
            let last = election.request.last;
            if last == 0 {
                return Papers { answers, elections, blocks };
            }
            let (term, height) = self.place(last);
            let fitting = self.fitting(term, None, height);
            election = fitting.unwrap_or_else(|| self.election_of(last));
        }
    }

    /// Votes for a leader of this term who was elected on a block below this height.
    fn fitting(&mut self, term: u64, leader: Option<usize>, height: u64) -> Option<Election> {
        let fits = |number: &usize| {
            let request = self.requests[*number];
            request.term == term
                && leader.is_none_or(|leader| leader == request.candidate)
                && self.blocks[request.last].height < height
        };
        let mut numbers: Vec<usize> = (0..self.requests.len()).filter(fits).collect();
        while let Some(number) = self.one_of(&numbers) {
            if let Some(election) = self.election(self.requests[number]) {
                return Some(election);
            }
            numbers.retain(|it| *it != number);
        }
        None
    }
}
