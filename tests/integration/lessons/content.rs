//! Checks what `expect` lines cannot: that a lesson's text matches its run, and that it teaches
//! Raft as the paper describes it.

use super::{check_each, prepared, scenario};
use raftbank::base::{Endpoint, Index, Rule, Rules, ServerId, Span};
use raftbank::check::{Property, RuleEffect};
use raftbank::scenario::library::{Chapter, Entry, LIBRARY, core_path, find};
use raftbank::scenario::{Playback, Scenario, Statement, prose};
use raftbank::sim::{Action, Run, Simulation};

/// Returns all of a scenario's text for the reader.
fn sentences(scenario: &Scenario) -> Vec<&str> {
    use Statement::{Answer, Because, Caption, Goal, Hint, Know, Predict, Step, Success, Title};
    let texts = scenario.statements().filter_map(|(_, statement)| match statement {
        Title(text) | Step(text) | Caption(text) | Predict(text) | Because(text) | Know(text) => {
            Some(text.as_str())
        }
        Answer { text, .. } | Hint(text) | Success(text) => Some(text),
        Goal(goal) => Some(&goal.sentence),
        _ => None,
    });
    texts.chain([scenario.claim.as_str()]).collect()
}

fn words(sentence: &str) -> impl Iterator<Item = &str> {
    sentence.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

pub(super) fn replayed(playback: &Playback) -> Simulation {
    let mut replay = playback.run.clone().replay().expect("the run is valid");
    while !replay.advance(10_000).expect("the run replays") {}
    replay.into_simulation()
}

fn violations(playback: &Playback) -> Vec<Property> {
    replayed(playback).checkers().violations().map(|violation| violation.property).collect()
}

/// Returns the rules that are off, apart from the two extensions that the paper's Raft lacks.
fn rules_off(rules: Rules) -> Vec<Rule> {
    rules.off().filter(|rule| !Rule::EXTENSIONS.contains(rule)).collect()
}

/// Returns the rule that a lesson in the rules chapter is named after.
fn rule_of(entry: &Entry) -> Option<Rule> {
    if entry.chapter == Chapter::Rules { entry.name.replace('_', "-").parse().ok() } else { None }
}

#[test]
fn invariants_are_violated_only_with_a_rule_off_or_a_lying_server() {
    check_each(|entry, scenario| {
        let may_switch_rules_off = matches!(entry.chapter, Chapter::Rules | Chapter::Challenges)
            || ["one_vote_each_on_paper", "to_forget_is_to_lie", "one_server_at_a_time"]
                .contains(&entry.name);
        for playback in prepared(scenario)?.runs() {
            let rules_off = rules_off(playback.run.config.rules);
            let lies = playback
                .run
                .actions
                .iter()
                .any(|stamped| matches!(stamped.action, Action::Lie { .. }));
            if !rules_off.is_empty() && !may_switch_rules_off {
                return Err(format!("it switches off {rules_off:?}"));
            }
            if rules_off.is_empty() && !lies && !violations(playback).is_empty() {
                return Err(format!("it violates {:?}", violations(playback)));
            }
        }
        Ok(())
    });
}

#[test]
fn every_rule_has_a_lesson_that_plays_without_it_and_then_with_it() {
    for rule in Rule::ALL.into_iter().filter(|rule| rule.is_on_by_default()) {
        let entry = find(&rule.name().replace('-', "_")).expect("the rule has a lesson");
        let lesson = prepared(&scenario(entry)).unwrap_or_else(|error| panic!("{rule}: {error}"));
        let [off, on] = lesson.runs() else { panic!("{rule}: its lesson must have two runs") };
        let mut config = off.run.config.clone();
        assert!(!config.rules.is_on(rule), "{rule}: the first run lacks it");
        config.rules = config.rules.with(rule);
        assert_eq!((&config, off.run.seed), (&on.run.config, on.run.seed), "{rule}");
        assert_eq!((rules_off(config.rules), violations(on)), (vec![], vec![]), "{rule}");
        match RuleEffect::of(rule) {
            RuleEffect::Safety(property) => assert!(violations(off).contains(&property), "{rule}"),
            RuleEffect::Liveness(_) | RuleEffect::Accountability => {
                assert_eq!(violations(off), [], "{rule}")
            }
        }
    }
}

#[test]
fn step_texts_match_whether_the_rule_is_on() {
    check_each(|entry, scenario| {
        for shown in prepared(scenario)?.steps() {
            let is_off =
                shown.playback.run.config.rules.off().any(|rule| Some(rule) == rule_of(entry));
            let text = shown.step.text().to_lowercase();
            if text.contains(if is_off { "with the rule" } else { "rule off" }) {
                return Err(format!("the run shows the opposite of '{text}'"));
            }
        }
        Ok(())
    });
}

#[test]
fn a_lesson_says_what_is_an_extension_and_what_is_not_part_of_raft() {
    check_each(|entry, scenario| {
        // Challenges and the tour are about the page's bank, with all of its extensions.
        if matches!(entry.chapter, Chapter::Challenges | Chapter::Tour) {
            return Ok(());
        }
        let text = sentences(scenario).join(" ").to_lowercase();
        let is_about_bitcoin = entry.text().contains("show compare");
        for playback in prepared(scenario)?.runs() {
            let rules = playback.run.config.rules;
            let simulation = replayed(playback);
            let mut events = simulation.trace().after(Default::default());
            let transfers_leadership =
                events.any(|event| event.to_string().contains("hands its leadership over"));

            // Each feature, the words that must classify it, and whether this run uses it.
            let (extension, foreign) = ("extension", "not part of raft");
            let uses = [
                ("pre-vote", extension, rules.is_on(Rule::PreVote)),
                // The pre-vote lesson keeps check-quorum on, but never isolates a leader.
                (
                    "check-quorum",
                    extension,
                    rules.is_on(Rule::CheckQuorum) && entry.name != "pre_vote",
                ),
                ("leadership transfer", extension, transfers_leadership),
                ("signature", foreign, rules.is_on(Rule::Signatures)),
                ("mining", foreign, text.contains("mining") && !is_about_bitcoin),
                ("hash", foreign, text.contains("hash") && !is_about_bitcoin),
            ];
            for (name, kind, _) in uses.into_iter().filter(|(.., is_used)| *is_used) {
                if !text.contains(name) || !text.contains(kind) {
                    return Err(format!("it uses {name} without the words '{kind}'"));
                }
                let calls_it_extension =
                    |part: &&str| part.contains(name) && part.contains(extension);
                if kind == foreign
                    && let Some(wrong) = text.split('.').find(calls_it_extension)
                {
                    return Err(format!("{name} is no extension: {wrong}"));
                }
            }
        }
        Ok(())
    });
}

#[test]
fn no_lesson_repeats_a_known_misconception() {
    const BANNED: [(&str, &str); 4] = [
        ("costly", "without a race against other miners, work does not protect a chain"),
        ("complete", "logs are compared by how up to date they are"),
        ("incomplete", "logs are compared by how up to date they are"),
        ("reloads", "a lesson cannot reload the page"),
    ];
    check_each(|_, scenario| {
        for sentence in sentences(scenario) {
            let uses = |banned| words(sentence).any(|word| word.eq_ignore_ascii_case(banned));
            if let Some((_, why)) = BANNED.iter().find(|(banned, _)| uses(banned)) {
                return Err(format!("{why}: {sentence}"));
            }
        }
        for shown in prepared(scenario)?.steps() {
            let Some(question) = &shown.step.question else { continue };
            let right = &question.answers[question.right].text;
            if ["more servers", "majority has", "three copies"]
                .iter()
                .any(|claim| right.contains(claim))
            {
                return Err(format!("the leader's log wins, not the number of copies: {right}"));
            }
        }
        Ok(())
    });
}

/// The spotlight dims everything else.
#[test]
fn every_server_and_client_in_a_sentence_is_highlighted() {
    check_each(|_, scenario| {
        // Without a spotlight, nothing is dimmed.
        for step in prepared(scenario)?
            .steps()
            .map(|shown| shown.step)
            .filter(|step| !step.spotlight.is_empty())
        {
            let text = step.text();
            let named = words(&text).filter(|word| word.starts_with(char::is_uppercase));
            let pointed = step.pointer.as_ref().and_then(|pointer| pointer.target.endpoint());
            let mut named = named.filter_map(|word| word.parse::<Endpoint>().ok()).chain(pointed);
            if let Some(dimmed) = named.find(|endpoint| !step.spotlight.contains(endpoint)) {
                return Err(format!("{dimmed} is dimmed in '{}'", step.sentence));
            }
        }
        Ok(())
    });
}

/// The reader does not see what happens between two steps, so the second must mention it.
#[test]
fn crashes_restarts_and_payments_between_steps_are_announced() {
    check_each(|_, scenario| {
        for playback in prepared(scenario)?.runs() {
            for [before, step] in playback.steps.array_windows() {
                let text = step.text();
                for stamped in &playback.run.actions[before.stop.actions..step.from.actions] {
                    let who = match &stamped.action {
                        Action::Crash { .. } if text.contains("power fails") => continue,
                        Action::Crash { server }
                        | Action::Restart { server }
                        | Action::Stop { server } => server.to_string(),
                        Action::Submit { client, .. } => client.to_string(),
                        _ => continue,
                    };
                    if !text.contains(&who) {
                        return Err(format!(
                            "'{}' happens silently before '{text}'",
                            stamped.action
                        ));
                    }
                }
            }
        }
        Ok(())
    });
}

/// Returns the block that a run writes to a disk.
fn forged_block(run: &Run) -> serde_json::Value {
    let edit = run.actions.iter().find_map(|stamped| match &stamped.action {
        Action::Edit { value, .. } => value.as_deref(),
        _ => None,
    });
    serde_json::from_str(edit.expect("the run edits a disk")).expect("a block is JSON")
}

#[test]
fn quoted_nonces_and_mining_times_match_the_runs() {
    let ms_for = |hashes: u64| format!(" {} ms", (hashes + 50) / 100);
    let entry = find("nonce_and_difficulty").unwrap();
    for (playback, bits) in prepared(&scenario(entry)).unwrap().runs().iter().zip([12, 16]) {
        let simulation = replayed(playback);
        let header = *simulation.world().leaders().next().unwrap().tip().header();
        assert_eq!(header.difficulty, bits);
        let nonce = format!("nonce {},{:03}", header.nonce / 1000, header.nonce % 1000);
        assert!(entry.text().to_lowercase().contains(&nonce), "{nonce}");
        assert_eq!(playback.run.config.attempts_per_second, 100_000);
    }
    assert!(entry.text().contains(&ms_for(1 << 12)));

    let entry = find("what_the_work_is_for").unwrap();
    let lesson = prepared(&scenario(entry)).unwrap();
    let nonce = forged_block(&lesson.runs()[0].run)["nonce"].as_u64().unwrap();
    assert!([1 << 12, nonce + 1].into_iter().all(|hashes| entry.text().contains(&ms_for(hashes))));
}

/// No condition can say that a message has arrived.
#[test]
fn the_late_append_arrives_while_its_question_is_answered() {
    let lesson = prepared(&scenario(find("late_messages").unwrap())).unwrap();
    let playback = &lesson.runs()[0];
    let asked = playback.steps.iter().find(|step| step.question.is_some()).unwrap().from.at;
    let simulation = replayed(playback);
    let events = simulation.trace().after(Default::default()).filter(|event| event.at > asked);
    let mut texts = events.map(ToString::to_string);
    let late = "S1→S3 append term 1, after 1 of term 1, block 2 of term 1";
    assert!(texts.any(|text| text.contains(late) && text.ends_with("arrived")));
}

#[test]
fn a_forged_server_keeps_its_block_and_stops_voting() {
    let lesson = prepared(&scenario(find("what_the_work_is_for").unwrap())).unwrap();
    let mut simulation = replayed(&lesson.runs()[0]);
    let server = ServerId::new(5).unwrap();
    simulation.act(Action::Restart { server }).unwrap();
    simulation.run_until(simulation.world().now() + Span::secs(3));
    let forged = simulation.world().server(server).unwrap();
    let hash = forged.block_at(Index(2)).unwrap().hash().to_string();
    assert_eq!(hash, forged_block(&lesson.runs()[0].run)["hash"]);
    assert!(forged.raft().is_abstaining());
}

#[test]
fn a_lesson_that_cites_the_dissertation_introduces_it() {
    check_each(|_, scenario| {
        let first = sentences(scenario).into_iter().find(|text| text.contains("dissertation"));
        let unexplained = first.filter(|text| !text.contains("Ongaro's *dissertation*"));
        unexplained.map_or(Ok(()), |sentence| Err(sentence.to_owned()))
    });
}

#[test]
fn the_chapter_on_the_chain_introduces_its_terms_in_order() {
    let scenarios: Vec<Scenario> = Chapter::Chain.lessons().map(scenario).collect();
    let parts = scenarios.iter().flat_map(sentences).flat_map(prose::parts);
    let mut terms = parts.filter(|(_, is_term)| *is_term).map(|(term, _)| term);
    let names = "hash, parent, nonce, difficulty, proof of work, hash rate, double spend, \
                 consensus, fork, stale block, longest chain, reorganization, confirmation, \
                 reversed payment";
    for name in names.split(", ") {
        assert!(terms.any(|term| term == name), "*{name}* is missing, or comes too early");
    }
}

#[test]
fn the_tour_has_eight_steps_and_each_introduces_at_most_one_term() {
    let lesson = prepared(&scenario(find("tour").unwrap())).unwrap();
    let term = |sentence: &str| {
        let terms = prose::parts(sentence).filter(|(_, is_term)| *is_term);
        terms.map(|(term, _)| term).collect::<Vec<_>>().join(", ")
    };
    let terms: Vec<String> = lesson.steps().map(|shown| term(&shown.step.text())).collect();
    // Released links and saved progress name steps up to 7.
    assert_eq!(terms, ["", "", "leader", "commits", "term", "", "", "hash"]);
}

#[test]
fn the_course_introduces_the_names_of_the_paper() {
    let scenarios: Vec<Scenario> = LIBRARY.iter().map(scenario).collect();
    let parts = scenarios.iter().flat_map(sentences).flat_map(prose::parts);
    let terms: Vec<&str> = parts.filter(|(_, is_term)| *is_term).map(|(term, _)| term).collect();
    let names = "RequestVote, AppendEntries, InstallSnapshot, currentTerm, votedFor, log, entry, \
                 commitIndex, nextIndex, matchIndex, prevLogIndex, prevLogTerm, leaderCommit, \
                 lastLogIndex, lastLogTerm, up to date, state machine, joint consensus, snapshot";
    for name in names.split(", ") {
        assert!(terms.contains(&name), "no lesson introduces *{name}*");
    }
}

#[test]
fn the_first_sentence_says_what_raft_is_for() {
    let lesson = prepared(&scenario(find("one_bank_five_servers").unwrap())).unwrap();
    let first = lesson.runs()[0].steps[0].text();
    assert!(["Raft", "agree", "fail"].iter().all(|word| first.contains(word)), "{first}");
}

#[test]
fn the_steps_of_the_core_path_state_the_rules_that_optional_lessons_explain() {
    let lessons: Vec<_> = core_path().map(|entry| prepared(&scenario(entry)).unwrap()).collect();
    let steps: Vec<_> = lessons.iter().flat_map(|lesson| lesson.steps()).collect();
    assert!(steps.len() <= 80, "the path has grown to {} steps", steps.len());
    for rule in ["Random timeouts", "one vote per term", "only a block that conflicts"] {
        assert!(steps.iter().any(|shown| shown.step.text().contains(rule)), "{rule}");
    }
}
