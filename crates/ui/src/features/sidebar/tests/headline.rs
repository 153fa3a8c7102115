//! Tests of the wording of the headline and its reason.

use crate::model::standing::Headline;
use crate::testing::{at, play};
use expect_test::expect;

#[test]
fn the_headline_describes_only_the_cluster() {
    let cases = [
        "cluster",
        "cluster leader=S2; Alice: transfer Bob 1; run 20ms",
        "cluster servers=1 leader=S1",
        "cluster leader=S2; crash S2",
        "cluster leader=S2; crash S1; crash S4",
        "cluster leader=S2; partition S2 S3 | S1 S4 S5",
        "cluster leader=S2; partition S2 S3 | S1 S4 S5; run 2s; crash S2",
        "cluster leader=S2; cut S1 -> S2",
        "cluster leader=S2; cut S1 -> S2; cut S2 -> S1",
        "cluster leader=S2; cut S1 -> S2; cut S3 -> S2; cut S4 -> S2",
        "cluster leader=S2; network delay=10ms-30ms corruption=50%",
        "cluster leader=S1; members S1-S2; run 2s; crash S2",
        "cluster leader=S2; pause S2",
        "cluster leader=S1; partition S1 S3 | S2 | S4 | S5",
        "cluster leader=S1; partition S1 S3 | S2 | S4 | S5; run 2s",
        "cluster servers=9 leader=S1; isolate S2; isolate S3; pause S4; crash S5",
        "cluster servers=2 leader=S1; crash S1; crash S2",
        "cluster leader=S1; crash S1; crash S3; crash S4",
        "cluster leader=S2; crash S1; crash S3; pause S4",
    ];
    let lines = cases.map(|case| {
        let bank = play(case);
        let world = bank.shown().world();
        let headline = Headline::of(world);
        assert_eq!(headline.reason(bank.shown()).matches(". ").count(), 1, "two sentences: {case}");
        format!(
            "{case}\n  {}\n  {}\n  {}\n",
            headline.now(),
            headline.lines(Some(at(323))).concat(),
            headline.reason(bank.shown())
        )
    });
    expect![[r#"
        cluster
          The bank is closed. There is no leader yet.
          At 0.323 s, the bank was closed. There was no leader yet.
          A server that hears no heartbeats asks the others for votes. It needs three to become the leader, and enough servers are in reach.
        cluster leader=S2; Alice: transfer Bob 1; run 20ms
          The bank is open. S2 leads, and all five servers are up.
          At 0.323 s, the bank was open. S2 led, and all five servers were up.
          S2 won the election for term 1. Each heartbeat that arrives resets a follower’s election timeout.
        cluster servers=1 leader=S1
          The bank is open. S1 leads, and the only server is up.
          At 0.323 s, the bank was open. S1 led, and the only server was up.
          S1 is the only member, so its own vote is a majority. If it crashes, the bank stops.
        cluster leader=S2; crash S2
          The bank is closed. There is no leader. S2 has crashed.
          At 0.323 s, the bank was closed. There was no leader. S2 had crashed.
          A server that hears no heartbeats asks the others for votes. It needs three to become the leader, and enough servers are in reach.
        cluster leader=S2; crash S1; crash S4
          The bank is open. S2 leads. S1 and S4 have crashed.
          At 0.323 s, the bank was open. S2 led. S1 and S4 had crashed.
          Committing a block takes a majority, not every server. S2, S3 and S5 are a majority.
        cluster leader=S2; partition S2 S3 | S1 S4 S5
          The bank is closed. The majority has no leader yet. S2 and S3 are cut off.
          At 0.323 s, the bank was closed. The majority had no leader yet. S2 and S3 were cut off.
          A server that hears no heartbeats asks the others for votes. It needs three to become the leader, and enough servers are in reach.
        cluster leader=S2; partition S2 S3 | S1 S4 S5; run 2s; crash S2
          The bank is open. S1 leads. S3 is cut off, and S2 has crashed.
          At 0.323 s, the bank was open. S1 led. S3 was cut off, and S2 had crashed.
          Committing a block takes a majority, not every server. S1, S4 and S5 are a majority.
        cluster leader=S2; cut S1 -> S2
          The bank is open. S2 leads. S2 cannot hear S1.
          At 0.323 s, the bank was open. S2 led. S2 could not hear S1.
          Committing a block takes a majority, not every server. S2, S3, S4 and S5 are a majority.
        cluster leader=S2; cut S1 -> S2; cut S2 -> S1
          The bank is open. S2 leads. S1 cannot reach S2.
          At 0.323 s, the bank was open. S2 led. S1 could not reach S2.
          Committing a block takes a majority, not every server. S2, S3, S4 and S5 are a majority.
        cluster leader=S2; cut S1 -> S2; cut S3 -> S2; cut S4 -> S2
          The bank is closed. S2 is still the leader, but hears only S5.
          At 0.323 s, the bank was closed. S2 was still the leader, but heard only S5.
          S1, S3 and S4 hear S2, but their answers are lost. A leader commits a block only once a majority has answered.
        cluster leader=S2; network delay=10ms-30ms corruption=50%
          The bank is open. S2 leads. 50% of messages are damaged, and discarded.
          At 0.323 s, the bank was open. S2 led. 50% of messages were damaged, and discarded.
          S2 won the election for term 1. Each heartbeat that arrives resets a follower’s election timeout.
        cluster leader=S1; members S1-S2; run 2s; crash S2
          The bank is closed. One of two members is up, and it takes two.
          At 0.323 s, the bank was closed. One of two members was up, and it took two.
          Electing a leader or committing a block takes two running servers that can reach each other, and no group has more than one running. So the bank waits instead of risking two chains.
        cluster leader=S2; pause S2
          The bank is closed. The majority has no leader yet. S2 is paused.
          At 0.323 s, the bank was closed. The majority had no leader yet. S2 was paused.
          A server that hears no heartbeats asks the others for votes. It needs three to become the leader, and enough servers are in reach.
        cluster leader=S1; partition S1 S3 | S2 | S4 | S5
          The bank is closed. The network is cut, and no server can reach a majority.
          At 0.323 s, the bank was closed. The network was cut, and no server could reach a majority.
          Electing a leader or committing a block takes three running servers that can reach each other, and no group has more than two running. So the bank waits instead of risking two chains.
        cluster leader=S1; partition S1 S3 | S2 | S4 | S5; run 2s
          The bank is closed. The network is cut, and no server can reach a majority.
          At 0.323 s, the bank was closed. The network was cut, and no server could reach a majority.
          Electing a leader or committing a block takes three running servers that can reach each other, and no group has more than two running. So the bank waits instead of risking two chains.
        cluster servers=9 leader=S1; isolate S2; isolate S3; pause S4; crash S5
          The bank is open. S1 leads. Four servers are unavailable.
          At 0.323 s, the bank was open. S1 led. Four servers were unavailable.
          Committing a block takes a majority, not every server. S1, S6, S7, S8 and S9 are a majority.
        cluster servers=2 leader=S1; crash S1; crash S2
          The bank is closed. Both servers are down.
          At 0.323 s, the bank was closed. Both servers were down.
          Only a running server can answer. The committed block 1 is still on two disks.
        cluster leader=S1; crash S1; crash S3; crash S4
          The bank is closed. Two of five servers are up, and it takes three.
          At 0.323 s, the bank was closed. Two of five servers were up, and it took three.
          Electing a leader or committing a block takes three running servers that can reach each other, and no group has more than two running. So the bank waits instead of risking two chains.
        cluster leader=S2; crash S1; crash S3; pause S4
          The bank is closed. Two of five servers are running, and it takes three.
          At 0.323 s, the bank was closed. Two of five servers were running, and it took three.
          Electing a leader or committing a block takes three running servers that can reach each other, and no group has more than two running. So the bank waits instead of risking two chains.
    "#]].assert_eq(&lines.concat().replace('\u{a0}', " "));
}
