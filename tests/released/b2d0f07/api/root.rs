//! A caller of `raftbank`, whose modules re-export the other crates.

use raftbank::{
    action, audit, bank, base, chain, channel, check, client, disk, foreign, input, raft, scenario,
    server, sign, sim, trace, view, why,
};
use std::any::TypeId;

#[test]
fn every_module_leads_to_the_types_of_its_crate() {
    macro_rules! assert_same {
        ($($here:ty = $there:ty),* $(,)?) => {
            $(assert_eq!(TypeId::of::<$here>(), TypeId::of::<$there>());)*
        };
    }
    assert_same! {
        action::Action = raftbank_engine::action::Action,
        audit::Excerpt = raftbank_engine::audit::Excerpt,
        bank::Ledger = raftbank_engine::bank::Ledger,
        base::ServerId = raftbank_raft::base::ServerId,
        chain::Block = raftbank_engine::chain::Block,
        channel::Channel = raftbank_engine::channel::Channel,
        check::Judges = raftbank_engine::check::Judges,
        client::Client = raftbank_engine::client::Client,
        disk::MemoryDisk = raftbank_engine::disk::MemoryDisk,
        foreign::Report = raftbank_logs::Report,
        input::Kind = raftbank_input::Kind,
        raft::Config = raftbank_raft::Config,
        scenario::Scenario = raftbank_engine::scenario::Scenario,
        server::Server = raftbank_engine::server::Server,
        sign::Signature = raftbank_engine::sign::Signature,
        sim::World = raftbank_engine::sim::World,
        trace::Event = raftbank_engine::trace::Event,
        view::ClusterView = raftbank_view::ClusterView,
        why::Question = raftbank_engine::why::Question,
    }
}

#[test]
fn a_lesson_of_the_course_is_prepared() {
    let text = scenario::library::find("terms").unwrap().text();
    let playback = scenario::prepare(&scenario::Scenario::parse(text).unwrap()).unwrap();
    assert!(playback.run.steps > 0 && playback.challenge.is_none());
}
