//! Tests the repair of damaged disks: no payment is lost, servers rejoin, and no repaired server is
//! accused of lying.

use raftbank::bank::Verdict;
use raftbank::base::{AccountId, Index, Membership, Revision, Rule, Rules, ServerId, Span};
use raftbank::chain::forge::Forgery;
use raftbank::client::Status;
use raftbank::disk::{Disk, MemoryDisk};
use raftbank::raft::ChangeRefused;
use raftbank::scenario::{Scenario, parse_action, play_exactly};
use raftbank::server::Fact;
use raftbank::sim::{ActError, Action, Config, Disks, Mirror, RepairStage, Run, Simulation};
use raftbank::trace::EventKind;
use raftbank::why::{self, Question};
use std::assert_matches;

const SIGNED: Rules = Rules::ALL_ON.with(Rule::Signatures);

/// Edits of S2's disk, which holds a snapshot of height 2 and the blocks 3 and 4.
const BLOCK_DAMAGE: [&str; 7] = [
    "block/4 removed",
    "block/3 removed",
    "block/3 'garbage'",
    "snapshot removed",
    "snapshot '{}'",
    "change 'garbage'",
    "stray 'garbage'",
];
/// Edits that cost S2 its term and vote. The last one empties its disk.
const STATE_DAMAGE: [&str; 3] = [
    "state removed",
    "state 'garbage'",
    "state removed, edit S2 snapshot removed, edit S2 block/3 removed, edit S2 block/4 removed",
];

fn id(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// A simulation that takes its actions as scenario text, separated by commas.
struct Bank(Simulation);

impl Bank {
    /// Three servers that S1 leads. Alice has paid Bob 10 three times, in the blocks 2 to 4.
    fn new(rules: Rules) -> Self {
        let config = Config { servers: 3, difficulty: 2, rules, ..Config::default() };
        let mut bank = Self(Simulation::new(config, 1, Disks::default()).unwrap());
        bank.act("nudge S1").run(500).act("Alice: transfer Bob 10").run(500).act("snapshot S2");
        bank.act("Alice: transfer Bob 10").run(500).act("Alice: transfer Bob 10").run(500);
        assert_eq!(bank.0.world().leader(), Some(id(1)));
        bank
    }

    fn act(&mut self, actions: &str) -> &mut Self {
        for text in actions.split(", ") {
            let done = self.0.act(parse_action(text).unwrap());
            done.unwrap_or_else(|error| panic!("{text}: {error}"));
        }
        self
    }

    fn run(&mut self, ms: u64) -> &mut Self {
        self.0.run_until(self.0.world().now() + Span::ms(ms));
        self
    }

    /// Returns the bank as it restarts from its disks after a power cut.
    fn reloaded(&self, rules: Rules) -> Self {
        let world = self.0.world();
        let config = Config { rules, ..world.config().clone() };
        Self(Simulation::new(config, world.seed(), world.disks()).unwrap())
    }

    fn abstains(&self, server: u8) -> bool {
        self.0.world().server(id(server)).unwrap().raft().is_abstaining()
    }

    fn why(&self, question: Question) -> String {
        why::answer(self.0.world(), self.0.trace(), &question).to_string()
    }

    /// Asserts that all three servers vote again, have the same chain, and are not accused of
    /// anything.
    fn assert_recovered(&self, bob: u64, case: &str) {
        let world = self.0.world();
        let leader = world.leader().unwrap_or_else(|| panic!("{case}: nobody leads"));
        for (server, node) in world.nodes() {
            let up = node.server().unwrap_or_else(|| panic!("{case}: {server} is down"));
            let balance = up.committed_ledger().balance(AccountId::new(2).unwrap());
            assert_eq!(balance, Some(bob), "{case}: {server}");
            assert_eq!(up.tip(), world.server(leader).unwrap().tip(), "{case}: {server}");
            assert_eq!(*up.raft().membership(), Membership::of(ServerId::first(3)), "{case}");
            assert!(!up.raft().is_abstaining(), "{case}: {server}");
            assert_eq!(world.repair_stage(server), None, "{case}");
            assert!(!node.disk().image().contains_key("repair"), "{case}: {server}");
        }
        assert_eq!(self.0.checkers().violations().next(), None, "{case}");
        if let Some(audit) = self.0.checkers().accountability() {
            assert_eq!((audit.lies().count(), audit.liars().len()), (0, 0), "{case}");
        }
    }

    /// The memberships that S1 has had, without the joint ones.
    fn memberships(&self) -> Vec<String> {
        let changes = self.0.trace().iter().filter_map(|event| match &event.kind {
            EventKind::Server(server, Fact::MembershipChanged(new)) if *server == id(1) => {
                Some(new)
            }
            _ => None,
        });
        changes.filter(|members| !members.is_joint()).map(ToString::to_string).collect()
    }
}

#[test]
fn every_kind_of_damage_is_repaired_and_the_server_then_counts_again() {
    for rules in [Rules::ALL_ON, SIGNED] {
        for damage in BLOCK_DAMAGE.iter().chain(&STATE_DAMAGE) {
            let mut bank = Bank::new(rules);
            bank.act(&format!("crash S2, edit S2 {damage}, restart S2"));
            let is_noticed = bank.0.world().server(id(2)).is_none() || bank.abstains(2);
            assert!(is_noticed, "{damage}");
            bank.act("repair S2").run(5_000).assert_recovered(130, damage);
            // A server that has lost its term and vote leaves, and comes back as a learner.
            let rejoin = ["S1-S3", "S1-S3 learners S2", "S1-S2-S3"];
            let expected: &[&str] = if STATE_DAMAGE.contains(damage) { &rejoin } else { &[] };
            assert_eq!(bank.memberships(), expected, "{damage}");
            bank.act("crash S1, Alice: transfer Bob 1").run(5_000).act("restart S1").run(2_000);
            bank.assert_recovered(131, damage);
        }
    }
}

#[test]
fn a_lost_block_counts_although_nobody_knew_that_it_was_committed() {
    for rules in [Rules::ALL_ON, SIGNED] {
        let mut bank = Bank::new(rules);
        bank.act("isolate S3, Alice: transfer Bob 1 via S1");
        while bank.0.world().server(id(2)).unwrap().raft().durable() < Index(5) {
            bank.0.step();
        }
        // Its acknowledgement is in flight, and commits the block after the loss.
        bank.act("crash S2, edit S2 block/5 removed").run(100);
        assert_eq!(bank.0.checkers().committed().height(), Index(5));
        bank.act("crash S1, heal, restart S2").run(3_000);
        // A restart does not end the abstention.
        bank.act("crash S2, restart S2").run(3_000);
        assert!(bank.abstains(2) && bank.0.world().leader().is_none());
        let why = bank.why(Question::NoLeader);
        assert!(why.contains("S2 lost blocks, and no reachable candidate"), "{why}");
        let why = bank.why(Question::Vote { voter: id(2), candidate: id(3) });
        assert!(why.contains("It had lost blocks"), "{why}");
        bank.act("restart S1").run(5_000).assert_recovered(131, "in flight");
    }
}

#[test]
fn a_disk_of_the_previous_revision_is_not_trusted_after_a_loss() {
    let mut older = Rules::ALL_ON;
    older.revision = Revision::UNSTATED;
    for damage in ["block/4 removed", "block/4 'garbage'"] {
        let mut bank = Bank::new(older);
        bank.act(&format!("crash S2, edit S2 {damage}"));
        let refused = bank.0.act(Action::Repair { server: id(2) }).unwrap_err().to_string();
        assert!(refused.contains("older engine"), "{refused}");
        let mut bank = bank.reloaded(Rules::ALL_ON);
        assert!(bank.0.world().server(id(2)).is_none() || bank.abstains(2), "{damage}");
        assert!(!bank.abstains(1) && !bank.abstains(3));
        bank.act("repair S2").run(5_000).assert_recovered(130, damage);
    }
}

#[test]
fn with_too_few_intact_copies_the_bank_stays_closed_and_nothing_is_removed() {
    for (damage, first) in
        [("block/3 'garbage'", "block/4 removed"), ("state 'garbage'", "stray removed")]
    {
        let mut bank = Bank::new(Rules::ALL_ON);
        bank.act(&format!("crash S1, edit S1 {first}, restart S1"));
        bank.act(&format!("crash S2, crash S3, edit S2 {damage}, edit S3 {damage}")).run(2_000);
        let mut before = bank.0.world().disks();
        bank.act("restart S2, restart S3, repair S2, repair S3").run(10_000);
        assert_eq!(bank.0.world().leader(), None);
        assert_eq!(bank.0.world().repair_stage(id(2)), Some(RepairStage::NeedsLeader));
        let why = bank.why(Question::NoLeader);
        assert!(why.contains("S2 and S3 have damaged disks, and too few intact copies"), "{why}");
        let disk = before.servers.get_mut(&id(2)).unwrap();
        disk.insert("repair".into(), "requested".into());
        assert_eq!(bank.0.world().disks().servers[&id(2)], *disk);
    }
}

#[test]
fn one_complete_copy_opens_the_bank_and_nothing_is_erased_before() {
    for rules in [Rules::ALL_ON, SIGNED] {
        for damage in ["block/4 removed", "block/3 removed", "block/3 'garbage'", "snapshot '{}'"] {
            let mut bank = Bank::new(rules);
            bank.act("crash S1, crash S2, crash S3");
            bank.act(&format!("edit S2 {damage}, edit S3 block/2 removed"));
            let keys = |bank: &Bank| bank.0.world().disks().servers[&id(2)].clone();
            let before = keys(&bank);
            bank.act("restart S1, isolate S1, repair S2, repair S3").run(3_000);
            assert_eq!(bank.0.world().leader(), None, "{damage}");
            let after = keys(&bank);
            let mut log = before.iter().filter(|(key, _)| &***key != "state");
            assert!(log.all(|(key, value)| after.get(key) == Some(value)), "{damage}");
            bank.reloaded(rules).run(5_000).assert_recovered(130, damage);
            bank.act("heal").run(5_000).assert_recovered(130, damage);
            bank.reloaded(rules).run(5_000).assert_recovered(130, damage);
        }
    }
}

#[test]
fn the_administrators_request_wins_at_every_moment_of_a_repair() {
    for rules in [Rules::ALL_ON, SIGNED] {
        for wanted in ["S1-S3", "S1-S3 learners S2", "S1-S2", "S1-S2-S3"] {
            let mut repair = Bank::new(rules);
            repair.act("crash S2, edit S2 state removed, repair S2");
            let request = parse_action(&format!("members {wanted}")).unwrap();

            // Every 25 ms of the repair, a copy gets the request. It must end with those members,
            // with and without a power cut.
            let mut accepted = 0;
            while repair.0.world().repair_stage(id(2)).is_some() {
                let mut bank = Bank(repair.0.clone());
                repair.run(25);
                match bank.0.act(request.clone()) {
                    Ok(()) => accepted += 1,
                    // Signing servers elect a new leader on the way.
                    Err(ActError::NoLeader | ActError::Change(ChangeRefused::TooEarly)) => continue,
                    Err(error) => panic!("{wanted}: {error}"),
                }
                for bank in [&mut bank.run(2_000).reloaded(rules), &mut bank] {
                    let world = bank.run(2_000).0.world();
                    let leader = world.server(world.leader().unwrap()).unwrap();
                    assert_eq!(leader.raft().membership().to_string(), wanted);
                    assert_eq!(world.repair_stage(id(2)), None, "{wanted}");
                    assert_eq!(bank.0.checkers().violations().next(), None, "{wanted}");
                }
            }
            assert!(accepted >= 5, "{wanted}: {accepted}");
        }
    }
}

#[test]
fn no_membership_request_makes_the_quorum_depend_on_a_damaged_server() {
    let damage = "crash S2, edit S2 state removed";
    for rules in [Rules::ALL_ON, SIGNED] {
        for before in ["crash S3", "isolate S3", "heal"] {
            for actions in [
                format!("{damage}, repair S2, members S1-S2"),
                format!("{damage}, members S1-S2, repair S2"),
                format!("{damage}, members S1-S2, wait, repair S2"),
                format!("{damage}, restart S2, members S1-S2, wait, repair S2"),
                format!("{damage}, repair S2, cancel repair S2, members S1-S2, wait, repair S2"),
                format!("members S1-S2, {damage}, repair S2"),
                format!("members S1-S2, {damage}, restart S2, wait, repair S2"),
            ] {
                let mut bank = Bank::new(rules);
                bank.act(before);
                for action in actions.split(", ") {
                    if action == "wait" {
                        bank.run(150)
                    } else {
                        bank.act(action)
                    };
                }
                bank.act(if before == "crash S3" { "restart S3" } else { "heal" }).run(10_000);
                let world = bank.0.world();
                let case = format!("{before}, {actions}");
                let leader = world.leader().unwrap_or_else(|| panic!("{case}: nobody leads"));
                let members = world.server(leader).unwrap().raft().membership();
                assert_eq!(members.to_string(), "S1-S2", "{case}");
                assert_eq!(bank.0.checkers().violations().next(), None, "{case}");
            }
        }
    }
}

#[test]
fn a_repair_that_is_cancelled_at_any_moment_and_repeated_restores_the_voter() {
    for rules in [Rules::ALL_ON, SIGNED] {
        let mut repair = Bank::new(rules);
        repair.act("crash S2, edit S2 state removed, repair S2");
        while repair.0.world().repair_stage(id(2)).is_some() {
            let mut bank = Bank(repair.0.clone());
            repair.run(40);
            bank.act("cancel repair S2").run(1_500);
            assert_eq!(bank.0.world().repair_stage(id(2)), None);
            for bank in [&mut bank.reloaded(rules), &mut bank] {
                bank.act("repair S2").run(5_000).assert_recovered(130, "repeated");
            }
        }
    }
}

#[test]
fn a_membership_request_replaces_the_seat_of_a_cancelled_repair() {
    let mut bank = Bank::new(Rules::ALL_ON);
    bank.act("crash S2, edit S2 state removed, repair S2").run(10).act("cancel repair S2");
    bank.run(2_000).act("members S1").run(2_000).act("repair S2").run(3_000);
    assert_eq!(bank.memberships(), ["S1-S3", "S1"]);
}

#[test]
fn a_disk_that_was_never_used_is_repaired_without_a_leader() {
    for rules in [Rules::ALL_ON, SIGNED] {
        for before in ["heal", "nudge S", "crash S, edit S stray 'x'", "crash S, edit S state 'x'"]
        {
            let config = Config { servers: 3, difficulty: 2, rules, ..Config::default() };
            let mut bank = Bank(Simulation::new(config, 1, Disks::default()).unwrap());
            for server in ["S1", "S2", "S3"] {
                bank.act(&format!("{}, repair {server}", before.replace('S', server)));
            }
            bank.run(3_000).assert_recovered(100, before);
        }
    }
}

#[test]
fn an_edit_of_a_special_key_only_changes_that_key() {
    for edit in [r#"repair "requested""#, r#"repair "discard""#, r#""\0disk sync" "800000""#] {
        let mut bank = Bank::new(Rules::ALL_ON);
        let action = parse_action(&format!("edit S2 {edit}")).unwrap();
        assert_eq!(bank.0.act(action.clone()), Err(ActError::IsUp(id(2))), "{edit}");
        bank.act("crash S2").0.act(action).unwrap();
        let world = bank.0.world();
        assert!(world.disks().servers[&id(2)].contains_key("block/4"), "{edit}");
        assert_eq!(world.disk_sync(id(2)), world.config().disk_sync, "{edit}");
    }
}

#[test]
fn an_emptied_disk_does_not_pass_for_a_new_one_after_its_repair_is_cancelled() {
    let mut bank = Bank::new(Rules::ALL_ON);
    bank.act(&format!("crash S3, crash S2, edit S2 {}", STATE_DAMAGE[2]));
    let mut bank = bank.act("repair S2, cancel repair S2").reloaded(Rules::ALL_ON);
    let world = bank.run(3_000).0.world();
    assert!(world.server(id(2)).is_none() && world.repair_stage(id(2)).is_none());
    bank.act("repair S2").run(5_000).assert_recovered(130, "emptied");
}

#[test]
fn refusals_name_their_cause() {
    let mut bank = Bank::new(Rules::ALL_ON);
    bank.act("crash S2, edit S2 state removed, repair S2");
    for (action, why) in [
        ("cancel repair S3", "no repair of S3 is in progress"),
        ("cancel repair S7", "there is no server S7"),
        ("members S2", "S2 cannot vote until it has caught up"),
        ("disk S1 11s", "a disk syncs in 0s to 10s"),
        ("disk S7 1s", "there is no server S7"),
    ] {
        let refusal = bank.0.act(parse_action(action).unwrap()).unwrap_err().to_string();
        assert!(refusal.contains(why), "{action}: {refusal}");
    }
}

#[test]
fn the_invariants_catch_the_repair_of_revision_2() {
    for (name, violation) in [
        ("erases_the_last_copy", "the repair of S4 erases the last copy of block 6"),
        (
            "undoes_members",
            "changes the membership to S1-S2-S3 learners S4, which nobody requested",
        ),
        ("brings_back_a_removed_server", "which nobody requested"),
    ] {
        let path = format!("{}/tests/data/scenarios/repair_{name}.txt", env!("CARGO_MANIFEST_DIR"));
        let text =
            std::fs::read_to_string(path).unwrap().replace("\ncluster ", "\ncluster revision=2 ");
        let error = play_exactly(&Scenario::parse(&text).unwrap()).unwrap_err().to_string();
        assert!(error.contains(violation), "{name}: {error}");
    }
}

#[test]
fn damage_that_costs_no_block_is_repaired_without_a_leader() {
    let mut bank = Bank::new(Rules::ALL_ON);
    bank.act("crash S1, crash S2, crash S3");
    for server in ["S1", "S2", "S3"] {
        bank.act(&format!("edit {server} stray 'garbage', repair {server}"));
    }
    bank.run(3_000).assert_recovered(130, "stray keys");
}

#[test]
fn a_repaired_spare_stays_out_and_can_become_a_voter_at_once() {
    let config = Config { servers: 2, spares: 1, rules: SIGNED, ..Config::default() };
    let mut bank = Bank(Simulation::new(config, 1, Disks::default()).unwrap());
    // After a reload, nothing shows that the spare's empty disk was never used.
    let mut bank = bank.run(2_000).reloaded(SIGNED);
    bank.run(2_000).act("repair S2").run(5_000);
    assert!(bank.memberships().is_empty());
    assert!(bank.0.world().server(id(2)).is_some() && bank.0.world().repair_stage(id(2)).is_none());
    bank.act("members S1-S2").run(3_000);
    assert_eq!(bank.memberships(), ["S1 learners S2", "S1-S2"]);
    assert!(!bank.abstains(2) && bank.0.world().leader().is_some());
}

/// Returns a bank in which S3 is down, and its chain says that Alice's first payment was 11.
fn with_forged_chain() -> Bank {
    let mut bank = Bank::new(Rules::ALL_ON);
    let setup = bank.0.world().setup();
    let server = bank.0.world().server(id(3)).unwrap();
    let mut blocks: Vec<_> =
        (1..=4).map(|height| server.block_at(Index(height)).unwrap().clone()).collect();
    let mut payment = blocks[1].body().transactions[0];
    payment.amount = 11;
    blocks[1] = raftbank::chain::forge::edit(&blocks[1], 0, payment);
    let mut forgery = Forgery::begin(&setup.genesis, &setup.opening, blocks);
    while !forgery.attempt(1_000) {}
    bank.act("crash S3");
    for block in forgery.blocks() {
        let key = format!("block/{}", block.height());
        let value = Some(block.text().to_string());
        bank.0.act(Action::Edit { server: id(3), key, value }).unwrap();
    }
    bank
}

#[test]
fn a_server_with_a_forged_chain_commits_none_of_it_and_reports_no_balance() {
    // Without its last block, the server knows only that its log is damaged.
    for (edit, is_noticed) in [("stray removed", true), ("block/4 removed", false)] {
        let mut bank = with_forged_chain();
        bank.act(&format!("edit S3 {edit}, restart S3, Bob: balance via S3")).run(500);
        bank.act("Bob: balance via S3").run(500);
        let world = bank.0.world();
        let bob = world.clients().nth(1).unwrap();
        assert_eq!(bob.requests().len(), 2);
        for request in bob.requests() {
            let Status::Done { verdict, .. } = request.status else { panic!("{request:?}") };
            assert_matches!(verdict, Verdict::Balance { committed: 130, .. });
        }
        assert!(!is_noticed || world.server(id(3)).unwrap().applied() < Index(2));
    }
}

#[test]
fn a_server_with_a_forged_chain_abstains_until_it_is_repaired() {
    let mut bank = with_forged_chain();
    bank.act("restart S3, crash S3, restart S3, nudge S3");
    assert!(bank.0.world().server(id(3)).unwrap().has_foreign_chain());
    assert!(bank.why(Question::Server(id(3))).contains("Repair S3 from the others"));
    bank.act("repair S3").run(3_000);
    let world = bank.0.world();
    assert_eq!(world.server(id(3)).unwrap().tip(), world.server(id(1)).unwrap().tip());
    assert!(!bank.abstains(3));
}

#[test]
fn a_repair_is_saved_at_every_step_and_survives_a_power_cut() {
    for (rules, damage) in [(Rules::ALL_ON, "block/3"), (Rules::ALL_ON, "state"), (SIGNED, "state")]
    {
        let mut bank = Bank::new(rules);
        bank.act(&format!("crash S2, edit S2 {damage} 'garbage'"));
        let mut mirror = Mirror::new(MemoryDisk::new());
        mirror.copy_all(&mut bank.0).unwrap();
        mirror.act(&mut bank.0, Action::Repair { server: id(2) }).unwrap();
        let end = bank.0.world().now() + Span::secs(3);
        let mut saved = Disks::default();
        while mirror.step_by(&mut bank.0, end) {
            let disks = bank.0.world().disks();
            assert_eq!(Disks::load(mirror.storage() as &dyn Disk).unwrap(), disks);

            // After each change of the disks, a power cut must still end in a repaired bank.
            if std::mem::replace(&mut saved, disks) != saved {
                bank.reloaded(rules).run(5_000).assert_recovered(130, damage);
            }
        }
        bank.assert_recovered(130, damage);
    }
}

#[test]
fn a_run_with_a_repair_replays_exactly() {
    let mut bank = Bank::new(SIGNED);
    bank.act("crash S2, edit S2 state removed, repair S2");
    assert_eq!(bank.0.world().repair_stage(id(2)), Some(RepairStage::Leaving));
    bank.run(3_000);
    let text = bank.0.to_run().to_json();
    assert!(text.contains("\"repair S2\""), "{text}");
    let mut replay = Run::from_json(&text).unwrap().replay().unwrap();
    while !replay.advance(1_000).unwrap() {}
    let events = |run: &Simulation| run.trace().iter().map(ToString::to_string).collect::<Vec<_>>();
    assert_eq!(events(replay.simulation()), events(&bank.0));
}
