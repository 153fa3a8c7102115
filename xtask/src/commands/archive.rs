//! Writes and unpacks the archives of `cargo xtask dist`, in the format that their extension names.

use crate::error::{Result, cannot};
use crate::files::files_in;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

/// Packs a folder, so that unpacking the archive gives one folder of the same name.
pub(super) fn pack(folder: &Path, archive: &Path) -> Result<()> {
    let parent = folder.parent().unwrap_or(folder);
    // Both formats separate folders with a slash, on every system.
    let name_of = |file: &Path| {
        let parts = file.strip_prefix(parent).unwrap_or(file).iter();
        parts.map(|part| part.to_string_lossy()).collect::<Vec<_>>().join("/")
    };
    let files: Vec<_> = files_in(folder)?.into_iter().map(|file| (name_of(&file), file)).collect();
    let write = if is_zip(archive) { write_zip } else { write_tar };
    File::create(archive).and_then(|out| write(&files, out)).map_err(cannot("write", archive))
}

/// Unpacks an archive into a folder.
pub(super) fn unpack(archive: &Path, folder: &Path) -> Result<()> {
    let unpacked = File::open(archive).and_then(|file| {
        if is_zip(archive) {
            Ok(ZipArchive::new(file)?.extract(folder)?)
        } else {
            tar::Archive::new(GzDecoder::new(file)).unpack(folder)
        }
    });
    unpacked.map_err(cannot("unpack", archive))
}

fn is_zip(archive: &Path) -> bool {
    archive.extension().is_some_and(|extension| extension == "zip")
}

fn write_tar(files: &[(String, PathBuf)], out: File) -> io::Result<()> {
    let mut tar = tar::Builder::new(GzEncoder::new(out, Compression::default()));
    // This leaves out the builder's user and times.
    tar.mode(tar::HeaderMode::Deterministic);
    for (name, file) in files {
        tar.append_path_with_name(file, name)?;
    }
    tar.into_inner()?.finish().map(drop)
}

fn write_zip(files: &[(String, PathBuf)], out: File) -> io::Result<()> {
    let mut zip = ZipWriter::new(out);
    for (name, file) in files {
        zip.start_file(name, SimpleFileOptions::default())?;
        io::copy(&mut File::open(file)?, &mut zip)?;
    }
    zip.finish()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn an_archive_unpacks_to_the_same_folder() {
        for name in ["bank.tar.gz", "bank.zip"] {
            let work = tempfile::tempdir().unwrap();
            let [folder, archive, out] = ["bank", name, "out"].map(|name| work.path().join(name));
            fs::create_dir_all(folder.join("site")).unwrap();
            fs::write(folder.join("site").join("index.html"), "page").unwrap();
            pack(&folder, &archive).unwrap();
            unpack(&archive, &out).unwrap();
            let file = out.join("bank").join("site").join("index.html");
            assert_eq!(fs::read_to_string(&file).unwrap(), "page");
            assert_eq!(files_in(&out).unwrap(), [file]);
        }
    }
}
