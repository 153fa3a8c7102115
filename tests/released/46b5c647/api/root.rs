//! A caller of `raftbank`. cargo-semver-checks does not follow its re-exports of other crates.
//!
//! `610e3e1/paths.rs` imports the older paths.

use raftbank::scenario::{HandIn, HandInError, Mark, Scenario, library, prepare_lesson};
use raftbank::{
    action, audit, bank, base, chain, channel, check, client, disk, raft, scenario, server, sign,
    sim, trace, why,
};
use std::any::TypeId;

macro_rules! assert_same {
    ($($here:ty = $there:ty),* $(,)?) => {
        $(assert_eq!(TypeId::of::<$here>(), TypeId::of::<$there>(), stringify!($here));)*
    };
}

#[test]
fn every_module_of_a_new_crate_is_re_exported() {
    assert_same! {
        action::Action = raftbank_sim::action::Action,
        audit::Excerpt = raftbank_bank::audit::Excerpt,
        bank::Ledger = raftbank_bank::bank::Ledger,
        base::AccountId = raftbank_bank::base::AccountId,
        chain::Block = raftbank_bank::chain::Block,
        channel::Channel = raftbank_bank::channel::Channel,
        check::Checkers = raftbank_sim::check::Checkers,
        client::Client = raftbank_bank::client::Client,
        disk::MemoryDisk = raftbank_bank::disk::MemoryDisk,
        server::Server = raftbank_bank::server::Server,
        sign::Keyring = raftbank_bank::sign::Keyring,
        sim::Simulation = raftbank_sim::sim::Simulation,
        trace::Trace = raftbank_sim::trace::Trace,
        why::Answer = raftbank_why::Answer,
    }
}

#[test]
fn every_new_name_leads_to_the_item_of_its_crate() {
    assert_same! {
        base::SpanError = raftbank_raft::base::SpanError,
        raft::base::SpanError = raftbank_raft::base::SpanError,
        raftbank_bank::base::SpanError = raftbank_raft::base::SpanError,
        raftbank_engine::base::SpanError = raftbank_raft::base::SpanError,
        raftbank_engine::why::RequestProgress = raftbank_why::RequestProgress,
        why::BlockFate = raftbank_why::BlockFate,
        why::Milestone = raftbank_why::Milestone,
        why::MinedBlock = raftbank_why::MinedBlock,
        why::RequestProgress = raftbank_why::RequestProgress,
    }
    assert_eq!(type_of(why::progress), type_of(raftbank_why::progress));
    assert_eq!(scenario::ATTACK_SPAN_MAX, raftbank_engine::scenario::ATTACK_SPAN_MAX);
}

/// Returns the type of a value. Every function has a type of its own.
fn type_of<T: 'static>(_value: T) -> TypeId {
    TypeId::of::<T>()
}

#[test]
fn work_is_handed_in_and_marked() -> Result<(), HandInError> {
    let scenario = Scenario::parse(library::find("terms").unwrap().text()).unwrap();
    let lesson = prepare_lesson(&scenario).unwrap();
    let answers = lesson.questions().map(|question| Some(question.right)).collect();
    let work = HandIn::from_json(&HandIn::new("Alice", &lesson, answers).to_json())?;
    assert_eq!(work.name(), "Alice");
    assert_eq!(work.marks(&lesson)?.first(), Some(&Mark::Right));
    Ok(())
}
