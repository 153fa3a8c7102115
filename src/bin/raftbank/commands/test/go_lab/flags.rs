//! The user's flags for `go test`.
//!
//! `raftbank test --go-test` passes them on, but refuses those that would defeat the recording.

use super::LabError;
use std::ffi::OsString;

/// Flags that would switch the recording off, or change the output that is parsed.
const REFUSED: [&str; 9] =
    ["c", "C", "coverpkg", "exec", "json", "list", "n", "overlay", "parallel"];

/// Go's default timeout. Go applies it to all repetitions together.
const MINUTES_PER_REPETITION: u64 = 10;

pub(super) struct Flags(Vec<String>);

impl Flags {
    /// Checks the words after `--`. They may begin with `go test`.
    pub(super) fn new(words: Vec<OsString>) -> Result<Self, LabError> {
        let words: Vec<_> = words.iter().map(|word| word.to_string_lossy().into_owned()).collect();
        let words = match &words[..] {
            [go, test, rest @ ..] if go == "go" && test == "test" => rest,
            all => all,
        };

        // A word without a dash must be the value of the flag before it, or the package `.`. What
        // follows `-args` is for the test program.
        let mut may_be_value = false;
        for word in words.iter().take_while(|word| *word != "-args") {
            let flag = split(word);
            let is_refused = match flag {
                Some(("v", value)) => value.is_some_and(|value| value != "true"),
                Some((name, _)) => REFUSED.contains(&name),
                None if may_be_value || word == "." => false,
                None => return Err(LabError::NotAFlag(word.clone())),
            };
            if is_refused {
                return Err(LabError::Flag(word.clone()));
            }
            may_be_value = flag.is_some_and(|(_, value)| value.is_none());
        }
        Ok(Self(words.to_vec()))
    }

    /// Returns our defaults and then the user's flags, which override them.
    pub(super) fn with_defaults(&self) -> Vec<String> {
        let count = self.value("count").and_then(|count| count.parse::<u16>().ok());
        let repetitions = count.unwrap_or(1);
        let timeout = format!("-timeout={}m", MINUTES_PER_REPETITION * u64::from(repetitions));
        // Older versions of vet do not see an overlay's files.
        let defaults = ["-v", "-vet=off", "-count=1", "-parallel=1", &timeout];
        defaults.map(str::to_owned).into_iter().chain(self.0.iter().cloned()).collect()
    }

    /// Returns the last `-race` flag, which the build of the servers' program needs too.
    pub(super) fn race(&self) -> Option<&String> {
        self.0.iter().rfind(|word| matches!(split(word), Some(("race", _))))
    }

    /// Returns the last value of a flag, written as `-name=value` or as `-name value`.
    fn value(&self, name: &str) -> Option<&str> {
        let has_name = |word: &String| split(word).is_some_and(|(flag, _)| flag == name);
        let position = self.0.iter().rposition(has_name)?;
        split(&self.0[position])?.1.or(self.0.get(position + 1).map(String::as_str))
    }
}

/// Splits `-name=value` or `--test.name`.
fn split(word: &str) -> Option<(&str, Option<&str>)> {
    let flag = word.strip_prefix('-')?.trim_start_matches('-').trim_start_matches("test.");
    Some(flag.split_once('=').map_or((flag, None), |(name, value)| (name, Some(value))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn flags(line: &str) -> Result<String, LabError> {
        Ok(Flags::new(line.split(' ').map(OsString::from).collect())?.with_defaults().join(" "))
    }

    #[test]
    fn the_timeout_grows_with_the_count() {
        assert!(flags("-run 3B -count 20").unwrap().ends_with("-timeout=200m -run 3B -count 20"));
        assert!(flags("go test --count=3 .").unwrap().ends_with("-timeout=30m --count=3 ."));
    }

    #[test]
    fn flags_that_defeat_the_recording_are_refused() {
        for line in
            ["-json", "-run 3B --overlay=x", "-test.v=false", "-coverpkg=x", "3B", "-run=3B ./..."]
        {
            assert_matches!(flags(line), Err(LabError::Flag(word) | LabError::NotAFlag(word)) if line.ends_with(&word), "{line}");
        }
    }
}
