//! Tests that the journal repairs a browser crash but preserves manual edits.

use super::*;
use std::assert_matches;

fn batch(whole: bool, writes: &[(&str, Option<&str>)]) -> Batch {
    let write = |(key, value): &(&str, Option<&str>)| match value {
        Some(value) => Write::put(*key, *value),
        None => Write::remove(*key),
    };
    Batch { whole, writes: writes.iter().map(write).collect() }
}

fn disk(pairs: &[(&str, &str)]) -> MemoryDisk {
    MemoryDisk::from_image(
        pairs.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect(),
    )
}

#[test]
fn marks_round_trip() {
    for (text, mark) in
        [("7", Mark { batch: 7, keys: None }), ("7 120", Mark { batch: 7, keys: Some(120) })]
    {
        assert_eq!((text.parse(), mark.to_string().as_str()), (Ok(mark), text));
    }
    for wrong in ["", " ", "7 ", "seven", "7 1 2", "-1"] {
        assert!(wrong.parse::<Mark>().is_err(), "'{wrong}'");
    }
}

#[test]
fn compare_distinguishes_lost_writes_from_edits() {
    const LONG_MS: f64 = 1e6;
    let mark = |batch, keys| Some(Mark { batch, keys });
    let behind = |batch| JournalStatus::Behind { batch };
    for (case, newest, age_ms, mark, keys, is_empty, expected) in [
        ("a first visit", 0, 0.0, None, 0, true, JournalStatus::Level),
        ("closed as it should be", 9, LONG_MS, mark(9, Some(40)), 40, false, JournalStatus::Level),
        ("killed", 9, LONG_MS, mark(5, Some(40)), 40, false, behind(5)),
        ("killed amid changes", 9, LONG_MS, mark(5, None), 40, false, behind(5)),
        ("killed before it had written anything", 9, 2000.0, None, 0, true, behind(0)),
        (
            "killed as the journal was late",
            9,
            LONG_MS,
            mark(10, None),
            40,
            false,
            JournalStatus::Level,
        ),
        ("a key was removed", 9, LONG_MS, mark(9, Some(40)), 39, false, JournalStatus::Fewer),
        (
            "amid changes keys come and go",
            9,
            LONG_MS,
            mark(9, None),
            39,
            false,
            JournalStatus::Level,
        ),
        ("everything was deleted", 9, LONG_MS, None, 0, true, JournalStatus::Level),
        ("deleted while it was open", 9, 2000.0, mark(9, None), 1, true, JournalStatus::Level),
        ("kept by a version without a journal", 0, 0.0, None, 40, false, JournalStatus::Level),
        ("kept for a while without the journal", 9, 2000.0, None, 40, false, JournalStatus::Level),
    ] {
        let journal = Journal { newest, age_ms };
        assert_eq!(journal.compare(mark, keys, is_empty), expected, "{case}");
    }
}

/// However much the browser had flushed before it was killed, recovery reaches the state of the
/// newest batch.
#[test]
fn recovery_reaches_the_newest_batch() {
    let moments: [&[(&str, &str)]; 4] = [
        &[("S1/state", "1"), ("S2/state", "1")],
        &[("S1/block/1", "a"), ("S1/state", "1"), ("S2/state", "1")],
        &[("S1/block/1", "a"), ("S1/block/2", "b"), ("S1/state", "2"), ("S2/state", "1")],
        &[("S1/block/2", "b"), ("S1/snapshot", "a"), ("S1/state", "2"), ("S2/state", "2")],
    ];
    let batches = [
        batch(true, &[("S1/state", Some("1")), ("S2/state", Some("1"))]),
        batch(false, &[("S1/block/1", Some("a"))]),
        batch(false, &[("S1/block/2", Some("b")), ("S1/state", Some("2"))]),
        batch(false, &[("S1/snapshot", Some("a")), ("S1/block/1", None), ("S2/state", Some("2"))]),
    ];
    for newest in 1..=batches.len() {
        for had in 0..=newest {
            let mut late = had.checked_sub(1).map_or(MemoryDisk::new(), |had| disk(moments[had]));
            // The disk may have part of the next batch.
            if let Some(next) = batches[..newest].get(had) {
                late.apply(&next.writes[..1]).unwrap();
            }
            recover(batches[had..newest].to_vec(), &mut late).unwrap();
            assert_eq!(late, disk(moments[newest - 1]), "it had {had} of {newest} batches");
        }
    }
}

#[test]
fn recovery_keeps_an_edit_to_a_key_that_it_does_not_replay() {
    let mut late = disk(&[("S1/block/1", "edited"), ("S1/state", "1")]);
    recover(vec![batch(false, &[("S1/state", Some("2"))])], &mut late).unwrap();
    assert_eq!(late, disk(&[("S1/block/1", "edited"), ("S1/state", "2")]));
}

#[test]
fn recovery_removes_keys_before_it_writes() {
    let mut late = disk(&[("old", "12345678")]);
    late.set_quota(Some(11));
    recover(vec![batch(true, &[("new", Some("12345678"))])], &mut late).unwrap();
    assert_eq!(late.image(), disk(&[("new", "12345678")]).image());
    let more = recover(vec![batch(false, &[("more", Some("1"))])], &mut late);
    assert_eq!(more, Err(DiskError::Full { key: "more".to_owned() }));
}

#[test]
fn missing_lists_the_removed_keys() {
    let batches = vec![
        batch(true, &[("a", Some("1")), ("b", Some("1")), ("c", Some("1"))]),
        batch(false, &[("b", None), ("d", Some("1"))]),
    ];
    let found = missing(batches, &disk(&[("a", "edited"), ("e", "new")])).unwrap();
    assert_eq!(found, [Arc::from("c"), Arc::from("d")]);
}

#[test]
fn batches_are_incremental_between_full_copies() {
    let mut builder = BatchBuilder::after(7);
    builder.note("a", 10);
    assert_eq!(builder.take(), Next { number: 8, keys: None }, "the first is a copy");
    assert!(builder.is_empty());
    for key in ["b", "a", "b"] {
        builder.note(key, 10);
    }
    let changed: Set<Arc<str>> = ["a", "b"].map(Arc::from).into_iter().collect();
    assert_eq!(builder.take(), Next { number: 9, keys: Some(changed) });
    builder.begin_anew();
    assert_eq!(builder.take(), Next { number: 10, keys: None }, "it makes up for a lost one");
    builder.note("a", UNITS_BETWEEN_COPIES);
    assert_eq!(builder.take(), Next { number: 11, keys: None }, "the journal stays small");
    assert_eq!(builder.take(), Next { number: 12, keys: Some(Set::new()) });
    assert_eq!(builder.newest(), 12);
}

#[test]
fn a_blocked_disk_is_neither_recovered_nor_compared() {
    for lists_keys in [false, true] {
        let mut disk = crate::disk::testing::Blocked { lists_keys };
        assert_matches!(missing(Vec::new(), &disk), Err(DiskError::Blocked { .. }));
        assert_matches!(recover(Vec::new(), &mut disk), Err(DiskError::Blocked { .. }));
    }
}
