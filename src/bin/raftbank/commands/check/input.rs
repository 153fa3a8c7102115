//! Finds and reads the files that `check` is given.

use crate::support::files::{self, FindError};
use crate::support::source::{self, SourceError};
use raftbank::logs::{FileSet, Log, Options, Pattern, PatternError, Unusable};
use serde_json::json;
use std::io::{self, Read};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

const PIECE_BYTES: usize = 1 << 20;

/// The most bytes that are served to the page. It gets whole files, and keeps their ends itself.
const SERVED_BYTES_MAX: u64 = 2 << 30;

#[derive(Debug, thiserror::Error)]
pub(super) enum Error {
    #[error("{}: {}", source::name(.0), .1)]
    Find(PathBuf, FindError),
    #[error("{}: {}", source::name(.0), .1)]
    Read(PathBuf, SourceError),
    #[error("{}: {}", source::name(.0), .1)]
    Pattern(PathBuf, PatternError),
    #[error("{0}: {1}")]
    Unusable(String, Unusable),
    #[error("--open takes up to {} GB of logs. Drop the files on the page instead", SERVED_BYTES_MAX >> 30)]
    TooLargeToServe,
}

impl Error {
    pub(super) fn unusable(paths: &[PathBuf], why: Unusable) -> Self {
        let name = match paths {
            [path] => source::name(path),
            paths => format!("{} files", paths.len()),
        };
        Self::Unusable(name, why)
    }
}

/// The files to read, with folders and file patterns expanded in name order.
pub(super) struct Inputs(Vec<PathBuf>);

impl Inputs {
    pub(super) fn find(paths: &[PathBuf]) -> Result<Self, Error> {
        let mut inputs = Vec::new();
        for path in paths {
            let found = files::find(path, None);
            inputs.extend(found.map_err(|error| Error::Find(path.clone(), error))?);
        }
        Ok(Self(inputs))
    }

    /// The files' names without the folders that they all share. Folders are separated by `/`, so
    /// that a report is the same on every system.
    fn names(&self) -> Vec<String> {
        let is_shared = |folder: &&Path| self.0.iter().all(|file| file.starts_with(folder));
        let shared = self.0.first().and_then(|first| first.ancestors().skip(1).find(is_shared));
        let name = |file: &PathBuf| {
            if source::is_stdin(file) {
                return source::name(file);
            }
            let relative = shared.and_then(|folder| file.strip_prefix(folder).ok()).unwrap_or(file);
            relative.to_string_lossy().replace(MAIN_SEPARATOR, "/")
        };
        self.0.iter().map(name).collect()
    }

    /// Parses all files as one log. Each is read in pieces, so that a huge one is never held whole.
    pub(super) fn read(&self, options: &Options) -> Result<Log, Error> {
        let mut set = FileSet::new(options);
        let mut piece = vec![0; PIECE_BYTES];
        for (path, name) in self.0.iter().zip(self.names()) {
            let failed = |error| Error::Read(path.clone(), error);
            let mut input = source::open(path).map_err(failed)?;
            set.begin_file(&name);
            loop {
                // `push` returns false once the rest of the file is not needed.
                match input.read(&mut piece) {
                    Ok(length) if length > 0 && set.push(&piece[..length]) => {}
                    Ok(_) => break,
                    Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                    Err(error) => return Err(failed(error.into())),
                }
            }
        }
        set.finish().map_err(|why| Error::unusable(&self.0, why))
    }

    /// Returns the files to serve to the page: the logs under numbers, and an index with their
    /// names and the options.
    pub(super) fn for_page(&self, options: &Options) -> Result<Vec<(String, Vec<u8>)>, Error> {
        let patterns: Vec<_> = options.patterns.iter().map(Pattern::to_string).collect();
        let index = json!({ "files": self.names(), "words": options.words, "patterns": patterns });
        let mut files = vec![("index.json".to_owned(), index.to_string().into_bytes())];
        let mut room = SERVED_BYTES_MAX;
        for (number, path) in self.0.iter().enumerate() {
            let mut content = Vec::new();
            let read = source::open(path)
                .and_then(|file| Ok(file.take(room + 1).read_to_end(&mut content)?));
            let length = read.map_err(|error| Error::Read(path.clone(), error))?;
            room = room.checked_sub(length as u64).ok_or(Error::TooLargeToServe)?;
            files.push((number.to_string(), content));
        }
        Ok(files)
    }
}

/// Reads the file of `--patterns`.
pub(super) fn patterns(path: &Path) -> Result<Vec<Pattern>, Error> {
    let text = source::read_file(path).map_err(|error| Error::Read(path.to_owned(), error))?;
    Pattern::parse_all(&text).map_err(|error| Error::Pattern(path.to_owned(), error))
}
