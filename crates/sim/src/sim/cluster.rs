//! The saved settings of a cluster, and the export of a server's disk as a file for auditing.

use super::{Chaos, Config, Disks, LINEAGE_KEY, LoadRate, World};
use raftbank_bank::audit::Evidence;
use raftbank_bank::base::{Map, quote};
use raftbank_bank::disk::layout::Key;
use raftbank_bank::disk::{Disk, MemoryDisk, format, record};
use raftbank_bank::server::excerpt_of_disk;
use raftbank_input as input;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// The record saved beside the servers' disks: a cluster's settings, its seed, and the levels of
/// load and chaos.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cluster {
    pub config: Config,
    pub seed: u64,
    /// The rate of automatic client requests, which continue after a page reload.
    #[serde(default)]
    pub load: LoadRate,
    /// The strength of random fault injection.
    #[serde(default)]
    pub chaos: Chaos,
}

impl Cluster {
    /// Builds the record of a world.
    pub fn of(world: &World) -> Self {
        let config = world.config().clone();
        Self { config, seed: world.seed(), load: world.load(), chaos: world.chaos() }
    }
}

/// Formats a disk as one JSON object with a line per key, preceded by the cluster's record and
/// the world's lineage.
///
/// A JSON value is written exactly as it is stored, so that its checksum can be verified. Any other
/// value is written as a string.
pub fn disk_file(world: &World, disk: impl IntoIterator<Item = (String, String)>) -> String {
    let as_json = |text: &str| serde_json::to_string(text).expect("a text can be JSON");
    let cluster = (Key::Cluster.to_string(), record::write(&Cluster::of(world)));
    let line = |(key, text): (String, String)| {
        let is_json = serde_json::from_str::<&RawValue>(&text).is_ok();
        format!("  {}: {}", as_json(&key), if is_json { text } else { as_json(&text) })
    };
    let version = (format::KEY.to_owned(), format::VERSION.to_string());
    let lineage = world.lineage_text().map(|text| (LINEAGE_KEY.to_owned(), text));
    let head = [cluster, version].into_iter().chain(lineage);
    let lines: Vec<String> = head.chain(disk).map(line).collect();
    format!("{{\n{}\n}}\n", lines.join(",\n"))
}

/// Reads the chain, and everything that its server has signed, from a file that [`disk_file`]
/// wrote.
pub fn chain_of_file(text: &str) -> Result<Evidence, String> {
    // Turn the file back into a storage, with one text for each key.
    let lines: Map<String, Box<RawValue>> = serde_json::from_str(&input::json(text))
        .map_err(|error| format!("it is no receipt, chain or disk: {error}"))?;
    let pairs = lines.iter().map(|(key, value)| {
        let text = serde_json::from_str(value.get());
        (key.as_str().into(), text.unwrap_or_else(|_| restore_record(value)).into())
    });
    let storage = MemoryDisk::from_image(pairs.collect());

    // A newer format may mean something else by the same keys, so it is not read at all.
    let version = storage.read(format::KEY).ok().flatten();
    if let Some(version) = version.filter(|version| format::is_newer(Some(version))) {
        return Err(match version.parse::<u32>() {
            Ok(_) => "it has a newer format version. Open it with a newer Raftbank".to_owned(),
            Err(_) => format!("its format version {:?} is not a whole number", quote(&version)),
        });
    }

    // The chain is read against the bank's genesis and keys, which follow from its settings and
    // seed.
    let disks = Disks::load(&storage).map_err(|error| error.to_string())?;
    let key = Key::Cluster.to_string();
    let cluster = storage.read(&key).ok().flatten().ok_or("it does not say whose disk it is")?;
    let Cluster { config, seed, .. } =
        record::read(&cluster).map_err(|error| format!("'{key}' cannot be read: {error}"))?;
    let world = World::new(config, seed, disks).map_err(|error| error.to_string())?;

    // The file holds one server's disk, so the others are empty.
    let mut disks = world.nodes().map(|(_, node)| node.disk());
    let disk = disks.find(|disk| !disk.image().is_empty()).ok_or("it is empty")?;
    let chain = excerpt_of_disk(world.setup(), disk).map_err(|error| error.to_string())?;
    let excerpt = chain.ok_or("nobody signs in this bank: the rule 'signatures' is off")?;
    let lineage = lines.get(LINEAGE_KEY).map(|text| serde_json::from_str(text.get())).transpose();
    let lineage = lineage.map_err(|error| format!("'{LINEAGE_KEY}' cannot be read: {error}"))?;
    Ok(Evidence { excerpt, lineage: lineage.unwrap_or_default() })
}

/// Recomputes a record's checksum for its current text. Indenting or sorting the file changes that
/// text, and an audit rests on hashes and signatures, not on checksums.
fn restore_record(text: &RawValue) -> String {
    #[derive(Deserialize)]
    struct Record {
        value: Box<RawValue>,
    }
    match serde_json::from_str(text.get()) {
        Ok(Record { value }) => record::write(&value),
        Err(_) => text.get().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_higher_whole_number_is_called_a_newer_format() {
        let error = |version| chain_of_file(&format!(r#"{{"raftbank/format": {version}}}"#)).err();
        assert!(error("3").unwrap().contains("newer Raftbank"));
        assert_eq!(error("2.0").unwrap(), r#"its format version "2.0" is not a whole number"#);
    }
}
