//! The view model of Settings. It holds what is visible, and nothing else.

use super::draft::{Context, Draft, Keeping, Outcome};
use super::edits::{Refusal, needs_new_bank};
use super::form::Form;
use super::preset::Preset;
use super::section::Section;
use crate::model::command::settings::Field;
use crate::model::selection::Panel;
use crate::model::settings::Choice;
use crate::text::prose::estimate;
use raftbank_bank::base::{MAX_SERVERS, Rules, Span};
use raftbank_bank::chain::MAX_DIFFICULTY;
use raftbank_sim::sim::{Chaos, LoadRate};

const SERVERS: [&str; MAX_SERVERS as usize] = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];

const DELAYS: [(Choice, &str); 4] = [
    (Choice::Delay { min: Span::ms(10), max: Span::ms(30) }, "10–30 ms"),
    (Choice::Delay { min: Span::ms(100), max: Span::ms(300) }, "100–300 ms"),
    (Choice::Delay { min: Span::secs(1), max: Span::secs(5) }, "1–5 s"),
    (Choice::OtherDelay, "Other"),
];

/// The difficulties, labelled with the start of a hash. Each zero stands for four bits.
const DIFFICULTIES: [(Choice, &str); 5] = [
    (Choice::Difficulty(0), "None"),
    (Choice::Difficulty(8), "00…"),
    (Choice::Difficulty(12), "000…"),
    (Choice::Difficulty(16), "0000…"),
    (Choice::OtherDifficulty, "Other"),
];

/// The contents of the open Settings panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SettingsView {
    Overview { form: FormView, links: Vec<Link> },
    Section { name: &'static str, automatic: Option<Automatic>, form: FormView },
    Rules { rules: Rules, other_raft: Preset },
}

/// The automatic payments and random faults, which change at a press.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Automatic {
    pub load: LoadRate,
    pub chaos: Chaos,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Link {
    pub section: Section,
    /// The state of the rules, or a reminder of edits that wait there.
    pub remark: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FormView {
    pub rows: Vec<Row>,
    pub fields: Vec<FieldView>,
    pub seed: Option<SeedView>,
    pub pending: Pending,
    /// The effect that the main button will have, or has had.
    pub note: String,
    pub is_refused: bool,
    pub offers_undo: bool,
}

/// The kind of change that waits for the main button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pending {
    Nothing,
    Network,
    NewBank,
}

/// A row of choices, with the fields for any other value.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Row {
    pub name: &'static str,
    pub remark: String,
    pub choices: Vec<(Choice, &'static str)>,
    pub chosen: Choice,
    pub fields: Vec<FieldView>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FieldView {
    pub field: Field,
    pub text: String,
    /// How the text is read, unless that is plain.
    pub note: Option<String>,
    pub refusal: Option<Refusal>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SeedView {
    pub text: String,
    pub error: Option<String>,
}

impl Draft {
    pub(crate) fn view(&self, context: &Context) -> SettingsView {
        let Context { panel, run, config, .. } = context;
        if *panel == Panel::Rules {
            return SettingsView::Rules {
                rules: run.rules,
                other_raft: Preset::other_raft(config),
            };
        }
        let texts = self.edits.form(config);
        let form = self.form_view(&texts, context);
        let automatic =
            (*panel == Panel::Network).then_some(Automatic { load: run.load, chaos: run.chaos });
        match Section::of(*panel) {
            Some(Section { name, .. }) => SettingsView::Section { name, automatic, form },
            None => SettingsView::Overview { form, links: links(&texts, context) },
        }
    }

    fn form_view(&self, texts: &Form, context: &Context) -> FormView {
        let (rows, own) = match Section::of(context.panel) {
            Some(section) => (Vec::new(), section.fields),
            None => (self.rows(texts, context), &[][..]),
        };
        // A refused field of another panel follows this panel's own, and so does an edited seed.
        let is_in_row = |field| rows.iter().any(|row| row.chosen.fields().contains(field));
        let others = self.revealed.iter().filter(|field| !own.contains(field) && !is_in_row(field));
        let fields = own.iter().chain(others).map(|field| self.field(*field, texts)).collect();
        let seed =
            (context.panel == Panel::Timing || self.edits.seed.is_some()).then(|| SeedView {
                text: self.edits.seed.clone().unwrap_or_else(|| context.run.seed.to_string()),
                error: self.seed(context).err(),
            });

        // With nothing else to say, the note describes what Undo would take back.
        let pending = self.pending(texts, context);
        let note = self.note(pending, context);
        FormView {
            rows,
            fields,
            seed,
            pending,
            is_refused: matches!(self.outcome, Some(Outcome::Invalid(_) | Outcome::Failed(_))),
            offers_undo: note.is_none() && context.run.undo.is_some(),
            note: note
                .or_else(|| context.run.undo.clone())
                .unwrap_or_else(|| "The bank runs with these settings.".to_owned()),
        }
    }

    fn rows(&self, texts: &Form, context: &Context) -> Vec<Row> {
        let (config, _) = texts.parse();
        let row = |name, remark, choices: Vec<(Choice, &'static str)>, value: Choice, other| {
            let is_listed = choices.iter().any(|(choice, _)| *choice == value);
            let is_typed =
                !is_listed || value.fields().iter().any(|field| self.revealed.contains(field));
            let (chosen, fields) =
                if is_typed { (other, value.fields()) } else { (value, &[][..]) };
            let fields = fields.iter().map(|field| self.field(*field, texts)).collect();
            Row { name, remark, choices, chosen, fields }
        };
        let counts = (1..=MAX_SERVERS).map(Choice::Servers).zip(SERVERS).collect();
        let servers = Choice::Servers(config.servers);
        let delay = Choice::Delay { min: config.network.delay_min, max: config.network.delay_max };
        let follows = self.edits.timers_follow_delay(&context.config);
        let timeouts =
            if follows { "the timeouts follow if needed" } else { "the timeouts stay as set" };
        let difficulty = Choice::Difficulty(config.difficulty);
        let tries = match config.difficulty {
            0 => "one try a block".to_owned(),
            bits @ 1..=MAX_DIFFICULTY => {
                format!("{} tries a block", estimate(1_u64 << bits))
            }
            _ => String::new(),
        };
        vec![
            row("Servers", String::new(), counts, servers, servers),
            row("Network delay", timeouts.to_owned(), DELAYS.to_vec(), delay, Choice::OtherDelay),
            row(
                "Mining difficulty",
                tries,
                DIFFICULTIES.to_vec(),
                difficulty,
                Choice::OtherDifficulty,
            ),
        ]
    }

    fn field(&self, field: Field, texts: &Form) -> FieldView {
        let refusal = match &self.outcome {
            Some(Outcome::Invalid(refusals)) => {
                refusals.iter().find(|refusal| refusal.field == field)
            }
            _ => None,
        };
        let typed = texts.payments.as_ref().filter(|_| field == Field::History);
        let note = typed.and_then(|typed| typed.note());
        FieldView { field, text: texts.text(field).to_owned(), note, refusal: refusal.cloned() }
    }

    fn pending(&self, texts: &Form, context: &Context) -> Pending {
        // A text that is no number leaves its setting as it was, but is an edit all the same.
        let (config, errors) = texts.parse();
        if needs_new_bank(&context.config, &config)
            || self.seed(context) != Ok(context.run.seed)
            || errors.iter().any(|(field, _)| !Field::NETWORK.contains(field))
        {
            Pending::NewBank
        } else if config != context.config || !errors.is_empty() {
            Pending::Network
        } else {
            Pending::Nothing
        }
    }

    fn note(&self, pending: Pending, context: &Context) -> Option<String> {
        let note = match (&self.outcome, pending) {
            (Some(Outcome::Invalid(_)), _) => "Nothing was changed. The marked field says why.",
            (Some(Outcome::Failed(why)), _) => why,
            (_, Pending::Network) => "These changes can apply to the running bank.",
            (_, Pending::NewBank) => match context.keeping {
                Keeping::Listed => "These changes need a new bank. This one stays in Your banks.",
                Keeping::Unused => "These changes need a new bank.",
                Keeping::Unsaved => "These changes need a new bank. What you see now is not saved.",
                Keeping::Imported => {
                    "These changes need a new, unsaved bank. Your own bank is unchanged."
                }
            },
            // A seek to an earlier moment takes the confirmation away with the change.
            (Some(Outcome::Applied(network)), _) if *network == context.config.network => {
                "Applied to the running bank, until a reload."
            }
            (Some(Outcome::Unchanged), _) => "There is nothing to apply.",
            _ => return None,
        };
        Some(note.to_owned())
    }
}

fn links(texts: &Form, context: &Context) -> Vec<Link> {
    // The first panel shows the delay itself.
    let running = Form::of(&context.config);
    let is_changed = |field: &Field| {
        !Choice::OtherDelay.fields().contains(field) && texts.text(*field) != running.text(*field)
    };
    let remark = |section: Section| match section.panel {
        Panel::Rules if !context.run.rules.are_as_in_paper() => context.run.rules_summary(),
        _ if section.fields.iter().any(is_changed) => "changed".to_owned(),
        _ => String::new(),
    };
    Section::ALL.map(|section| Link { section, remark: remark(section) }).to_vec()
}
