//! Scripted visits that lead the page into unusual states.

use super::super::browser::act;
use super::super::tab::{Tab, signed};
use crate::features::banks::Durability;
use crate::features::hand_in::workbook::Record;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::{Command, Travel};
use crate::model::hand_in::HandInCommand;
use crate::model::shortcuts::Stride;
use crate::model::strip::StripCommand;
use crate::model::tamper::TamperCommand;
use raftbank_bank::base::{Index, ServerId, Span, Time};
use raftbank_scenario::{Homework, library};
use raftbank_sim::sim::{Action, Config};

/// The virtual time between two looks at the page, in milliseconds.
const TICK_MS: u64 = 20;

const CHALLENGE: &str = "title \"Lead\"\ncluster leader=S1\ngoal \"Make S2 lead.\" reach S2 leads within 60s\n\
                         solution\ntransfer leadership S2\nrun 1s\n";

/// A visit to a new bank that has its first leader.
pub(super) struct Visit {
    servers: u8,
    /// Actions, and the moves that [`make`] knows, separated by `; `. `$L` is the first leader, and
    /// `$1` to `$4` are its followers.
    moves: &'static str,
}

pub(super) const fn visit(servers: u8, moves: &'static str) -> Visit {
    Visit { servers, moves }
}

#[rustfmt::skip]
pub(super) const VISITS: &[Visit] = &[
    visit(5, "follow Next; press Keep playing"),
    visit(1, "follow Next"),
    visit(3, "follow 4 steps; partition $1 | $L $2; wait 1000; follow 1 step"),
    visit(5, "crash $L; Alice: transfer Bob 10 via $L; wait 100; nudge $1; wait 380"),
    visit(5, "press Partition; Alice: transfer Bob 10 via $L; wait 2500; partition $L | $1 | $2 $3 | $4"),
    visit(3, "partition $L | $1 $2; wait 1500; partition $L | $1 | $2; wait 500; partition $L $1 | $2; wait 1500"),
    visit(5, "partition $1 $2 | $L $3 $4; wait 500; partition $1 $2 $3 | $L $4; wait 1500"),
    visit(5, "press Partition; wait 2000; pay; press Heal; wait 500"),
    visit(3, "crash $1; wait 100; crash $2; wait 100; crash $L; wait 100; restart $1; restart $2; restart $L; wait 1500"),
    visit(5, "cut $L -> $1; cut $1 -> $L; wait 1000"),
    visit(5, "cut $L -> $1; wait 1000; pay"),
    visit(3, "cut $L -> $1; cut $L -> $2; cut $1 -> $2; wait 1500; Bob: balance; wait 200"),
    visit(5, "cut $1 -> $L; cut $2 -> $L; cut $3 -> $L; Alice: transfer Bob 10 via $L; wait 160"),
    visit(3, "cut $1 -> $L; cut $2 -> $L; wait 2000"),
    visit(5, "cut $1 -> $L; cut $2 -> $L; cut $L -> $3; wait 40"),
    visit(5, "cut $1 -> $L; pay"),
    visit(5, "members $2-$3-$4-$L; wait 1500; members $3-$4-$L learners $2; wait 1500; pay"),
    visit(3, "members $L; wait 1500; pay"),
    visit(3, "network delay=10ms-30ms corruption=50%; wait 500"),
    visit(3, "network delay=10ms-30ms loss=10% corruption=10%; pay; wait 500"),
    visit(3, "pay; crash $1; crash $2; crash $L; edit $1 block/2 removed; edit $2 block/2 removed; edit $L block/2 removed"),
    visit(1, "pay; pay; crash $L; edit $L block/3 removed; edit $L block/2 removed"),
    visit(5, "lie $1 forget-blocks; crash $3; crash $4; Alice: transfer Bob 10 via $L; wait 500; crash $L; crash $2"),
    visit(5, "network delay=10ms-30ms loss=85%; pay; wait 4000"),
    visit(5, "pause $L; Alice: transfer Bob 10 via $L; wait 2000; resume $L"),
    visit(5, "stop $1; fill disk $2; pay; pause $3; pay; wait 1000"),
    visit(3, "Bob: transfer Alice 500; Bob: balance; wait 1000"),
    visit(3, "pay; Alice: balance; wait 300; Carol: transfer Alice 10; wait 500"),
    visit(3, "Alice: transfer Bob 95; Carol: transfer Bob 95; wait 500; pay; wait 200; reload; wait 1500"),
    visit(3, "cut $L -> Alice; Alice: transfer Bob 10 via $L; wait 400"),
    visit(5, "members $1-$2-$3; wait 1500; pay; crash $L; crash $1; wait 1500"),
    visit(5, "pay; crash $1; crash $2; crash $3; pay; reload; wait 2000"),
    visit(3, "pay; crash $L; wait 1500; look back"),
    visit(3, "load 20/s; wait 500"),
    visit(5, "crash $L; Bob: balance via $1; crash $2; wait 1500"),
    visit(5, "crash $L; Alice: transfer Bob 10 via $1; wait 1500"),
    visit(5, "crash $1; Bob: balance via $1; Bob: balance via $L; wait 300"),
    visit(5, "press Partition; wait 2000; pay; heal; Bob: balance; wait 500"),
    visit(5, "chaos hostile; pay; wait 3000"),
    visit(1, "pay; crash $L; pay"),
    visit(1, "pay; forge $L 2; wait 100"),
    visit(3, "pay; forge $1 2; wait 100"),
    visit(3, "pay; forge $1 2; forge $L 2; wait 1000"),
    visit(3, "pay; forge $1 2; forge $2 2; forge $L 2; reload; wait 500"),
    visit(3, "pay; pay; forge $1 2; forge $2 3; forge $L 3; reload; wait 500"),
    visit(3, "lie $1 forget-blocks; pay; reload; wait 1500"),
    visit(5, "lie $L two-chains; pay; wait 500"),
    visit(3, "lie $L ignore-payments; pay; wait 500"),
    visit(5, "lie $1 forget-blocks; pay; transfer leadership $1; wait 2000; press Check the; press Next; press Next; press Next; press Done"),
    visit(5, "lie $1 forget-blocks; crash $3; crash $4; Alice: transfer Bob 10 via $L; wait 500"),
    visit(5, "lie $1 forget-blocks; crash $3; crash $4; Alice: transfer Bob 10 via $L; wait 500; crash $L; crash $2; lie $1 off; restart $3; restart $4; wait 2000; restart $L; restart $2; wait 1000; press Show the"),
    visit(3, "lie $1 forget-blocks; crash $2; Alice: transfer Bob 10 via $L; wait 500; lie $1 off; crash $L; restart $2; wait 2000; restart $L; wait 500; reload; wait 1500"),
    visit(3, "lie $1 forget-blocks; crash $2; Alice: transfer Bob 10 via $L; wait 500; lie $1 off; crash $L; restart $2; wait 2000; reload; wait 1500; share"),
    visit(3, "pay; crash $1; crash $2; crash $L; edit $1 block/2 removed; edit $2 block/2 removed; edit $L block/2 removed; reload; wait 500; share"),
    visit(3, "lie $1 forget-blocks; lie $2 forget-blocks; pay; crash $L; lie $1 off; lie $2 off; wait 2000"),
    visit(3, "pay; pay and lose the storage’s newest writes; wait 1500"),
    visit(5, "pay; forge $1 2; forge $2 2; forge $3 2; forge $L 2; wait 1000"),
    visit(5, "pay; crash $1; crash $L; wait 100"),
    visit(3, "cut $1 -> $L; wait 2000; look back"),
    visit(3, "lie $1 forget-blocks; crash $2; Alice: transfer Bob 10 via $L; wait 500; lie $1 off; crash $L; restart $2; wait 2000; restart $L; wait 500; crash $1; wait 40"),
    visit(1, "crash $L; disk $L 2s; restart $L; wait 1500; disk $L 1ms; wait 4000"),
    visit(3, "pay; step; step one event; press Pay Bob; step; step; Bob: balance; partition $L | $1 $2; partition $1 | $L $2; unite; step"),
    visit(9, "crash $1; pause $2; isolate $3"),
    visit(5, "partition $1 | $2 | $L $3 $4; partition $1 | $2 | $3 | $L $4; pay; partition $1 | $2 | $3 | $L $4"),
    visit(5, "crash $1; crash $2; crash $3; crash $4; restart $1; pay; press Show You restarted"),
    visit(3, "isolate $1; wait 1000; heal; wait 100; Bob: balance"),
    visit(3, "pay; forge $1 2; wait 100; undo the forgery of $1"),
    visit(3, "follow 2 steps; look back; pay"),
    visit(3, "follow 6 steps; press Back to your bank; look back; reload"),
    visit(3, "the journal stalls; pay"),
    visit(3, "the journal fails; pay"),
    visit(3, "open a challenge"),
    visit(3, "open lesson who_may_lead; press Answer 1; visit again; open lesson terms; press Begin my own; name the workbook Ben; visit again; open lesson terms; restore a link of Ben"),
    visit(1, "crash $L; pay as often as possible"),
];

/// Scenarios whose settings or length a visit does not have.
pub(super) const RARE_RUNS: &[&str] = &[
    "cluster leader=S1 mempool=1; Bob: transfer Carol 1 via S1; run 30ms; Carol: transfer Bob 1 via S1; Carol: transfer Bob 1 via S1; Alice: transfer Bob 1 via S1; run 70ms",
    "cluster leader=S1 mempool=1; Bob: transfer Carol 1 via S1; run 30ms; Carol: transfer Bob 1 via S1; Carol: transfer Bob 1 via S1; Alice: transfer Bob 1 via S1; run 2s",
    "cluster leader=S1 block=1 attempts=10000; Bob: transfer Carol 1 via S1; run 30ms; Alice: transfer Bob 1 via S1; run 30ms",
    "cluster servers=3 leader=S1; run until quiet; crash S2; members S1-S2; run 2s",
    "cluster servers=3 leader=S1 off=exactly-once difficulty=2 block=1; cut S1 -> Alice; Alice: transfer Bob 10 via S1; run 1s; heal; run 2s; load 100/s; run 14s; load off; run 1s",
    "cluster servers=3 off=pre-vote,check-quorum; crash S3; run 2s; restart S3; nudge S3; run 2ms; nudge S3; run 200ms",
    "cluster leader=S1 off=pre-vote,check-quorum; run until quiet; crash S5; members S1-S2-S3-S4; run 1s; restart S5; run 2s",
    "cluster servers=3 leader=S1 off=pre-vote,check-quorum revision=8; run until quiet; crash S3; members S1-S2; run 1s; restart S3; run 1s",
    "cluster leader=S1 attempts=1000; run 10ms",
    "cluster servers=9 leader=S1; Alice: transfer Bob 1; run 90s",
    "cluster servers=3 leader=S1 off=pre-vote,check-quorum; network delay=10ms-30ms loss=60%; run 60s",
    "cluster leader=S1; chaos hostile; run 1s",
    "cluster leader=S1; chaos hostile; run 3s",
    "cluster leader=S1; chaos hostile; run 6s",
    include_str!(
        "../../../../../../../tests/data/scenarios/lie_votes_for_everybody_make_two_leaders.txt"
    ),
];

impl Visit {
    /// Makes the moves, and shows `inspect` the tab and the moves so far after each, and as time passes.
    pub(super) fn play(&self, seed: u64, inspect: &mut dyn FnMut(&Tab, &str)) -> Tab {
        let mut tab = Tab::open(Config { difficulty: 10, ..signed(self.servers) }, seed);
        tab.send(Command::Strip(StripCommand::Resize(928, 596)));
        let mut made = "open a new bank".to_owned();
        inspect(&tab, &made);
        tab.settle();
        tab.wait(2);

        let leader = tab.world().leaders().next().unwrap().id();
        let mut moves = self.moves.replace("$L", &leader.to_string());
        for (number, id) in (1..).zip(ServerId::first(self.servers).filter(|id| *id != leader)) {
            moves = moves.replace(&format!("${number}"), &id.to_string());
        }
        for text in moves.split("; ") {
            made += &format!("; {text}");
            make(&mut tab, text, &mut |tab| inspect(tab, &made));
            inspect(&tab, &made);
        }
        tab
    }
}

pub(super) fn make(tab: &mut Tab, text: &str, inspect: &mut dyn FnMut(&Tab)) {
    match text.split(' ').collect::<Vec<_>>()[..] {
        ["wait", ms] => {
            for _ in 0..ms.parse::<u64>().unwrap().div_ceil(TICK_MS) {
                tab.pass(Span::ms(TICK_MS));
                inspect(tab);
            }
        }
        ["press", ref words @ ..] => tab.press(&words.join(" ")),
        ["step"] => tab.send(Command::Step(Stride::Decision)),
        ["step", "one", "event"] => tab.send(Command::Step(Stride::Event)),
        ["pay"] => {
            tab.press("Pay Bob");
            make(tab, "wait 400", inspect);
        }
        ["reload"] => {
            tab.reload();
            tab.send(Command::Strip(StripCommand::Resize(928, 596)));
        }
        ["the", "journal", "stalls"] => tab.browser.durability.set(Durability::Stalled),
        ["the", "journal", "fails"] => tab.browser.durability.set(Durability::NoJournal),
        ["open", "a", "challenge"] => tab.send(Command::Scenario(CHALLENGE.into())),
        ["open", "lesson", name] => {
            tab.browser.unix_seconds.set(tab.browser.unix_seconds.get() + 300);
            tab.send(Command::OpenLesson(library::find(name).unwrap().name));
        }
        ["visit", "again"] => tab.visit_again(),
        ["name", "the", "workbook", name] => tab.controller.workbook_store().set_name(name),
        ["restore", "a", "link", "of", name] => {
            let lessons = vec![Record::blank(tab.controller.player()).work];
            tab.send(Command::HandIn(HandInCommand::Restore(
                Homework::new(name, lessons).to_json(),
            )));
        }
        ["pay", "as", "often", ..] => {
            while tab.view().actions[0].command.is_some() {
                tab.press("Pay Bob");
            }
        }
        ["share"] => tab.import(&tab.controller.run_for_export().to_json(), Origin::File),
        // A killed browser can do that.
        ["pay", "and", "lose", ..] => {
            let older = tab.site.copy();
            make(tab, "pay", inspect);
            tab.site = older;
            tab.reload();
        }
        ["look", "back"] => {
            tab.send(Command::Travel(Travel::To(Time(tab.world().now().0 / 2))));
            tab.frame(0.0);
        }
        ["follow", "Next"] => {
            while tab.ending().is_none() {
                make(tab, "follow 1 step", inspect);
            }
        }
        ["follow", steps, _] => {
            for _ in 0..steps.parse().unwrap() {
                tab.press_next();
                inspect(tab);
                while tab.controller.session.run.attacks.is_preparing() {
                    make(tab, "wait 1", inspect);
                }
            }
        }
        ["undo", "the", "forgery", "of", server] => {
            let real = tab.controller.simulation().checkers().committed().block(Index(2)).unwrap();
            let (key, value) = ("block/2".to_owned(), Some(real.text().to_string()));
            tab.send(Command::Act(Action::Edit { server: server.parse().unwrap(), key, value }));
        }
        ["forge", server, index] => {
            use TamperCommand::{Amount, Begin, Leave, Restart, Write};
            let begin = Begin(server.parse().unwrap(), Index(index.parse().unwrap()));
            for command in [begin, Amount(0, "30".into()), Write, Restart, Leave] {
                tab.send(Command::Tamper(command));
                inspect(tab);
            }
        }
        _ => tab.send(act(text)),
    }
}
