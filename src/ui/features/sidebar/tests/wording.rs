//! Tests the wording of claims: sentences are short, and mention the names and numbers in the
//! claim.

use super::super::claim::Claim;
use super::super::commentary::{PlaybackSpeed, claims};
use crate::sim::Simulation;
use crate::ui::model::queries::leader_id;
use crate::ui::testing::{act, at, fresh, run_ms, sample_random_run};
use crate::ui::text::prose::number;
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
                    check_length(&now);
                    check_length(&then);
                    let kind = format!("{claim:?}").split([' ', '{']).next().map(str::to_owned);
                    past.entry(kind).or_insert(then);
                    for name in named(&claim) {
                        assert!(now.contains(&name), "{claim:?}: {now}");
                    }
                    if let Claim::Copying { missing: Some(missing @ 1..), .. } = &claim {
                        let text = format!("{} more", number(*missing));
                        assert!(now.to_lowercase().contains(&text), "{claim:?}: {now}");
                    }
                }
            }
        });
    }
    let past: Vec<String> = past.into_values().collect();
    expect![[r#"
        At 1.227 s, all three servers were down.
        At 6.939 s, S2 was the only server, so it decided alone.
        At 0.315 s, S1 wanted to lead.
        At 2.383 s, S5 had missed two blocks, so S2 sent what was missing.
        At 0.415 s, S6 carried out 5 payments a second.
        At 0.632 s, S2 led, and the others followed.
        At 1.079 s, S3 asked the others for their votes.
        At 1.946 s, S1 was copying block 3, the first block of a new term.
        At 0.632 s, S2 led, but S3 was cut off and fell behind.
        At 0.632 s, two of three servers had voted for S2, so it led then.
        At 1.227 s, only S2 was up.
        At 12.076 s, S3 led, and was transferring leadership to S1.
        At 6.376 s, S1 had crashed, so nobody led.
        At 0.014 s, nobody led.
        At 9.68 s, S1 was new and had no vote yet.
        At 0.632 s, the network lost 6 % of all messages, but S2 still led.
        At 9.963 s, the membership was changing.
        At 12.166 s, S1 was mining block 13 with the bank’s new members.
        At 2.098 s, the partition left no group with two of three servers, so nobody could lead.
        At 0.632 s, the leader had committed block 2, which held Carol’s payment to Bob.
        At 1.586 s, S3 led, but it was paused.
        At 6.419 s, Alice couldn’t pay Carol 18, because the account held only 17.
        At 1.691 s, S5 passed Bob’s payment on to S1.
        At 0.92 s, S1 had lost its term and vote.
        At 1.959 s, Bob asked S2 to pay Bob 31.
        At 8.538 s, nobody led: S3, S7 and S8 all asked for votes.
        At 7.327 s, S1 needed blocks that S7 no longer kept.
        At 1.941 s, S2 and S3 had split the votes, so neither could win.
        At 1.598 s, S2 still led, but the partition left it alone.
        At 1.721 s, too few servers could reach each other, so nobody could lead.
        At 0.014 s, nobody led yet.
        At 2.155 s, Bob asked for the balance, and the bank said 55.
        At 1.946 s, S2 still led, but only S1 could move money.
        At 1.598 s, S2 led, but too few servers answered it to decide anything.
        At 1.285 s, S2 led, but S3 hadn’t heard that yet.
        At 6.161 s, S1 had crashed, and S3 led the other two."#]]
    .assert_eq(&past.join("\n").replace('\u{a0}', " "));
}

fn narrated(simulation: &mut Simulation, ms: u64, every: u64) -> String {
    let mut text = String::new();
    let end = simulation.world().now().0 / 1000 + ms;
    while simulation.world().now() < at(end) {
        let line = claims(simulation, PlaybackSpeed::STILL)[0].now() + "\n";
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
    let leader = leader_id(simulation.world()).expect("somebody leads");
    act(&mut simulation, &format!("crash {leader}"));
    text += &format!("--- the leader crashes\n{}", narrated(&mut simulation, 900, 2));
    act(&mut simulation, &format!("restart {leader}"));
    text += &format!("--- it is back\n{}", narrated(&mut simulation, 300, 2));
    act(&mut simulation, "partition S1 S2 | S3 S4 S5");
    text += &format!("--- a cut\n{}", narrated(&mut simulation, 1_200, 2));
    act(&mut simulation, "heal");
    text += &format!("--- healed\n{}", narrated(&mut simulation, 300, 2));
    expect![[r#"
        Nobody leads yet. S2 will time out first, and then it starts an election.
        S2 wants to lead. It first asks if it could win: a pre-vote, an extension of Raft.
        Nobody leads, so S2 asks the others for their votes. With three of five, it leads.
        All five servers voted for S2, so it leads now.
        S2 is copying block 1 to the other servers. Two more copies and it is committed.
        S2 is copying block 1 to the other servers. One more copy and it is committed.
        A majority has block 1 now. Once S2 knows that, it is committed.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
        --- Alice pays
        Alice asks S4 to pay Bob 10. S4 passes that on to S2, the leader.
        S4 passes Alice’s payment on to S2. Only the leader writes blocks.
        S2 is mining block 2. Inside is Alice’s payment to Bob.
        S2 is copying block 2 to the other servers. Two more copies and Alice’s payment is committed.
        S2 is copying block 2 to the other servers. One more copy and Alice’s payment is committed.
        A majority has block 2 now. Once S2 knows that, Alice’s payment is committed.
        The leader has committed block 2, which holds Alice’s payment to Bob.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
        --- Carol pays too much
        Carol asks S1 to pay Bob 150. S1 passes that on to S2, the leader.
        S1 passes Carol’s payment on to S2. Only the leader writes blocks.
        S2 is mining block 3. Inside is Carol’s payment to Bob.
        S2 is copying block 3 to the other servers. Two more copies and Carol’s payment is refused for good.
        S2 is copying block 3 to the other servers. One more copy and Carol’s payment is refused for good.
        A majority has block 3 now. Once S2 knows that, Carol’s payment is refused for good.
        Carol can’t pay Bob 150, because the account holds only 100.
        S2 leads, and the others follow. Each heartbeat resets their election timeouts.
        --- the leader crashes
        S2 has crashed, so nobody leads. S5 will time out first.
        S5 wants to lead. It first asks if it could win: a pre-vote, an extension of Raft.
        S1 wants to lead. It first asks if it could win: a pre-vote, an extension of Raft.
        Nobody leads, so S5 asks the others for their votes. With three of five, it leads.
        Nobody leads: S1 and S5 both ask for votes. S3 votes for whoever asks it first.
        Nobody leads: S1 and S5 both ask for votes. S4 votes for whoever asks it first.
        Nobody leads: S1 and S5 both ask for votes.
        Three of five servers voted for S5, so it leads now.
        S5 is mining block 4. It is the first block of a new term.
        S5 is copying block 4 to the other servers. Two more copies and it is committed.
        S5 is copying block 4 to the other servers. One more copy and it is committed.
        A majority has block 4 now. Once S5 knows that, it is committed.
        S2 has crashed, and S5 leads the other four.
        --- it is back
        S5 leads, but S2 hasn’t heard that yet.
        S5 leads, and the others follow. Each heartbeat resets their election timeouts.
        --- a cut
        S5 leads, but S1 and S2 are cut off and fall behind.
        --- healed
        S5 leads, but S1 hasn’t heard that yet.
        S5 leads, but S2 hasn’t heard that yet.
        S5 leads, and the others follow. Each heartbeat resets their election timeouts.
    "#]]
    .assert_eq(&text);
}
