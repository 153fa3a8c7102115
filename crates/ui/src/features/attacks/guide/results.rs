//! The guide's words for each step's result: what happened, and why the bank survived or did not.
//!
//! A result follows from the step's [`Finding`], so it claims no more than *Your attacks* does. It stays
//! on screen while the bank runs on, so it says only what stays true.

use super::moment::Stake;
use super::script::{majority, rejoining};
use super::{Explanation, Scene};
use crate::features::attacks::attack::turn_of;
use crate::features::attacks::{Finding, Kind, Row};
use crate::model::pointer::Target;
use crate::model::queries::lies;
use crate::model::standing::BankChain;
use crate::text::prose::{block, count_in_words, names};
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::ServerId;
use raftbank_bank::client::Status;
use raftbank_bank::sign::Text;
use raftbank_sim::sim::Simulation;
use raftbank_text::capitalize;

/// Explains a step's result. An outcome that the script has no words for keeps those of its row.
pub(super) fn explain(
    kind: Kind,
    actions_before: usize,
    scene: &Scene,
    row: Option<&Row>,
) -> Option<Explanation> {
    let world = scene.simulation.world();
    let stake = Stake::of(world, actions_before);

    // A heal that ends no fork has no row, so the newest is that of an earlier heal.
    let row =
        row.filter(|row| kind != Kind::Heal || row.id == Some(turn_of(world, actions_before)));
    match (kind, row) {
        (Kind::Payment, _) => payment(&stake?, scene.simulation),
        (Kind::Heal, None) => Some(rejoining()),
        (_, None) => None,
        (_, Some(row)) => attack(kind, &row.result, stake.as_ref(), scene)
            .or_else(|| Some(Explanation::plain(&row.description, &row.result.to_string()))),
    }
}

fn payment(stake: &Stake, simulation: &Simulation) -> Option<Explanation> {
    let Status::Done { verdict: Verdict::Committed { height }, .. } = stake.status else {
        return None;
    };
    let term = BankChain::of(simulation).block(height)?.term();
    Some(Explanation::pointing(
        Target::Block(height, term),
        &format!("{} is paid, because [{}] is committed.", stake.payment.to, block(height)),
        &format!(
            "The leader committed it when a majority, {}, had it on disk. Only then did {} get a reply.",
            majority(simulation.world()),
            stake.payer()
        ),
    ))
}

fn attack(
    kind: Kind,
    finding: &Finding,
    stake: Option<&Stake>,
    scene: &Scene,
) -> Option<Explanation> {
    let (say, world) = (Explanation::pointing, scene.simulation.world());
    Some(match (kind, finding) {
        (_, Finding::SoFar(finding)) => return attack(kind, finding, stake, scene),
        (Kind::Crash, Finding::Elected { leader, paid_once: Some(payee), .. }) => say(
            Target::Server(*leader),
            &format!("The bank survived the crash. [{leader}] took over."),
            &format!(
                "A majority was left, and it elects only a server with every committed block. {} asked again, and {payee} was paid once.",
                stake?.payer()
            ),
        ),
        (Kind::Partition, Finding::Forked { miner }) => {
            let (stake, stranded) = (stake?, stake?.block_on(world.server(*miner)?)?);
            let Status::Done { verdict: Verdict::Committed { .. }, .. } = stake.status else {
                return None;
            };
            say(
                Target::Block(stranded.height(), stranded.term()),
                &format!(
                    "The chain has forked. The minority’s [{}] does not count.",
                    block(stranded.height())
                ),
                &format!(
                    "A block needs {}, so only one side can commit. {} asked again, and that side paid {} once.",
                    majority(world),
                    stake.payer(),
                    stake.payment.to
                ),
            )
        }
        (Kind::Heal, Finding::Replaced { servers, index }) => say(
            Target::Block(*index, BankChain::of(scene.simulation).block(*index)?.term()),
            &format!(
                "The fork is gone. {} took the majority’s [{}].",
                capitalize(&names(servers)),
                block(*index)
            ),
            "The discarded block was never committed, so it had moved no money. Every committed payment is still there.",
        ),
        (Kind::PowerCut, Finding::Recovered { payments }) => say(
            Target::Disks,
            &format!(
                "The bank has recovered {} from its [disks].",
                count_in_words(*payments, "payment")
            ),
            "Each was on a majority of the disks. So any majority of voters has a server with the payment, and that one refuses a leader without it.",
        ),
        (Kind::Forgery, Finding::Refused(server)) => say(
            Target::Server(*server),
            &format!("This forgery is caught. [{server}] refuses to start."),
            &format!(
                "A server checks its blocks and their hashes when it starts. The others are still a majority, and go on with the real {}.",
                block(scene.tampering?.height())
            ),
        ),
        (Kind::Lie, Finding::ProvedLie(liar)) => lie(*liar, scene.simulation)?,
        (Kind::RuleOff, Finding::Lost(harm)) if harm.losses?.first.is_repeated() => {
            let id = stake?.payment.id;
            say(
                Target::Charges(id),
                &format!("{} was [charged twice] for one payment.", id.client),
                "The reply was lost, so the request came again. Raft copies whatever it is given. The bank itself must recognize a repeat, and that rule was off.",
            )
        }
        (Kind::RuleOn, Finding::RetryRecognized) => say(
            Target::Charges(stake?.payment.id),
            &format!("{} asked twice, and was [charged once].", stake?.payer()),
            "The bank had already paid that serial number. So it only repeated its reply, and moved no more money.",
        ),
        _ => return None,
    })
}

/// Quotes the two signed statements that contradict each other.
fn lie(liar: ServerId, simulation: &Simulation) -> Option<Explanation> {
    let proof = lies::proved(simulation).find(|lie| lie.liar == liar)?;
    let [Text::Answer(claimed), Text::Vote { .. }] = &proof.texts else { return None };
    Some(Explanation::pointing(
        Target::Server(liar),
        &format!("[{liar}] lied, and its signatures contradict each other."),
        &format!(
            "It signed for {}, then for an older chain without it. Raft cannot prevent lies. The payment is safe only because an honest majority stored it.",
            block(claimed.height)
        ),
    ))
}
