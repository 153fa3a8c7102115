//! A caller of `raftbank-why`.

use raftbank_bank::bank::{RequestId, Verdict};
use raftbank_bank::base::{ClientId, Span};
use raftbank_sim::action::{Action, parse_action};
use raftbank_sim::sim::{Config, Disks, Simulation};
use raftbank_why::{
    Answer, BlockFate, Claim, Milestone, MinedBlock, Question, RequestProgress, answer, follow,
    progress, stuck_request,
};

fn run_two_seconds(simulation: &mut Simulation) {
    simulation.run_until(simulation.world().now() + Span::secs(2));
}

fn bank_with_a_leader() -> Simulation {
    let mut simulation = Simulation::new(Config::default(), 42, Disks::default()).unwrap();
    run_two_seconds(&mut simulation);
    simulation
}

#[test]
fn a_crashed_server_is_explained_and_its_remedy_restarts_it() {
    let mut simulation = bank_with_a_leader();
    let server = simulation.world().leader().unwrap();
    simulation.act(Action::Crash { server }).unwrap();

    let question: Question = server.to_string().parse().unwrap();
    assert_eq!(question, Question::Server(server));
    let Answer { claim, headline, remedies, .. } =
        answer(simulation.world(), simulation.trace(), &question);
    assert_eq!(claim, Claim::Down { server }, "{headline}");

    for action in &remedies[0].actions {
        simulation.act(action.clone()).unwrap();
    }
    assert!(simulation.world().server(server).is_some());
}

#[test]
fn a_payment_is_followed_from_its_client_to_its_reply() {
    let mut simulation = bank_with_a_leader();
    let leader = simulation.world().leader().unwrap();
    simulation.act(parse_action("Alice: transfer Bob 10").unwrap()).unwrap();
    run_two_seconds(&mut simulation);
    let (world, trace) = (simulation.world(), simulation.trace());
    let id = RequestId { client: ClientId::new(1).unwrap(), seq: 1 };

    let RequestProgress { reply, milestones, mining, .. } = progress(world, trace, id).unwrap();
    assert!(matches!(milestones.first(), Some((_, Milestone::Sent(_)))), "{milestones:?}");
    assert_eq!(mining, None);
    let mined = milestones.iter().find_map(|(_, milestone)| match milestone {
        Milestone::Mined(mined) => Some(mined),
        _ => None,
    });
    let MinedBlock { miner, block, fate, .. } = mined.unwrap();
    assert_eq!((*miner, fate), (leader, &BlockFate::Committed));
    assert_eq!(reply, Some(Verdict::Committed { height: block.height() }));

    let path = follow(world, trace, id).unwrap();
    assert_eq!(path.block, Some((leader, block.height(), block.hash())));
    assert_eq!(stuck_request(world, trace), None);
    assert_eq!(progress(world, trace, RequestId { seq: 2, ..id }), None);
}
