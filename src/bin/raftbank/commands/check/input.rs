//! Finds and reads the files that `check` is given.

use crate::support::source::{self, SourceError};
use raftbank::logs::{FileSet, Log, MAX_BYTES, Options, Pattern, PatternError, Unusable};
use serde_json::json;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

const PIECE_BYTES: usize = 1 << 20;

/// A limit that a cluster's logs stay under, but that stops a scan of a whole home folder.
const MAX_FILES: usize = 10_000;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{}: {}", .0.display(), .1)]
    Io(PathBuf, io::Error),
    #[error("{}: the folder has no files", .0.display())]
    EmptyFolder(PathBuf),
    #[error("{}: the folder has more than {MAX_FILES} files. Name the logs", .0.display())]
    TooManyFiles(PathBuf),
    #[error("{}: {}", .0.display(), .1)]
    Read(PathBuf, SourceError),
    #[error("{}: {}", .0.display(), .1)]
    Pattern(PathBuf, PatternError),
    #[error("{0}: {1}")]
    Unusable(String, Unusable),
}

impl Error {
    pub fn unusable(paths: &[PathBuf], why: Unusable) -> Self {
        let name = match paths {
            [path] => path.display().to_string(),
            paths => format!("{} files", paths.len()),
        };
        Self::Unusable(name, why)
    }
}

/// The files to read, with folders expanded in name order.
pub struct Inputs(Vec<PathBuf>);

impl Inputs {
    pub fn find(paths: &[PathBuf]) -> Result<Self, Error> {
        let mut files = Vec::new();
        for path in paths {
            if path.as_os_str() == "-" || !path.is_dir() {
                files.push(path.clone());
            } else {
                files.extend(files_in(path)?);
            }
        }
        Ok(Self(files))
    }

    /// The files' names without the folders that they all share.
    fn names(&self) -> Vec<String> {
        let is_shared = |folder: &&Path| self.0.iter().all(|file| file.starts_with(folder));
        let shared = self.0.first().and_then(|first| first.ancestors().skip(1).find(is_shared));
        let name = |file: &PathBuf| match file.as_os_str() == "-" {
            true => "stdin".to_owned(),
            false => shared
                .and_then(|it| file.strip_prefix(it).ok())
                .unwrap_or(file)
                .display()
                .to_string(),
        };
        self.0.iter().map(name).collect()
    }

    pub fn read(&self, options: &Options) -> Result<Log, Error> {
        let mut set = FileSet::new(options);
        let mut piece = vec![0; PIECE_BYTES];
        for (path, name) in self.0.iter().zip(self.names()) {
            let failed = |error| Error::Io(path.clone(), error);
            let mut input = open(path).map_err(failed)?;
            set.begin_file(&name);
            loop {
                match input.read(&mut piece) {
                    Ok(length) if length > 0 && set.push(&piece[..length]) => {}
                    Ok(_) => break,
                    Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                    Err(error) => return Err(failed(error)),
                }
            }
        }
        set.finish().map_err(|why| Error::unusable(&self.0, why))
    }

    /// Returns the files to serve to the page: the logs under numbers, and an index with their
    /// names and the options.
    pub fn for_page(&self, options: &Options) -> Result<Vec<(String, Vec<u8>)>, Error> {
        let patterns: Vec<_> = options.patterns.iter().map(Pattern::to_string).collect();
        let index = json!({ "files": self.names(), "words": options.words, "patterns": patterns });
        let mut files = vec![("index.json".to_owned(), index.to_string().into_bytes())];
        // One extra byte tells the page that the log was truncated.
        let mut room = MAX_BYTES + 1;
        for (number, path) in self.0.iter().enumerate() {
            let mut content = Vec::new();
            let read = open(path).and_then(|it| it.take(room as u64).read_to_end(&mut content));
            room -= read.map_err(|error| Error::Io(path.clone(), error))?;
            files.push((number.to_string(), content));
        }
        Ok(files)
    }
}

/// A file, or the standard input for `-`.
fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if path.as_os_str() == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) })
}

/// The regular files in a folder and below it, except hidden ones.
fn files_in(folder: &Path) -> Result<Vec<PathBuf>, Error> {
    let walk = WalkDir::new(folder).sort_by_file_name().into_iter();
    let visible = walk
        .filter_entry(|it| it.depth() == 0 || !it.file_name().as_encoded_bytes().starts_with(b"."));
    let mut files = Vec::new();
    for entry in visible {
        let path = entry.map_err(|error| Error::Io(folder.to_owned(), error.into()))?.into_path();
        // Follow symbolic links, which Kubernetes uses for its logs.
        if path.is_file() {
            files.push(path);
        }
        if files.len() > MAX_FILES {
            return Err(Error::TooManyFiles(folder.to_owned()));
        }
    }
    if files.is_empty() { Err(Error::EmptyFolder(folder.to_owned())) } else { Ok(files) }
}

pub fn patterns(path: &Path) -> Result<Vec<Pattern>, Error> {
    let text = source::read_file(path).map_err(|error| Error::Read(path.to_owned(), error))?;
    Pattern::parse_all(&text).map_err(|error| Error::Pattern(path.to_owned(), error))
}
