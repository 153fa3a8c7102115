//! `raftbank swarm --prove`: shows that random runs notice each safety rule that is switched off.

use super::{Arguments, search};
use crate::support::columns;
use crate::support::findings::{Found, Outcome};
use crate::support::interrupt::{Interrupt, PARTIAL};
use crate::support::terminal::outln;
use raftbank::base::{Rule, Rules};
use raftbank::check::{Property, RuleEffect};
use raftbank::sim::swarm::{Failure, Options};

const HEADING: [&str; 6] = ["rule", "seeds", "violated", "actions", "events", "servers"];

/// Prints a row for each safety rule. Returns true if a violation was found for all of them.
pub(super) fn prove(arguments: &Arguments, interrupt: &Interrupt) -> bool {
    let rules = safety_rules();
    let widths = widths(&rules, arguments.seeds.end - arguments.seeds.first);
    outln!("{}", columns::line(&HEADING, &widths));
    let mut found = 0;
    for (finished, &(rule, property)) in rules.iter().enumerate() {
        let (tried, failure) = first_failure(arguments, rule, property, interrupt);
        found += usize::from(failure.is_some());
        let mut cells = vec![rule.to_string()];
        match failure {
            Some(failure) => cells.extend(failure_cells(arguments, &failure, interrupt)),
            None => cells.push(none_of(tried)),
        }
        outln!("{}", columns::line(&cells, &widths));
        if interrupt.has_come() {
            outln!("{PARTIAL} It stopped at rule {} of {}.", finished + 1, rules.len());
            break;
        }
    }
    found == rules.len()
}

/// Returns the rules that protect an invariant. For the others, there is no violation to find.
fn safety_rules() -> Vec<(Rule, Property)> {
    let protected = |rule| match RuleEffect::of(rule) {
        RuleEffect::Safety(property) => Some((rule, property)),
        _ => None,
    };
    Rule::ALL.into_iter().filter_map(protected).collect()
}

/// Returns the columns' widths in advance, so that each row can be printed as soon as it is known.
fn widths(rules: &[(Rule, Property)], seeds: u64) -> [usize; 6] {
    let mut widths = HEADING.map(str::len);
    let [rule_width, seeds_width, property_width, ..] = &mut widths;
    *seeds_width = none_of(seeds).len();
    for (rule, property) in rules {
        *rule_width = rule.name().len().max(*rule_width);
        *property_width = property.name().len().max(*property_width);
    }
    widths
}

fn none_of(seeds: u64) -> String {
    format!("none of {seeds}")
}

/// Runs seeds without a rule until one fails. Returns their number, and the first failure.
fn first_failure(
    arguments: &Arguments,
    rule: Rule,
    property: Property,
    interrupt: &Interrupt,
) -> (u64, Option<Failure>) {
    let rules = Rules::ALL_ON.without(rule);
    let options = Options { rules, digest: false, sought: Some(property) };
    let mut tried = 0;
    let mut first: Option<Failure> = None;
    search(arguments, &options, true, interrupt, |outcome, _| {
        tried += 1;
        // Outcomes arrive in any order, so the lowest failing seed is kept.
        let Outcome::Failed(failure) = outcome else { return };
        if first.as_ref().is_none_or(|first| failure.seed < first.seed) {
            first = Some(failure.clone());
        }
    });
    (tried, first)
}

/// Returns how many seeds a failure took, what it violated, and how small its shrunk run is.
fn failure_cells(arguments: &Arguments, failure: &Failure, interrupt: &Interrupt) -> Vec<String> {
    let seeds = failure.seed - arguments.seeds.first + 1;
    let mut cells = vec![seeds.to_string(), failure.wrong.kind.name().to_owned()];
    match Found::Swarm(failure.clone()).shrink(arguments.shrink, interrupt) {
        Some(shrunk) => cells.extend([
            shrunk.run.actions.len().to_string(),
            shrunk.events.to_string(),
            shrunk.run.config.servers.to_string(),
        ]),
        None => cells.push("not shrunk".to_owned()),
    }
    cells
}
