//! Tests the wording of claims: sentences are short, fit their boxes, and name only the servers in
//! the claim.

use super::super::claim::Claim;
use super::super::commentary::{PlaybackSpeed, claims};
use super::super::wording::fit::TextBox;
use crate::base::ServerId;
use crate::model::queries::actions::minority_partition;
use crate::model::queries::leader_id;
use crate::sim::{Action, Simulation};
use crate::testing::{act, at, fresh, run_ms, sample_random_run};
use expect_test::expect;
use std::collections::BTreeMap;

/// Maximum number of words per sentence.
const WORDS_MAX: usize = 20;

fn check_length(text: &str) {
    for sentence in text.split_inclusive(". ") {
        let words = sentence.split_whitespace().count();
        assert!(words <= WORDS_MAX, "{words} words: {sentence}");
    }
    assert!(text.split_inclusive(". ").count() <= 2, "{text}");
    assert!(text.ends_with('.') && !text.contains("  "), "{text}");
    assert!(!text.contains('\''), "an apostrophe is ’: {text}");
}

/// Asserts that a claim has a well-formed wording for each box, in both tenses.
pub fn check_fit(claim: &Claim) {
    let time = at(123_456);
    for (text, room) in [
        (claim.now(), TextBox::COLUMN),
        (claim.at(time), TextBox::COLUMN),
        (claim.short(), TextBox::PHONE),
        (claim.short_at(time), TextBox::PHONE),
    ] {
        check_length(&text);
        assert!(room.fits(&text), "{room:?} is too small for: {text}");
    }
}

#[test]
fn a_box_takes_only_what_fits() {
    let mining =
        "S2 is mining block 6. Alice’s payment is pending until 3 of the 5 servers have it.";
    assert!(TextBox::COLUMN.fits(mining) && !TextBox::PHONE.fits(mining));
    assert!(!TextBox::COLUMN.fits(&format!("{mining} That takes a moment.")));
}

/// Extracts the servers that a claim mentions from its `Debug` output.
fn named(claim: &Claim) -> Vec<String> {
    let written = format!("{claim:?}");
    let servers = written.match_indices("ServerId(").filter_map(|(at, found)| {
        let digits = written[at + found.len()..].split(')').next()?;
        Some(format!("S{digits}"))
    });
    servers.collect()
}

#[test]
fn every_sentence_is_short_and_names_its_servers() {
    // The past tense is derived from the present, so keep an example of each kind of claim.
    let mut past: BTreeMap<Option<String>, String> = BTreeMap::new();
    for seed in 200..212 {
        sample_random_run(seed, 101, |simulation| {
            for us_per_ms in [0, 10_000] {
                for claim in claims(simulation, PlaybackSpeed { us_per_ms }) {
                    let (now, then) = (claim.now(), claim.at(simulation.world().now()));
                    check_fit(&claim);
                    let kind = format!("{claim:?}").split([' ', '{']).next().map(str::to_owned);
                    past.entry(kind).or_insert(then);
                    let servers = ServerId::first(9).map(|id| id.to_string());
                    for name in servers.filter(|name| now.contains(name)) {
                        assert!(named(&claim).contains(&name), "{claim:?}: {now}");
                    }
                }
            }
        });
    }
    let past: Vec<String> = past.into_values().collect();
    expect![[r#"
        At 1.228 s, all three servers were down.
        At 6.939 s, S2 was the only server, so it decided alone.
        At 0.315 s, S1 wanted to lead.
        At 2.224 s, S1 had missed seven blocks, so S4 sent what was missing.
        At 0.415 s, S6 committed 5 payments a second.
        At 0.632 s, S2 led, and the others followed.
        At 1.079 s, S3 asked the others for their votes.
        At 1.946 s, S1 was copying block 3, the first of a new term.
        At 0.632 s, S2 led, but S3 was cut off and fell behind.
        At 0.632 s, S2 won the election once it had 2 of the 3 votes, its own included.
        At 1.228 s, only 1 of the 3 servers was up.
        At 12.076 s, S3 was transferring leadership to S1, an extension of Raft.
        At 1.959 s, S2 had no majority, so Bob’s payment stayed pending.
        At 9.617 s, S3 had crashed, so nobody led.
        At 0.014 s, nobody led.
        At 2.224 s, S1 was new and had no vote yet.
        At 0.632 s, the network lost 6 % of all messages, but S2 still led.
        At 1.019 s, the membership was changing.
        At 12.166 s, S1 was mining block 13, which held the new members.
        At 2.098 s, the partition left no group with 2 of the 3 servers, so nobody could lead.
        At 3.897 s, S1’s uncommitted block 2 was overwritten.
        At 4.923 s, Alice paid Carol 33.
        At 1.586 s, S3 led, but it was paused.
        At 0.014 s, nobody led.
        At 8.366 s, Bob’s payment of 54 was refused: insufficient funds.
        At 6.491 s, Bob’s payment of 53 was refused: same account.
        At 1.691 s, Bob’s payment was pending.
        At 1.019 s, S1 had lost its term and vote.
        At 1.959 s, Bob’s payment was pending.
        At 1.946 s, S3 restarted and recovered 2 blocks, term 2 and its vote for S1 from its disk.
        At 8.538 s, nobody led: S3, S7 and S8 all asked for votes.
        At 7.327 s, S1 needed blocks that S7 no longer kept, so it got a snapshot instead.
        At 1.941 s, S2 and S3 had split the votes, so neither could win.
        At 1.598 s, the partition left S2 alone.
        At 1.721 s, too few servers could reach each other, so nobody could lead.
        At 0.014 s, nobody led yet.
        At 4.38 s, Bob checked the balance, and the bank answered 55.
        At 1.946 s, S2 still led, but only S1 could commit blocks.
        At 1.598 s, S2 led, but too few servers answered it, so it couldn’t commit blocks.
        At 1.285 s, S2 led, but S3 hadn’t heard that yet.
        At 6.161 s, S1 had crashed, and S3 led the two that remained."#]]
    .assert_eq(&past.join("\n").replace('\u{a0}', " "));
}

fn narrated(simulation: &mut Simulation, ms: u64, every: u64) -> String {
    let mut text = String::new();
    let end = simulation.world().now().0 / 1000 + ms;
    while simulation.world().now() < at(end) {
        let claim = &claims(simulation, PlaybackSpeed::STILL)[0];
        let line = format!("{}\n    {}\n", claim.now(), claim.short());
        if !text.ends_with(&line) {
            text += &line;
        }
        run_ms(simulation, every);
    }
    text.replace('\u{a0}', " ")
}

#[test]
fn commentary_from_the_first_election_to_a_partition() {
    let mut simulation = fresh(5);
    let mut text = narrated(&mut simulation, 700, 2);
    act(&mut simulation, "Alice: transfer Bob 10");
    text += &format!("--- Alice pays\n{}", narrated(&mut simulation, 250, 2));
    act(&mut simulation, "Carol: transfer Bob 150");
    text += &format!("--- Carol pays too much\n{}", narrated(&mut simulation, 250, 2));
    act(&mut simulation, "Carol: transfer Bob 500");
    text += &format!("--- Carol pays more than there is\n{}", narrated(&mut simulation, 100, 2));
    let leader = leader_id(simulation.world()).expect("somebody leads");
    act(&mut simulation, &format!("crash {leader}"));
    act(&mut simulation, "Alice: transfer Bob 10");
    text += &format!("--- the leader crashes\n{}", narrated(&mut simulation, 900, 2));
    act(&mut simulation, &format!("restart {leader}"));
    text += &format!("--- it is back\n{}", narrated(&mut simulation, 300, 2));
    let leader = leader_id(simulation.world()).expect("somebody leads");
    let groups = minority_partition(simulation.world()).expect("nothing is cut");
    simulation.act(Action::Partition { groups }).expect("the action is accepted");
    text += &format!("--- a partition\n{}", narrated(&mut simulation, 2, 2));
    act(&mut simulation, &format!("Bob: transfer Carol 5 via {leader}"));
    text += &format!("--- Bob pays\n{}", narrated(&mut simulation, 2_000, 2));
    act(&mut simulation, "heal");
    text += &format!("--- healed\n{}", narrated(&mut simulation, 300, 2));
    expect![[r#"
        Nobody leads yet. S2 will time out first, and then it starts an election.
            Nobody leads yet. S2 will time out first.
        S2 wants to lead. It first asks if it could win: a pre-vote, an extension of Raft.
            S2 wants to lead. It first asks if it could win.
        Nobody leads, so S2 asks the others for their votes. It needs 3 of the 5.
            S2 asks for votes. It needs 3 of the 5.
        S2 won the election once it had 3 of the 5 votes, its own included.
            S2 won the election with 3 of the 5 votes.
        S2 is copying block 1. A new leader starts with a block without payments.
            S2 is copying block 1, the first of a new term.
        A majority has block 1. A new leader starts with a block without payments.
            A majority has block 1, the first of a new term.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
            S2 leads, and the others follow.
        --- Alice pays
        Alice’s payment is pending. Only a leader mines, so S4 passes it on to S2.
            Alice’s payment is pending. S4 passes it on to S2.
        S2 is mining block 2. Alice’s payment is pending until 3 of the 5 servers have it.
            S2 is mining block 2, which holds Alice’s pending payment.
        S2 is copying block 2. Alice’s payment is pending until 3 of the 5 servers have it.
            S2 is copying block 2, which holds Alice’s pending payment.
        A majority has block 2. Alice’s payment is pending until S2 knows that.
            A majority has block 2. Alice’s payment is pending.
        Alice paid Bob 10. The payment is committed in block 2.
            Alice paid Bob 10. The payment is committed in block 2.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
            S2 leads, and the others follow.
        --- Carol pays too much
        Carol’s payment is pending. Only a leader mines, so S1 passes it on to S2.
            Carol’s payment is pending. S1 passes it on to S2.
        S2 is mining block 3. Carol’s payment is pending until 3 of the 5 servers have it.
            S2 is mining block 3, which holds Carol’s pending payment.
        S2 is copying block 3. Carol’s payment is pending until 3 of the 5 servers have it.
            S2 is copying block 3, which holds Carol’s pending payment.
        A majority has block 3. Carol’s payment is pending until S2 knows that.
            A majority has block 3. Carol’s payment is pending.
        Carol’s payment of 150 was refused: insufficient funds. The balance was 100.
            Carol’s payment of 150 was refused: insufficient funds.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
            S2 leads, and the others follow.
        --- Carol pays more than there is
        Carol’s payment is pending. It is on its way to S2, the leader.
            Carol’s payment is pending. It is on its way to S2, the leader.
        Carol’s payment of 500 was refused: insufficient funds. That took no block.
            Carol’s payment of 500 was refused: insufficient funds.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
            S2 leads, and the others follow.
        --- the leader crashes
        S2 has crashed. Alice’s payment is pending until a leader is elected.
            S2 has crashed. Alice’s payment is pending.
        S3 wants to lead. Alice’s payment is pending until a leader is elected.
            S3 wants to lead. Alice’s payment is pending.
        S1 wants to lead. Alice’s payment is pending until a leader is elected.
            S1 wants to lead. Alice’s payment is pending.
        S3 asks for votes. Alice’s payment is pending until a leader is elected.
            S3 asks for votes. Alice’s payment is pending.
        S3 and S4 ask for votes. Alice’s payment is pending until a leader is elected.
            S3 and S4 ask for votes. Alice’s payment is pending.
        S1, S3 and S4 ask for votes. Alice’s payment is pending until a leader is elected.
            S1, S3 and S4 ask for votes. Alice’s payment is pending.
        The votes are split. Alice’s payment is pending until a leader is elected.
            The votes are split. Alice’s payment is pending.
        S3 and S4 ask for votes. Alice’s payment is pending until a leader is elected.
            S3 and S4 ask for votes. Alice’s payment is pending.
        The votes are split. Alice’s payment is pending until a leader is elected.
            The votes are split. Alice’s payment is pending.
        S1 asks for votes. Alice’s payment is pending until a leader is elected.
            S1 asks for votes. Alice’s payment is pending.
        S1 is mining block 4. Alice’s payment is pending until 3 of the 5 servers have it.
            S1 is mining block 4, which holds Alice’s pending payment.
        --- it is back
        S2 restarted and recovered 3 blocks, term 1 and its vote for itself from its disk.
            S2 recovered 3 blocks, term 1 and its vote for itself.
        S1 is mining block 4. Alice’s payment is pending until 3 of the 5 servers have it.
            S1 is mining block 4, which holds Alice’s pending payment.
        S1 is copying block 4. Alice’s payment is pending until 3 of the 5 servers have it.
            S1 is copying block 4, which holds Alice’s pending payment.
        A majority has block 4. Alice’s payment is pending until S1 knows that.
            A majority has block 4. Alice’s payment is pending.
        Alice paid Bob 10. The payment is committed in block 4.
            Alice paid Bob 10. The payment is committed in block 4.
        S1 leads, and the others follow. Each heartbeat resets their election timeouts.
            S1 leads, and the others follow.
        --- a partition
        The partition leaves S1 with 2 of the 5 servers, itself included. It can’t commit blocks.
            S1 has no majority, so it can’t commit blocks.
        --- Bob pays
        S1 has no majority, so Bob’s payment stays pending.
            S1 has no majority, so Bob’s payment stays pending.
        S1 has no majority, so Bob’s payment stays pending. Only S2’s side can commit blocks.
            S1 has no majority, so Bob’s payment stays pending.
        Bob’s payment is pending. Only a leader mines, so S3 passes it on to S2.
            Bob’s payment is pending. S3 passes it on to S2.
        S2 is mining block 6. Bob’s payment is pending until 3 of the 5 servers have it.
            S2 is mining block 6, which holds Bob’s pending payment.
        S2 is copying block 6. Bob’s payment is pending until 3 of the 5 servers have it.
            S2 is copying block 6, which holds Bob’s pending payment.
        A majority has block 6. Bob’s payment is pending until S2 knows that.
            A majority has block 6. Bob’s payment is pending.
        Bob paid Carol 5. The payment is committed in block 6.
            Bob paid Carol 5. The payment is committed in block 6.
        S2 leads, but S1 and S5 are cut off and fall behind.
            S2 leads, but S1 and S5 are cut off and fall behind.
        --- healed
        S2 leads, but S1 hasn’t heard that yet.
            S2 leads, but S1 hasn’t heard that yet.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
            S2 leads, and the others follow.
        S1’s uncommitted block 5 was overwritten. Bob’s payment counts once, in block 6.
            S1’s uncommitted block 5 was overwritten.
        S5’s uncommitted block 5 was overwritten. Bob’s payment counts once, in block 6.
            S5’s uncommitted block 5 was overwritten.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
            S2 leads, and the others follow.
    "#]]
    .assert_eq(&text);
}
