//! A caller of `raftbank-tester`.

use raftbank_tester::lockstep::{self, Nodes};
use raftbank_tester::{
    FaultKind, Input, Node, NodeFailure, Plan, Property, RunError, STARTERS, Settings,
};
use serde_json::{Value, json};
use std::collections::VecDeque;

/// Nodes that acknowledge every write and store nothing.
#[derive(Default)]
struct Forgetful(VecDeque<String>);

impl Nodes for Forgetful {
    fn write(&mut self, input: &Input) -> Result<(), RunError> {
        let message: Value = serde_json::from_str(&input.line).unwrap();
        let mut body = match message["body"]["type"].as_str().unwrap() {
            "init" => json!({ "type": "init_ok" }),
            "write" => json!({ "type": "write_ok" }),
            _ => json!({ "type": "error", "code": 20 }),
        };
        body["in_reply_to"] = message["body"]["msg_id"].clone();
        let node = input.node.to_string();
        let done = json!({ "src": node, "dest": "raftbank", "body": { "type": "done" } });
        self.0.push_back(json!({ "src": node, "dest": message["src"], "body": body }).to_string());
        self.0.push_back(done.to_string());
        Ok(())
    }

    fn read(&mut self, _: Node) -> Result<Result<String, NodeFailure>, RunError> {
        Ok(Ok(self.0.pop_front().unwrap()))
    }

    fn end_step(&mut self, _: Node) -> Result<(Vec<String>, Option<String>), RunError> {
        Ok((Vec::new(), None))
    }

    fn last_notes(&self, _: Node) -> Vec<String> {
        Vec::new()
    }
}

#[test]
fn a_plan_is_run_against_custom_nodes() {
    let plan = Plan::from_json(include_str!("../test/failure.json")).unwrap();
    let (report, _) = lockstep::run(&plan, &mut Forgetful::default()).unwrap();
    assert_eq!(report.failure.unwrap().property, Property::Linearizable);
}

#[test]
fn a_plan_is_generated_and_saved() {
    let mut settings = Settings::default();
    settings.lockstep = true;
    settings.node_count = Some(3);
    settings.faults = vec![FaultKind::Partition, FaultKind::Crash];
    let plan = Plan::from_json(&settings.plan(1).to_json()).unwrap();
    assert!(plan.is_lockstep() && plan.node_count() == 3 && plan.items().len() > 0);
    assert!(STARTERS.iter().any(|starter| starter.language == "python"));
}
