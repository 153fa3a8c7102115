//! Reads on a follower whose ids were used before. The checker asserts that each read sees
//! everything that was committed when it began, and that it ends only once.

use crate::cluster::{Cluster, DiskSpeed, Envelope};
use crate::known_bugs::{cluster, elect, id, propose, settle};
use raftbank_raft::{Message, ReadId, Span};

const READ: ReadId = ReadId(1);

#[test]
fn a_late_copy_of_a_reply_does_not_confirm_a_later_read() {
    // The ids of the reads that come between the two.
    for between in [&[][..], &[0], &[2], &[1, 1], &[u64::MAX, 0]] {
        let mut cluster = led_by_s1();
        read_on_s2(&mut cluster, READ);
        let reply = take_read_index_reply(&mut cluster);
        cluster.deliver(reply.clone());
        assert!(cluster.is_answered(READ));
        for other in between {
            read_on_s2(&mut cluster, ReadId(*other));
            settle(&mut cluster);
        }
        commit_without_s2(&mut cluster);

        read_on_s2(&mut cluster, READ);
        cluster.deliver(reply);
        assert!(!cluster.is_answered(READ), "{between:?}");
        run_heartbeats(&mut cluster);
        assert!(cluster.is_answered(READ), "{between:?}");
    }
}

#[test]
fn the_reply_to_a_forgotten_read_does_not_confirm_a_later_read() {
    let mut cluster = led_by_s1();
    read_on_s2(&mut cluster, READ);
    let reply = take_read_index_reply(&mut cluster);
    cluster.forget_read(id(2), READ);
    commit_without_s2(&mut cluster);

    read_on_s2(&mut cluster, READ);
    cluster.deliver(reply);
    assert!(!cluster.is_answered(READ));
    run_heartbeats(&mut cluster);
    assert!(cluster.is_answered(READ));
}

#[test]
fn the_abort_of_a_forgotten_read_does_not_end_a_later_read() {
    let mut cluster = led_by_s1();
    // S2 releases nothing, so the abort from the change of leader waits.
    cluster.set_disk_speed(id(2), DiskSpeed::Busy);
    read_on_s2(&mut cluster, READ);
    cluster.transfer(id(1), id(3)).expect("the target is a voter");
    settle(&mut cluster);
    propose(&mut cluster, 3, "after");
    cluster.forget_read(id(2), READ);

    read_on_s2(&mut cluster, READ);
    cluster.set_disk_speed(id(2), DiskSpeed::Fast);
    assert!(!cluster.is_answered(READ));
    run_heartbeats(&mut cluster);
    assert!(cluster.is_answered(READ));
}

#[test]
fn pending_reads_with_falling_ids_are_all_answered() {
    for are_requests_lost in [false, true] {
        let mut cluster = led_by_s1();
        let reads = [u64::MAX, 1, 0].map(ReadId);
        reads.iter().for_each(|read| read_on_s2(&mut cluster, *read));
        if are_requests_lost {
            cluster.network.clear();
            run_heartbeats(&mut cluster);
        }
        settle(&mut cluster);
        assert!(reads.iter().all(|read| cluster.is_answered(*read)), "{}", cluster.describe());
    }
}

/// The bank's ids rise, and the seals of its saved runs cover these messages.
#[test]
fn rising_ids_keep_the_incarnation() {
    let mut cluster = led_by_s1();
    let incarnation = cluster.raft(id(2)).expect("the server is up").incarnation();
    for read in [0, 1, 5].map(ReadId) {
        read_on_s2(&mut cluster, read);
        let sent = cluster.network.pop().map(|envelope| envelope.message);
        let Some(Message::ReadIndex(request)) = sent else { panic!("the read is forwarded") };
        assert_eq!((request.id, request.incarnation), (read, incarnation));
    }
}

fn led_by_s1() -> Cluster {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    cluster
}

fn read_on_s2(cluster: &mut Cluster, read: ReadId) {
    cluster.read(id(2), read).expect("S2 knows a leader");
}

/// Delivers a forwarded read, its heartbeats and their replies, and intercepts the confirmation.
fn take_read_index_reply(cluster: &mut Cluster) -> Envelope {
    (0..3).for_each(|_| cluster.exchange());
    let reply = cluster.network.pop_if(|sent| matches!(sent.message, Message::ReadIndexReply(_)));
    reply.expect("the leader has confirmed the read")
}

fn commit_without_s2(cluster: &mut Cluster) {
    cluster.isolated.insert(id(2));
    propose(cluster, 1, "missed");
    cluster.isolated.clear();
}

/// Runs enough rounds for lost appends and reads to be sent again.
fn run_heartbeats(cluster: &mut Cluster) {
    for _ in 0..5 {
        cluster.elapse(Span::ms(50));
        settle(cluster);
    }
}
