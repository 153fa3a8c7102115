//! Tests of signing, verification, and election and commit certificates.

use super::*;
use crate::base::{ClientId, Endpoint, Hash, Index, Map, Membership, ServerId, Term};

const GENESIS: Hash = Hash([7; 32]);

fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

fn signer(number: u8) -> Signer {
    Signer::new(1, Endpoint::Server(server(number)), GENESIS)
}

fn verifier() -> Verifier {
    Verifier::new(Keyring::new(1), GENESIS)
}

fn block(term: u64, height: u64) -> BlockId {
    BlockId { term: Term(term), height: Index(height), hash: Hash([height as u8; 32]) }
}

fn texts() -> Vec<Text> {
    let client = ClientId::new(1).expect("Alice");
    let to = ClientId::new(2).expect("Bob").account();
    let last = block(1, 4);
    vec![
        Text::Transfer { client, number: 3, lowest_unanswered: 2, to, amount: 5 },
        Text::Vote { term: Term(2), candidate: server(1), last },
        Text::Vote { term: Term(2), candidate: server(1), last: block(1, 5) },
        Text::Block(last),
        Text::Answer(last),
        Text::Answer(block(2, 4)),
    ]
}

#[test]
fn a_signature_is_bound_to_its_statement_signer_and_chain() {
    let verifier = verifier();
    let other_chain = Verifier::new(Keyring::new(1), Hash::ZERO);
    for text in texts() {
        let signature = signer(1).sign(&text);
        for other in texts() {
            let correct = verifier.verify(Endpoint::Server(server(1)), &other, &signature);
            assert_eq!(correct, text == other, "{text} for {other}");
        }
        assert!(!verifier.verify(Endpoint::Server(server(2)), &text, &signature));
        let client = Endpoint::Client(ClientId::new(1).expect("Alice"));
        assert!(!verifier.verify(client, &text, &signature));
        assert!(!other_chain.verify(Endpoint::Server(server(1)), &text, &signature));
    }
}

#[test]
fn an_edited_signature_fails_even_if_the_original_is_cached() {
    let text = texts()[0];
    let mut signature = signer(1).sign(&text);
    assert!(verifier().verify(Endpoint::Server(server(1)), &text, &signature));
    signature.0[40] ^= 1;
    assert!(!verifier().verify(Endpoint::Server(server(1)), &text, &signature));
}

#[test]
fn an_uncached_signature_verifies() {
    let text = texts()[1];
    let sign = move || signer(1).sign(&text);
    let signature = std::thread::spawn(sign).join().expect("it is signed");
    assert!(verifier().verify(Endpoint::Server(server(1)), &text, &signature));
}

fn election(voters: &[u8]) -> ElectionCertificate {
    let empty = ElectionCertificate {
        term: Term(2),
        candidate: server(1),
        last: block(1, 4),
        maker: Some((server(2), signer(2).sign(&Text::Block(block(1, 4))))),
        votes: Map::new(),
    };
    let vote = |number: &u8| (server(*number), signer(*number).sign(&empty.text()));
    ElectionCertificate { votes: voters.iter().map(vote).collect(), ..empty }
}

#[test]
fn an_election_takes_a_majority_of_the_members() {
    let members = Membership::of(ServerId::first(3));
    let joint = members.joint_with(&Membership::of([3, 4, 5].map(server)));
    let check = |voters: &[u8], members| election(voters).verify(&verifier(), members);
    assert_eq!(check(&[1, 2], &members), Ok(()));
    assert_eq!(check(&[1, 4, 5], &members), Err(CertificateError::NoMajority));
    assert_eq!(check(&[1, 2], &joint), Err(CertificateError::NoMajority));
    assert_eq!(check(&[1, 3, 4], &joint), Ok(()));

    let mut forged = election(&[1, 2]);
    forged.last.height = Index(5);
    assert_eq!(forged.verify(&verifier(), &members), Err(CertificateError::Signature(server(1))));
}

fn commit(answers: &[(u8, BlockId)]) -> CommitCertificate {
    let answer = |(number, block): &(u8, BlockId)| {
        let signature = signer(*number).sign(&Text::Answer(*block));
        (server(*number), Answer { height: block.height, hash: block.hash, signature })
    };
    CommitCertificate { term: Term(2), answers: answers.iter().map(answer).collect() }
}

#[test]
fn a_commit_covers_what_a_majority_has_on_the_chain() {
    let members = Membership::of(ServerId::first(3));
    let chain = (4..=9).rev().map(|height| block(2, height));
    let chain = chain.chain((0..=3).rev().map(|height| block(1, height)));
    let commits = |answers: &[(u8, BlockId)]| {
        let certificate = commit(answers);
        assert_eq!(certificate.verify(&verifier()), Ok(()));
        certificate.commits(chain.clone().map(|block| (block, &members)))
    };
    assert_eq!(commits(&[(1, block(2, 7)), (2, block(2, 5))]), Some(block(2, 5)));
    assert_eq!(commits(&[(1, block(2, 7)), (2, block(2, 5)), (3, block(2, 6))]), Some(block(2, 6)));
    assert_eq!(commits(&[(1, block(2, 7))]), None, "one of three");
    assert_eq!(commits(&[(1, block(2, 7)), (4, block(2, 7))]), None, "S4 is no member");
    assert_eq!(commits(&[(1, block(2, 7)), (2, block(2, 12))]), None, "block 12 is unknown");
    assert_eq!(commits(&[(1, block(2, 7)), (2, block(2, 3))]), None, "block 3 is of term 1");

    let mut forged = commit(&[(1, block(2, 7)), (2, block(2, 5))]);
    forged.term = Term(3);
    assert_eq!(forged.verify(&verifier()), Err(CertificateError::Signature(server(1))));
}

#[test]
fn certificates_and_keys_round_trip_through_json() {
    let text = serde_json::to_string(&election(&[1, 2])).expect("it can be written");
    assert_eq!(
        serde_json::from_str::<ElectionCertificate>(&text).expect("it is read"),
        election(&[1, 2])
    );
    let keys = Keyring::new(1);
    let text = serde_json::to_string(&keys).expect("it can be written");
    assert!(text.starts_with(r#"{"S1":""#), "{text}");
    assert_eq!(serde_json::from_str::<Keyring>(&text).expect("it is read"), keys);
    let error = "abc".parse::<Signature>().expect_err("too short");
    assert_eq!(error, "'abc' is no signature: it takes 86 letters of base64url");
}

#[cfg(not(target_arch = "wasm32"))]
#[test]
fn certificates_round_trip_through_postcard() {
    let certificate = commit(&[(1, block(2, 7)), (2, block(2, 5))]);
    let bytes = postcard::to_vec(&certificate).expect("it can be written");
    assert_eq!(postcard::from_bytes::<CommitCertificate>(&bytes).expect("it is read"), certificate);
}
