//! Packs the logs and the truth of staged incidents into a `.tar.gz` archive, and unpacks it.
//!
//! The *truth* is the record of what was done to the servers. With an archive, the log reader can
//! be graded again on a machine that has none of the products.

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use tempfile::TempDir;

/// The folder of an incident's logs, and the file of its truth.
pub(crate) const LOGS: &str = "logs";
pub(crate) const TRUTH: &str = "truth.json";

/// Packs the named incidents of a folder. The archive holds neither the folder's path nor the
/// files' owners and times, so it says nothing about this machine that the logs do not.
pub(crate) fn pack(folder: &Path, incidents: &[String], archive: &Path) -> io::Result<()> {
    let mut files = Vec::new();
    for incident in incidents.iter().map(PathBuf::from) {
        files.push(incident.join(TRUTH));
        for log in fs::read_dir(folder.join(&incident).join(LOGS))? {
            files.push(incident.join(LOGS).join(log?.file_name()));
        }
    }
    files.sort();

    let mut builder = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::best()));
    for file in files {
        let content = fs::read(folder.join(&file))?;
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        header.set_mode(0o644);
        header.set_uid(0);
        header.set_gid(0);
        builder.append_data(&mut header, file, content.as_slice())?;
    }
    fs::write(archive, builder.into_inner()?.finish()?)
}

/// Unpacks an archive into a new folder, where no earlier incident can be taken for one of its own.
pub(crate) fn unpack(archive: &Path) -> io::Result<TempDir> {
    let mut reader = tar::Archive::new(GzDecoder::new(File::open(archive)?));
    let folder = TempDir::with_prefix("incidents-")?;
    reader.unpack(folder.path())?;
    Ok(folder)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_archive_holds_the_logs_and_the_truth_of_the_named_incidents() {
        let staged = TempDir::new().unwrap();
        let wanted = ["calm/truth.json", "calm/logs/0.log", "calm/logs/1.log"];
        let unwanted = ["calm/rotated/0.log", "pause/truth.json"];
        for name in wanted.into_iter().chain(unwanted) {
            let path = staged.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, name).unwrap();
        }
        let archive = staged.path().join("recording.tar.gz");
        pack(staged.path(), &["calm".to_owned()], &archive).unwrap();

        let unpacked = unpack(&archive).unwrap();
        for name in wanted {
            assert_eq!(fs::read_to_string(unpacked.path().join(name)).unwrap(), name);
        }
        for name in unwanted {
            assert!(!unpacked.path().join(name).exists(), "{name}");
        }
    }
}
