//! Tests of lines whose quotation marks were curled.

use super::{FileSet, Options, report};

#[test]
fn an_error_is_read_whole_in_any_quotes() {
    for (field, error) in [
        ("“tls: bad record”", "tls: bad record"),
        ("”tls: bad record” backoff=1s", "tls: bad record"),
        ("„tls: bad record“", "tls: bad record"),
        ("«tls: bad record»", "tls: bad record"),
        ("\"tls: bad record”", "tls: bad record"),
        ("‘it can’t connect’", "it can't connect"),
        ("“Get “https://b”: EOF” backoff=“1 s”", "Get \"https://b\": EOF"),
        ("\"no host “b” is known\"", "no host “b” is known"),
    ] {
        let start = "[ERROR] raft: failed to appendEntries to: peer=“{Voter b b:1}”";
        let log = report(&format!("{start} error={field}")).log;
        assert_eq!(log.error_text(0).as_deref(), Some(error));
        assert!(log.ids().contains(&"b:1".to_owned()), "{:?}", log.ids());
    }
}

#[test]
fn json_is_read_with_curled_quotes_around_or_inside_its_strings() {
    for line in [
        "{“level”:“info”,“msg”:“a11ce001 became leader at term 4”}",
        r#"{"note":"a \" and a ”","msg":"a11ce001 became leader at term 4"}"#,
    ] {
        assert_eq!(report(line).log.message(0), "a11ce001 became leader at term 4");
    }
}

#[test]
fn a_pattern_may_have_the_curled_quotes_of_its_lines() {
    let patterns = vec!["LEAD=“{server}” rules {term}".parse().unwrap()];
    let mut set = FileSet::new(&Options { patterns, ..Options::default() });
    set.push("“a” rules 4".as_bytes());
    assert_eq!(set.finish().unwrap().reading(0), "a becomes leader in term 4");
}
