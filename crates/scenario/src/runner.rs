//! Executes a scenario's statements in a simulation, and records a transcript.
//!
//! [`play_exactly`] is the entry. It makes a [`Player`] for each `cluster` line, and gives it the following
//! statements one by one. After every simulation step, the player passes the new events on to the
//! transcript, to the [`Past`] that conditions ask about, and to the builder of the lesson.
//!
//! A statement that takes simulated time leaves a [`PendingStep`], which can be executed in slices.

use super::condition::Condition;
use super::error::PlayError;
use super::intention::Inquiry;
use super::leader_line::LeaderLine;
use super::lesson_builder::{LessonBuilder, State};
use super::opening::Opening;
use super::pending::PendingStep;
use super::statement::Statement;
use super::transcript::Transcript;
use super::{Past, Playback, Scenario, ScenarioError, Summary};
use raftbank_bank::base::{Endpoint, ServerId, Time};
use raftbank_bank::disk::Disk;
use raftbank_sim::check::Accountability;
use raftbank_sim::sim::history::{History, Recorder};
use raftbank_sim::sim::run::Observer;
use raftbank_sim::sim::{Action, Disks, Simulation};
use raftbank_sim::trace::EventId;
use raftbank_text::count_irregular;
use raftbank_why as why;

/// The interpreter for one run of a scenario.
#[derive(Clone, Debug)]
pub struct Player {
    pub(super) opening: Opening,
    pub(super) simulation: Simulation,
    pub(super) transcript: Transcript,
    pub(super) past: Past,
    pub(super) lesson: LessonBuilder,
    /// The record for time travel, if the page has asked for one.
    pub(super) recorder: Option<Recorder>,
    /// The last event that the transcript has seen.
    last_event: EventId,
    /// The unfinished part of the current statement.
    pub(super) pending: Option<PendingStep>,
    /// The remaining budget of simulation steps.
    pub(super) steps_left: u64,
}

/// Plays a whole scenario. Returns the transcript of each block, and the simulation at the end of
/// the last run.
///
/// Fails if an action is impossible, a wait times out, an expectation is not met, or a checker
/// finds a violation. The error message then ends with that block's transcript so far.
///
/// The scenario is played on exactly the engine revision that it names, or else on today's.
pub fn play_exactly(scenario: &Scenario) -> Result<(Vec<Vec<String>>, Simulation), ScenarioError> {
    let mut player: Option<Player> = None;
    let mut outputs = Vec::new();
    let is_lesson = scenario.is_lesson();
    for block in &scenario.blocks {
        let mut output = Vec::new();
        for (line, statement) in &block.statements {
            // Another `cluster` replaces the player, so the earlier run is read out first.
            if let (Some(earlier), Statement::Cluster(_)) = (&mut player, statement) {
                output.extend(earlier.take_output());
            }
            if let Some(player) = player.as_mut().filter(|_| !is_lesson) {
                player.past.test_committed_balances();
            }
            let result = Player::play_statement(&mut player, *line, statement);
            let result = result.map_err(|error| with_cause(error, scenario, player.as_ref()));
            result.map_err(|error| with_transcript(error, player.as_mut()))?;
        }
        output.extend(player.iter_mut().flat_map(Player::take_output));
        outputs.push(output);
    }
    let mut player = player.expect("a parsed scenario sets up a cluster");
    player.finish().map_err(|error| with_cause(error, scenario, Some(&player)))?;
    Ok((outputs, player.simulation))
}

/// Adds the extension that is to blame, if the error is about an intended answer.
fn with_cause(error: ScenarioError, scenario: &Scenario, player: Option<&Player>) -> ScenarioError {
    match player.and_then(|player| player.lesson.missed_mark) {
        Some(line) => Inquiry::new(scenario, line, error, u64::MAX).finish(),
        None => error,
    }
}

fn with_transcript(mut error: ScenarioError, player: Option<&mut Player>) -> ScenarioError {
    let lines = player.map_or_default(Player::take_output);
    if !lines.is_empty() {
        error.message = format!("{}\nbefore that:\n  {}", error.message, lines.join("\n  "));
    }
    error
}

impl Player {
    /// Executes one statement of a scenario. The first `cluster` statement creates the player; a
    /// later one finishes it, and replaces it with the player of the next run.
    pub fn play_statement(
        player: &mut Option<Self>,
        line: usize,
        statement: &Statement,
    ) -> Result<(), ScenarioError> {
        Self::begin_statement(player, line, statement)?;
        player.as_mut().map_or(Ok(()), |player| player.finish_pending().map_err(at(line)))
    }

    /// Like [`Self::play_statement`], but leaves pending whatever takes time.
    pub(super) fn begin_statement(
        player: &mut Option<Self>,
        line: usize,
        statement: &Statement,
    ) -> Result<(), ScenarioError> {
        match (player, statement) {
            (_, Statement::Title(_)) => Ok(()),
            (player, Statement::Cluster(opening)) => {
                player.as_mut().map_or(Ok(()), Self::finish)?;
                *player = Some(Self::set_up(opening).map_err(at(line))?);
                Ok(())
            }
            (Some(player), statement) => player.start(line, statement),
            (None, _) => unreachable!("a parsed scenario begins with its cluster"),
        }
    }

    /// Sets up the world and elects the leader that the `cluster` statement names.
    pub fn begin(opening: &Opening) -> Result<Self, String> {
        let mut player = Self::set_up(opening).map_err(|error| error.to_string())?;
        player.finish_pending().map_err(|error| error.to_string())?;
        Ok(player)
    }

    /// Sets up the world. The election of the leader is left pending.
    pub(super) fn set_up(opening: &Opening) -> Result<Self, PlayError> {
        let simulation = Simulation::new(opening.config.clone(), opening.seed, Disks::default());
        let simulation = simulation.map_err(refused)?;
        let mut player = Self {
            opening: opening.clone(),
            simulation,
            transcript: Transcript::default(),
            past: Past::for_text(opening.config.rules),
            lesson: LessonBuilder::default(),
            recorder: None,
            last_event: EventId(0),
            pending: None,
            steps_left: u64::MAX,
        };
        player.observe_events()?;
        match opening.leader {
            Some(leader) => player.pending = Some(PendingStep::elect(leader, &player.simulation)),
            None => player.lesson.open(&player.simulation),
        }
        Ok(player)
    }

    /// Limits the number of simulation steps from now on.
    pub fn limit(&mut self, steps: u64) {
        self.steps_left = steps;
    }

    /// Executes one statement.
    pub fn execute(&mut self, line: usize, statement: &Statement) -> Result<(), ScenarioError> {
        self.start(line, statement)?;
        self.finish_pending().map_err(at(line))
    }

    /// Starts one statement, and leaves pending whatever takes time.
    fn start(&mut self, line: usize, statement: &Statement) -> Result<(), ScenarioError> {
        assert!(self.pending.is_none(), "the previous statement has finished");
        let now = self.simulation.world().now();

        // The lesson hears of waits and actions first, because they decide where its step ends.
        match statement {
            Statement::Run(_) | Statement::RunSteps { .. } | Statement::RunUntil { .. } => {
                self.lesson.before_wait();
            }
            Statement::Act(_) | Statement::Change { .. } => {
                let (lesson, mut state) = self.lesson_and_state();
                lesson.before_action(&mut state).map_err(at(line))?;
            }
            _ => {}
        }

        let result = match statement {
            Statement::Cluster(_) => Err(PlayError::SecondCluster),
            Statement::Act(action) => self.act(action.clone()),
            Statement::ActOnLeader(action) => self.act_on_leader(line, action),
            Statement::Change { server, key, from, into } => self.change(*server, key, from, into),
            Statement::Run(span) => {
                self.pending = Some(PendingStep::Run { limit: now + *span, until: None });
                Ok(())
            }
            &Statement::RunSteps { span, steps } => {
                let limit = now + span;
                self.pending = Some(PendingStep::RunSteps { limit, span, steps, made: 0 });
                Ok(())
            }
            Statement::RunUntil { condition, within } => {
                let until = Some((condition.clone(), *within));
                self.pending = Some(PendingStep::Run { limit: now + *within, until });
                self.check_names(condition)
            }
            Statement::Expect(condition) => self.expect(condition),
            Statement::Why(question) => {
                let (world, trace) = (self.simulation.world(), self.simulation.trace());
                let answer = why::answer(world, trace, question).to_string();
                answer.lines().for_each(|line| self.transcript.add(line.to_owned()));
                Ok(())
            }
            Statement::Seek(seek) => {
                self.pending = Some(PendingStep::seek(seek));
                self.check_names(&seek.condition)
            }
            Statement::Check => {
                let verdict = self.check();
                self.transcript.add(verdict);
                self.note_unanswered();
                Ok(())
            }
            other => return self.execute_lesson_statement(line, other),
        };
        result.map_err(at(line))
    }

    /// Checks that the cluster has a server or a client.
    fn check_endpoint(&self, endpoint: Endpoint) -> Result<(), PlayError> {
        let world = self.simulation.world();
        let is_there = match endpoint {
            Endpoint::Server(id) => world.node(id).is_some(),
            Endpoint::Client(id) => world.client(id).is_some(),
        };
        is_there.then_some(()).ok_or_else(|| PlayError::UnknownName(endpoint.to_string()))
    }

    /// Executes a lesson or challenge statement, which does not affect the world.
    fn execute_lesson_statement(
        &mut self,
        line: usize,
        statement: &Statement,
    ) -> Result<(), ScenarioError> {
        match statement {
            Statement::Step(sentence) => {
                self.close_step()?;
                self.lesson.step(sentence, &self.simulation);
            }
            Statement::Spotlight(endpoints) => {
                endpoints.iter().try_for_each(|end| self.check_endpoint(*end)).map_err(at(line))?;
                self.lesson.spotlight(endpoints);
            }
            Statement::Point(pointer) => {
                let named = pointer.target.endpoint();
                named.map_or(Ok(()), |end| self.check_endpoint(end)).map_err(at(line))?;
                self.lesson.point(line, pointer);
            }
            Statement::Label(server, label) => {
                self.check_endpoint(Endpoint::Server(*server)).map_err(at(line))?;
                self.lesson.label(*server, label);
            }
            Statement::Show(view) => self.lesson.show(*view),
            Statement::Caption(caption) => self.lesson.caption(caption),
            Statement::Predict(question) => self.lesson.ask(line, question),
            Statement::Answer { text, condition, is_intended } => {
                self.check_names(condition).map_err(at(line))?;
                if *is_intended {
                    self.lesson.intend_next_answer(line);
                }
                self.lesson.answer(text, condition);
            }
            Statement::Because(reason) => self.lesson.because(reason),
            Statement::Later => {
                // The step ends here, but it is only closed where the next one begins.
                let (lesson, mut state) = self.lesson_and_state();
                lesson.end(&mut state).map_err(at(line))?;
            }
            Statement::Know(sentence) => {
                self.close_step()?;
                self.lesson.know(sentence);
            }
            Statement::Goal(goal) => {
                self.check_names(&goal.reach).map_err(at(line))?;
                self.close_step()?;
                self.lesson.set_goal(line, goal, &self.simulation, &self.past);
            }
            Statement::Forbid(forbidden) => {
                self.lesson.goal_mut().forbidden.push(forbidden.clone());
            }
            Statement::Hint(hint) => self.lesson.goal_mut().hint = Some(hint.clone()),
            Statement::Success(why) => self.lesson.goal_mut().success = Some(why.clone()),
            Statement::Solution => {
                self.lesson.begin_attempt(&self.simulation, &self.past).map_err(at(line))?;
            }
            _ => {}
        }
        Ok(())
    }

    fn lesson_and_state(&mut self) -> (&mut LessonBuilder, State<'_>) {
        let Self { lesson, simulation, past, steps_left, .. } = self;
        (lesson, State { simulation, past, steps_left })
    }

    fn close_step(&mut self) -> Result<(), ScenarioError> {
        let (lesson, mut state) = self.lesson_and_state();
        lesson.close_step(&mut state)
    }

    /// Ends the run: evaluates the last question and checks the challenge's solution.
    pub fn finish(&mut self) -> Result<(), ScenarioError> {
        self.close_step()?;
        self.lesson.grade()
    }

    pub(super) fn into_playback(self, scenario: &Scenario) -> Playback {
        self.lesson.into_playback(scenario, &self.simulation)
    }

    /// Returns the transcript lines since the last call.
    pub fn take_output(&mut self) -> Vec<String> {
        self.transcript.take()
    }

    /// Sums up the run so far. `lines` is as for [`Summary::of`].
    pub fn summary(&self, lines: &[usize]) -> Summary {
        Summary::of(&self.simulation, &self.past, lines)
    }

    pub fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    pub fn into_simulation(self) -> Simulation {
        self.simulation
    }

    /// Returns the run's history, if it was [recorded](super::Preparation::recording).
    pub fn into_history(self) -> Option<History> {
        Some(self.recorder?.into_history(self.simulation))
    }

    pub(super) fn act(&mut self, action: Action) -> Result<(), PlayError> {
        self.simulation.act(action).map_err(refused)?;
        self.observe_events()
    }

    /// Executes a line that names `leader`. The leader is looked up once, before its first action.
    fn act_on_leader(&mut self, line: usize, action: &LeaderLine) -> Result<(), PlayError> {
        let world = self.simulation.world();
        if action.needs_stopped_server() {
            let down = world.nodes().find(|(_, node)| node.server().is_none());
            let example = down.map(|(id, _)| format!(", as in '{}'", action.with_name(id)));
            return Err(PlayError::LeaderIsUp { example: example.unwrap_or_default() });
        }
        let Some(leader) = world.view().leader().map(|leader| leader.id) else {
            return Err(PlayError::NoLeader { actual: Condition::Leader.instead(world) });
        };
        let refused =
            |error: ScenarioError| PlayError::RefusedForLeader { leader, refusal: error.message };
        let statements = action.resolve(line, leader).map_err(refused)?;
        statements.iter().try_for_each(|statement| self.start(line, statement)).map_err(refused)
    }

    /// Executes `change`: replaces the first `from` in a stored value, by an edit of the disk.
    fn change(
        &mut self,
        server: ServerId,
        key: &str,
        from: &str,
        into: &str,
    ) -> Result<(), PlayError> {
        let node = self.simulation.world().node(server);
        let node = node.ok_or(PlayError::UnknownServer(server))?;
        let value = node.disk().read(key).map_err(refused)?;
        let value = value.ok_or_else(|| PlayError::MissingKey { server, key: key.to_owned() })?;
        if !value.contains(from) {
            let part = from.to_owned();
            return Err(PlayError::MissingPart { server, part, value: value.to_string() });
        }
        let value = Some(value.replacen(from, into, 1));
        self.act(Action::Edit { server, key: key.to_owned(), value })
    }

    pub(super) fn set_clock(&mut self, time: Time) {
        self.simulation.set_clock(time);
        self.lesson.update(&self.simulation, &self.past);
    }

    fn expect(&mut self, condition: &Condition) -> Result<(), PlayError> {
        self.check_names(condition)?;
        let (lesson, mut state) = self.lesson_and_state();
        match state.evaluate(&[condition], lesson.view())? {
            (truths, _) if truths == [true] => Ok(()),
            (_, actual) => Err(PlayError::Unmet { condition: condition.clone(), actual }),
        }
    }

    pub(super) fn check_names(&self, condition: &Condition) -> Result<(), PlayError> {
        match condition.unknown_name(self.simulation.world()) {
            Some(name) => Err(PlayError::UnknownName(name)),
            None => Ok(()),
        }
    }

    pub(super) fn holds(&self, condition: &Condition) -> bool {
        condition.holds(self.simulation.world(), &self.past)
    }

    /// Processes new events. A violated invariant is an error, unless a rule is off or a server
    /// lies, in which case it goes into the transcript.
    pub(super) fn observe_events(&mut self) -> Result<(), PlayError> {
        self.steps_left = self.steps_left.checked_sub(1).ok_or(PlayError::StepLimit)?;
        let (world, trace) = (self.simulation.world(), self.simulation.trace());
        if let Some(flood) = world.flood() {
            return Err(PlayError::Flood(flood));
        }
        trace.after(self.last_event).for_each(|event| self.transcript.observe(event, world));
        self.transcript.follow(self.simulation.checkers().committed());
        self.last_event = trace.last_id();
        if let Some(recorder) = &mut self.recorder {
            recorder.observe(&self.simulation);
        }
        self.past.update(&self.simulation);
        self.lesson.update(&self.simulation, &self.past);

        // With every rule on, accountability must hold even if servers lie: signatures must convict
        // a liar that breaks safety, and never an honest server.
        let all_on = self.simulation.world().config().rules.all_on();
        let accountability = self.simulation.checkers().accountability();
        if all_on && let Some(why) = accountability.and_then(Accountability::broken) {
            return Err(PlayError::Unaccountable(why.to_string()));
        }
        for (_, lie) in accountability.into_iter().flat_map(Accountability::lies) {
            self.transcript.proved(lie);
        }

        // The other invariants are promised only if, in addition, no server lies.
        let all_honest =
            accountability.is_none_or(|accountability| accountability.liars().is_empty());
        for violation in self.simulation.checkers().violations() {
            if all_on && all_honest {
                return Err(PlayError::Violation(violation.to_string()));
            }
            self.transcript.broken(violation);
        }
        Ok(())
    }

    /// Returns the transcript line for `check`: the balances, and how many invariants were checked
    /// and held. It omits the number of events, which would change with every optimization of the
    /// engine.
    fn check(&self) -> String {
        let checkers = self.simulation.checkers();
        let (undecided, held): (Vec<_>, Vec<_>) = checkers
            .verdicts()
            .filter(|ruling| ruling.checked > 0 && ruling.violations == 0)
            .partition(|ruling| checkers.is_undecided(ruling.property));
        let mut counts = format!("{} invariants held", held.len());
        if !undecided.is_empty() {
            counts += &format!(", {} undecided", undecided.len());
        }
        let chain = self.past.chain.end(self.simulation.world());
        let state = chain.map_or("no server is up".to_owned(), |chain| chain.to_string());
        match self.past.broken.len() {
            0 if undecided.is_empty() => format!("ok: {state}; {counts}"),
            0 => format!("cannot tell: {state}; {counts}"),
            broken => format!("violated: {state}; {counts}, {broken} BROKEN"),
        }
    }

    /// Adds a line to the transcript if any requests are unanswered.
    pub fn note_unanswered(&mut self) {
        let clients = || self.simulation.world().clients();
        let unanswered = clients().map(|client| client.unanswered()).sum();
        if unanswered == 0 {
            return;
        }
        // A request that was resent has had its time, so more waiting may not help.
        let has_waited = clients().any(|client| self.holds(&Condition::Retries(client.id())));
        let advice = if has_waited { "" } else { ": add 'run until all answered'" };
        let requests = count_irregular(unanswered, "request is", "requests are");
        self.transcript.add(format!("{requests} unanswered{advice}"));
    }
}

/// Returns a function for `map_err` that attaches a line to an error.
pub(super) fn at(line: usize) -> impl Fn(PlayError) -> ScenarioError {
    move |error| error.at(line)
}

fn refused(error: impl ToString) -> PlayError {
    PlayError::Refused(error.to_string())
}
