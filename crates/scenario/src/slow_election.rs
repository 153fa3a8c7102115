//! Recognises an election timeout that is too short for the network and the disks, to explain why a
//! scenario has waited for a leader in vain.

use raftbank_bank::base::{Rule, Span};
use raftbank_sim::sim::{Config, World};

/// Returns sentences to append to an error. They are empty if an average election fits into an
/// average timeout.
pub(super) fn explanation(world: &World) -> String {
    let config = world.config();
    let network = world.channel().settings();
    let delay = mean(network.delay_min, network.delay_max);
    let messages = match config.members() {
        1 => return String::new(),
        _ if config.rules.is_on(Rule::PreVote) => 4,
        _ => 2,
    };
    // The candidate stores its vote, and then the voters store theirs.
    let election = delay.times(messages) + config.disk_sync.times(2);
    let shortest = config.election_timeout_min;
    let longest = config.election_timeout_max;
    if election < mean(shortest, longest) {
        return String::new();
    }
    format!(
        ". The election timeout, {shortest}-{longest}, is too short: with a mean delay of \
         {delay}, an election takes {election}. {}",
        remedy(config, election)
    )
}

fn mean(least: Span, most: Span) -> Span {
    Span(least.0.midpoint(most.0))
}

/// Suggests a timeout that leaves room for an election, if the settings allow such a long one.
fn remedy(config: &Config, election: Span) -> String {
    let shortest = Span::secs((election.times(2).as_ms() / 1000.0).round().max(1.0) as u64);
    let longest = shortest.times(2);
    let relaxed =
        Config { election_timeout_min: shortest, election_timeout_max: longest, ..config.clone() };
    if relaxed.validate().is_empty() {
        format!("Write election={shortest}-{longest} in the 'cluster' line, or shorten the delay")
    } else {
        "Shorten the delay".to_owned()
    }
}
