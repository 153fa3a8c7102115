//! A caller of `raftbank-input`.

use raftbank_input::{InputError, Kind, Link, LinkOptions, MAX_BYTES, decode};

#[test]
fn files_are_decoded_and_classified() {
    let text = decode(b"\xef\xbb\xbf# A claim.\r\ncluster\r\n").unwrap();
    assert_eq!((text.as_str(), Kind::of(&text)), ("# A claim.\ncluster\n", Kind::Scenario));
    assert_eq!(Kind::of(r#"{"version":4}"#), Kind::Run);
    assert_eq!(decode(b"a\n\xe4b"), Err(InputError::Encoding { line: 2 }));
    assert_eq!(decode(&vec![b'a'; MAX_BYTES + 1]), Err(InputError::TooLong));
}

#[test]
fn links_are_found() {
    let address = "https://example.org/#lesson=terms&step=3";
    assert_eq!(Link::find(address), Some(Link::Lesson("terms".to_owned())));
    let LinkOptions { step, solution, .. } = LinkOptions::find(address);
    assert_eq!((step.as_deref(), solution), (Some("3"), None));
}
