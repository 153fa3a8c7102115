//! Functions that render, with their released signatures.

use crate::features::diagram::component::legend::all;
use crate::features::diagram::controls::Controls;
use crate::features::timeline::component::timeline_bar_with_note;
use crate::features::timeline::{Playback, TimelineBar};
use crate::model::command::Command;
use crate::model::workspace::axis::Window;
use yew::prelude::*;

/// Renders the Timeline region.
pub fn timeline_bar(
    timeline: &TimelineBar,
    playback: Playback,
    window: Option<Window>,
    send: &Callback<Command>,
) -> Html {
    timeline_bar_with_note(timeline, playback, None, window, send)
}

/// Forwards to [`all`], with the signature that earlier releases had.
#[doc(hidden)]
pub fn legend(_controls: &Controls, _send: &Callback<Command>) -> Html {
    all()
}
