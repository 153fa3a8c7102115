//! Tests of the simulated disk: syncing, power loss, quotas and differences.

use super::*;
use proptest::prelude::*;

fn disk(pairs: &[(&str, &str)]) -> MemoryDisk {
    let pairs = pairs.iter().map(|(key, value)| (Arc::from(*key), Arc::from(*value)));
    MemoryDisk::from_image(pairs.collect())
}

#[test]
fn staged_writes_are_not_durable_before_the_sync() {
    let mut disk = disk(&[("a", "1")]);
    disk.stage(Write::put("a", "2"));
    disk.stage(Write::remove("a"));
    disk.stage(Write::put("b", "3"));
    assert_eq!(disk.read("a"), Ok(Some("1".into())));
    assert_eq!(disk.sync(), Ok(3));
    assert_eq!(disk.read("a"), Ok(None));
    assert_eq!(disk.read("b"), Ok(Some("3".into())));
    assert_eq!(disk.staged().len(), 0);
}

#[test]
fn a_power_loss_keeps_a_prefix_of_the_staged_writes() {
    let mut disk = disk(&[("a", "1")]);
    disk.stage(Write::put("a", "2"));
    disk.stage(Write::put("b", "3"));
    assert_eq!(disk.lose_power(1), 1);
    assert_eq!(disk.read("a"), Ok(Some("2".into())));
    assert_eq!(disk.read("b"), Ok(None));
    assert_eq!(disk.sync(), Ok(0), "what was lost does not come back");
}

#[test]
fn a_full_disk_stops_at_the_first_write_that_does_not_fit() {
    let mut disk = disk(&[("a", "11")]);
    disk.set_quota(Some(5));
    disk.stage(Write::put("b", "2"));
    disk.stage(Write::put("a", "111"));
    disk.stage(Write::remove("b"));
    let full = DiskError::Full { key: "a".to_owned() };
    assert_eq!(disk.sync(), Err(ApplyError { done: 1, error: full }));
    assert_eq!(disk.read("a"), Ok(Some("11".into())), "the earlier value stays");
    assert_eq!(disk.read("b"), Ok(Some("2".into())), "what came before is durable");
    disk.set_quota(Some(6));
    assert_eq!(disk.sync(), Ok(2), "with more room it goes on in order");
    assert_eq!((disk.read("a"), disk.used()), (Ok(Some("111".into())), 4));
}

#[test]
fn a_power_loss_on_a_full_disk_keeps_only_what_fits() {
    let mut disk = MemoryDisk::new();
    disk.set_quota(Some(2));
    disk.stage(Write::put("a", "1"));
    disk.stage(Write::put("b", "2"));
    disk.stage(Write::remove("a"));
    assert_eq!(disk.lose_power(3), 1);
    assert_eq!(disk.read("a"), Ok(Some("1".into())));
}

#[test]
fn size_is_counted_in_utf16_units() {
    // One character outside the basic plane takes two UTF-16 units.
    let mut disk = disk(&[("é", "𝄞")]);
    assert_eq!(disk.used(), 3);
    // A value that shrinks always fits, even above a quota that was lowered.
    disk.set_quota(Some(0));
    assert_eq!(disk.write("é", "x"), Ok(()));
    assert_eq!(disk.used(), 2);
    assert!(disk.write("é", "xyz").is_err());
    assert_eq!(disk.remove("é"), Ok(()));
    assert_eq!(disk.remove("é"), Ok(()));
    assert_eq!(disk.used(), 0);
}

#[test]
fn differences_list_changed_added_and_removed_keys() {
    let ours = disk(&[("changed", "1"), ("same", "2"), ("vanished", "3")]);
    let theirs = disk(&[("appeared", "4"), ("changed", "5"), ("same", "2")]);
    let found = ours.differences(&theirs).unwrap();
    let found: Vec<_> = found
        .iter()
        .map(|found| (&*found.key, found.ours.as_deref(), found.theirs.as_deref()))
        .collect();
    let expected = [
        ("appeared", None, Some("4")),
        ("changed", Some("1"), Some("5")),
        ("vanished", Some("3"), None),
    ];
    assert_eq!(found, expected);
    assert_eq!(ours.differences(&ours.clone()), Ok(Vec::new()));
}

#[test]
#[should_panic(expected = "overtake")]
fn a_durable_write_never_overtakes_a_staged_one() {
    let mut disk = MemoryDisk::new();
    disk.stage(Write::put("a", "1"));
    let _ = disk.write("a", "2");
}

/// A random operation on a disk.
#[derive(Clone, Debug)]
enum Step {
    Stage(Write),
    Sync,
    LosePower { keep: usize },
}

fn step() -> impl Strategy<Value = Step> {
    let key = (0u8..4).prop_map(|key| format!("key/{key}"));
    let put = (key.clone(), "[a-z𝄞]{0,12}").prop_map(|(key, value)| Write::put(key, value));
    prop_oneof![
        6 => put.prop_map(Step::Stage),
        2 => key.prop_map(|key| Step::Stage(Write::remove(key))),
        2 => Just(Step::Sync),
        1 => (0usize..8).prop_map(|keep| Step::LosePower { keep }),
    ]
}

/// Returns the contents of an unlimited, fault-free disk after these writes.
fn image_after(writes: &[Write]) -> Image {
    let mut image = Image::new();
    for write in writes {
        match write {
            Write::Put { key, value } => drop(image.insert(key.clone(), value.clone())),
            Write::Remove { key } => drop(image.remove(key)),
        }
    }
    image
}

proptest! {
    /// The durable image always equals a prefix of the surviving writes, and includes everything
    /// that was synced.
    #[test]
    fn durable_writes_are_a_prefix_of_all_writes(
        quota in prop::option::of(0u64..80),
        steps in prop::collection::vec(step(), 0..60),
    ) {
        let mut disk = MemoryDisk::new();
        disk.set_quota(quota);
        // The writes that were not lost, and how many of them are durable.
        let mut history: Vec<Write> = Vec::new();
        let mut durable = 0;
        for step in steps {
            match step {
                Step::Stage(write) => {
                    disk.stage(write.clone());
                    history.push(write);
                }
                Step::Sync => match disk.sync() {
                    Ok(done) => {
                        durable += done;
                        prop_assert_eq!(durable, history.len());
                    }
                    Err(stopped) => {
                        durable += stopped.done;
                        let key = history[durable].key().to_string();
                        prop_assert_eq!(stopped.error, DiskError::Full { key });
                    }
                },
                Step::LosePower { keep } => {
                    let kept = disk.lose_power(keep);
                    prop_assert!(kept <= keep);
                    durable += kept;
                    history.truncate(durable);
                }
            }
            prop_assert_eq!(disk.image(), &image_after(&history[..durable]));
            prop_assert!(disk.staged().eq(&history[durable..]));
            let used: u64 =
                disk.image().iter().map(|(key, value)| utf16_len(key) + utf16_len(value)).sum();
            prop_assert_eq!(disk.used(), used);
            prop_assert!(quota.is_none_or(|quota| used <= quota));
        }
    }

    /// Writing the differences of one disk to another makes them equal.
    #[test]
    fn applying_the_differences_makes_disks_equal(
        ours in prop::collection::vec(step(), 0..30),
        theirs in prop::collection::vec(step(), 0..30),
    ) {
        let disk_after = |steps: Vec<Step>| {
            let mut disk = MemoryDisk::new();
            for step in steps {
                if let Step::Stage(write) = step {
                    disk.stage(write);
                }
            }
            disk.sync().unwrap();
            disk
        };
        let (mut ours, theirs) = (disk_after(ours), disk_after(theirs));
        let mut differing = Vec::new();
        for difference in ours.differences(&theirs).unwrap() {
            prop_assert_ne!(&difference.ours, &difference.theirs);
            differing.push(match difference.theirs {
                Some(value) => Write::Put { key: difference.key, value },
                None => Write::Remove { key: difference.key },
            });
        }
        ours.apply(&differing).unwrap();
        prop_assert_eq!(ours.image(), theirs.image());
    }
}
