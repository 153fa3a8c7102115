//! The root component of the side tools, and its lifetime.
//!
//! It is mounted beside the page's root, not inside it. The page and the tools are separate
//! WebAssembly modules, each with its own copy of Yew. If the roots were nested, the outer copy
//! would treat the inner one's elements as its own.

use crate::change::component::ChangePage;
use crate::grade::component::GradePage;
use crate::lab::component::LabPage;
use crate::log_viewer::component::LogViewer;
use raftbank_ui::model::tool::{ToolRequest, ToolView};
use raftbank_ui::platform::{address, browser, crash_journal};
use std::cell::RefCell;
use yew::prelude::*;
use yew::{AppHandle, Renderer};

thread_local! {
    static MOUNTED: RefCell<Option<AppHandle<Root>>> = const { RefCell::new(None) };
}

/// Shows a tool, or updates the one that is shown.
pub fn show(view: ToolView, send: Callback<ToolRequest>) {
    let props = Props { view, send };
    MOUNTED.with_borrow_mut(|mounted| match mounted {
        Some(root) => root.update(props),
        None => {
            crash_journal::catch_panics();
            crate::styles::adopt()
                .expect("every browser that runs the page can adopt a stylesheet");
            let document = browser::window().document();
            let element = document.and_then(|document| document.get_element_by_id("tool"));
            let element = element.expect("index.html has an element for the tools");
            *mounted = Some(Renderer::with_root_and_props(element, props).render());
        }
    });
}

pub fn hide() {
    if let Some(root) = MOUNTED.take() {
        root.destroy();
    }
}

/// Returns the page's address with this fragment, for sharing.
pub(crate) fn link_to(fragment: &str) -> String {
    // Not `browser::address`, which would start a second writer of the history in this module.
    let address = browser::window().location().href().unwrap_or_default();
    format!("{}#{fragment}", address::base(&address))
}

#[derive(Properties, PartialEq)]
struct Props {
    view: ToolView,
    send: Callback<ToolRequest>,
}

#[component]
fn Root(Props { view, send }: &Props) -> Html {
    match view {
        ToolView::Lab { fragment, is_sharing, is_presenting } => {
            html! { <LabPage fragment={fragment.clone()} is_sharing={*is_sharing} is_presenting={*is_presenting} {send} /> }
        }
        ToolView::Change { fragment, is_sharing } => {
            html! { <ChangePage fragment={fragment.clone()} is_sharing={*is_sharing} {send} /> }
        }
        ToolView::Grade { fragment } => html! { <GradePage fragment={fragment.clone()} {send} /> },
        ToolView::LogViewer => html! { <LogViewer {send} /> },
    }
}
