//! Tests of the cluster views that a [`Replay`] reconstructs from short logs.

use super::*;
use crate::{Detail, FileSet, Format, Options, examine};
use raftbank_raft::Role;
use raftbank_raft::base::{Index, Term};
use raftbank_view::{Leadership, MessageKind, Status};

fn read(files: &[&str]) -> Log {
    let mut set = FileSet::new(&Options::default());
    for (number, text) in files.iter().enumerate() {
        set.begin_file(&format!("{number}.log"));
        set.push(text.as_bytes());
    }
    set.finish().expect("the input is text")
}

/// Returns the state of the first run at this time.
fn at_ms(log: &Log, ms: u64) -> Moment {
    let end = log.events.partition_point(|event| event.at_us <= ms * 1000);
    Replay::new(log, 0).moment(log, end, ms * 1000)
}

fn id(number: u8) -> ServerId {
    ServerId::member(number).expect("the number is at most 25")
}

#[test]
fn an_election_shows_its_requests_its_votes_and_its_leader() {
    let log = read(&["10 TIMEOUT S1 term=2\n10 VOTE S1 -> S2 term=2\n10 VOTE S1 -> S3 term=2\n\
        14 GRANT S2 -> S1 term=2\n18 LEAD S1 term=2\n40 ACK S2 -> S1 term=2 index=0\n"]);
    let asking = at_ms(&log, 12);
    let kinds: Vec<_> = asking.view.messages.iter().map(|message| message.kind).collect();
    assert_eq!(kinds, [MessageKind::VoteRequest; 2]);
    assert_eq!(asking.facts[0].asked, [id(2), id(3)]);
    let counted = at_ms(&log, 15).view;
    assert_eq!(counted.servers[0].votes, [id(1), id(2)].into());
    assert_eq!(counted.servers[1].vote, Some(id(1)));
    let led = at_ms(&log, 40).view;
    assert_eq!(led.leader().map(|leader| leader.id), Some(id(1)));
    assert_eq!(led.servers[1].leader, Some(Some(id(1))));
    assert_eq!(led.servers[2].status, None, "S3 never printed a line");
}

#[test]
fn the_end_of_a_file_is_not_a_crash() {
    let log = read(&["10 LEAD S1 term=1\n", "10 FOLLOW S2 term=1\n9000 CRASH S2\n"]);
    assert_eq!(at_ms(&log, 500).view.servers[0].role, Some(Role::Leader));
    let end = at_ms(&log, 9000);
    let statuses: Vec<_> = end.view.servers.iter().map(|server| server.status).collect();
    assert_eq!(statuses, [None, Some(Status::Down)]);
    assert_eq!(end.view.leadership(), Leadership::Unknown);
    assert_eq!((end.facts[0].silent_since, end.facts[0].stopped), (Some(0), None));
}

#[test]
fn silence_in_a_shared_file_counts_only_if_a_production_server_is_left_behind() {
    let mut log = read(&["10 LEAD S1 term=1\n5000 NOTE S2 idle\n9000 LEAD S2 term=2\n"]);
    assert_eq!(at_ms(&log, 9000).view.servers[0].role, Some(Role::Leader));
    log.contexts.iter_mut().for_each(|context| context.format = Format::Etcd);
    assert_eq!(at_ms(&log, 5000).view.servers[0].role, Some(Role::Leader));
    assert_eq!(at_ms(&log, 9000).view.servers[0].role, None);
}

#[test]
fn details_fill_in_members_pre_votes_and_links() {
    let notes = "2 NOTE S1 x\n".repeat(6);
    let mut log = read(&[&format!("1 FOLLOW S2 term=3\n1 FOLLOW S3 term=3\n{notes}")]);
    let details = [
        Detail::Members((0..3).map(Server).collect()),
        Detail::LogEnd(Position { term: 3, index: 77 }),
        Detail::PreCandidate { term: 3 },
        Detail::PreCandidate { term: 3 },
        Detail::PreVoteRequest { to: Server(1) },
        Detail::Unreachable { peer: Server(2) },
    ];
    log.contexts[2..]
        .iter_mut()
        .zip(details)
        .for_each(|(context, detail)| context.detail = Some(detail));
    let Moment { view, facts } = at_ms(&log, 2);
    assert_eq!(view.votes(id(1)).map(|votes| votes.missing()), Some(1));
    assert_eq!(view.servers[0].log.entry(Index(77)).map(|entry| entry.term), Some(Term(3)));
    assert_eq!((facts[0].is_pre_candidate, facts[0].unanswered_rounds), (true, 2));
    assert_eq!((&facts[0].unreachable[..], view.messages.len()), (&[id(3)][..], 1));
    assert_eq!(view.faulty_links, None, "the other links are not known to work");
}

#[test]
fn a_conflicting_entry_replaces_the_tail_and_a_repeated_one_does_not() {
    let log = read(&["1 STORE S1 index=1 term=1\n2 STORE S1 index=2 term=1\n\
        3 STORE S1 index=1 term=1\n4 STORE S1 index=1 term=2\n"]);
    assert_eq!(at_ms(&log, 3).view.servers[0].log.last, Some(Index(2)));
    assert_eq!(at_ms(&log, 4).view.servers[0].log.window.len(), 1);
}

#[test]
fn the_log_end_is_unknown_if_entries_are_not_printed() {
    let log = read(&["1 VOTE S1 -> S2 term=2 last=7 lastterm=1\n5 LEAD S1 term=2\n"]);
    assert_eq!(at_ms(&log, 1).view.servers[0].log.last, Some(Index(7)));
    assert_eq!(at_ms(&log, 5).view.servers[0].log.last, None);
}

#[test]
fn a_message_that_is_sent_again_was_lost() {
    let log = read(&["10 APPEND S1 -> S2 term=1 index=1\n110 APPEND S1 -> S2 term=1 index=1\n\
        120 ACK S2 -> S1 term=1 index=1\n"]);
    assert_eq!([20, 100, 115].map(|ms| at_ms(&log, ms).view.messages.len()), [1, 0, 1]);
}

#[test]
fn moments_are_correct_across_checkpoints() {
    let line = |number: usize| {
        format!("{number} STORE S{} index={} term=1\n", number % 3 + 1, number / 3 + 1)
    };
    let log = read(&[&(0..2 * CHECKPOINT_EVENTS + 9).map(line).collect::<String>()]);
    let replay = Replay::new(&log, 0);
    assert_eq!(replay.checkpoints.len(), 3);
    for end in [1, CHECKPOINT_EVENTS, CHECKPOINT_EVENTS + 1, 2 * CHECKPOINT_EVENTS + 9] {
        let view = replay.moment(&log, end, log.events[end - 1].at_us).view;
        assert_eq!(view.last_index(), Index((end as u64 - 1) / 3 + 1));
        let sizes: usize = view.servers.iter().map(|server| server.log.window.len()).sum();
        assert_eq!(sizes, end.min(3 * 64));
    }
}

#[test]
fn state_does_not_carry_over_between_runs() {
    let text = "Test (3A): one ...\n1 LEAD S1 term=5\n1 FOLLOW S3 term=5\n  ... Passed\n\
        Test (3A): two ...\n9 LEAD S2 term=1\n";
    let report = examine(text.as_bytes()).expect("the log has events");
    let roles: Vec<_> =
        report.view_at(u64::MAX / 2).servers.iter().map(|server| server.role).collect();
    assert_eq!((roles.len(), roles[0]), (3, None));
    assert_eq!(Replay::new(&report.log, 1).servers().collect::<Vec<_>>(), [Server(1)]);
}

#[test]
fn a_hashicorp_follower_does_not_keep_the_state_that_it_started_with() {
    let line =
        |second: u32, text: &str| format!("2031-05-06T09:10:0{second}.000Z [INFO]  raft: {text}\n");
    let start = |second, own: &str, voters: &str| {
        let voter = |id| format!("{{Suffrage:Voter ID:{id} Address:{id}:1}}");
        let voters = voters.chars().map(voter).collect::<Vec<_>>().join(" ");
        let servers = if voters.is_empty() { "[]".to_owned() } else { format!("\"[{voters}]\"") };
        line(second, &format!("initial configuration: index=0 servers={servers}"))
            + &line(
                second,
                &format!("entering follower state: follower=\"Node at {own}:1 [Follower]\""),
            )
    };
    let log = read(&[&start(1, "a", ""), &start(1, "b", "a"), &start(2, "c", "abc")]);
    assert!(at_ms(&log, 0).view.servers[1].members.is_some());
    let later = at_ms(&log, 1000).view.servers;
    assert_eq!(later[0].log.last, None);
    assert!(later[1].members.is_none() && later[2].members.is_some());

    let campaign = line(2, "entering candidate state: node=\"Node at b:1 [Candidate]\" term=4");
    let alone = read(&[&(start(1, "b", "a") + &campaign)]);
    assert!(at_ms(&alone, 1000).view.servers.iter().all(|server| server.members.is_none()));
}
