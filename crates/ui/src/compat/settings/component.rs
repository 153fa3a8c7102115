//! The Settings component of release 0.1.1, over the draft that the controller keeps in the page.

use crate::features::settings::SettingsSummary;
use crate::features::settings::component::panel;
use crate::features::settings::draft::{Change, Context, Draft, Keeping};
use crate::model::command::{Command, SettingsCommand};
use crate::model::selection::Panel;
use raftbank_sim::sim::Config;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub run: Rc<SettingsSummary>,
    pub config: Rc<Config>,
    pub send: Callback<Command>,
}

/// A Settings panel that keeps its own draft, and sends only the commands that change the bank.
#[component]
pub fn SettingsPanel(props: &Props) -> Html {
    let draft = use_mut_ref(Draft::default);
    let redraw = use_force_update();
    let context = Context {
        panel: props.panel,
        run: (*props.run).clone(),
        config: (*props.config).clone(),
        keeping: Keeping::Unused,
    };
    let view = draft.borrow().view(&context);
    let send = props.send.filter_reform(move |command| {
        let Command::Settings(command) = command else { return Some(command) };
        let change = execute(&mut draft.borrow_mut(), command, &context);
        redraw.force_update();
        change
    });
    panel(&view, &Callback::from(move |command| send.emit(command).unwrap_or_default()))
}

fn execute(draft: &mut Draft, command: SettingsCommand, context: &Context) -> Option<Command> {
    Some(match draft.execute(command, context)? {
        Change::Network(network) => {
            draft.conclude(Ok(network));
            Command::Configure(Box::new(Config { network, ..context.config.clone() }))
        }
        Change::NewBank { config, seed } if *config == context.config => Command::Reset { seed },
        Change::NewBank { config, seed } if seed == context.run.seed => Command::ResetWith(config),
        Change::NewBank { config, seed } => {
            Command::All(vec![Command::Configure(config), Command::Reset { seed }])
        }
    })
}
