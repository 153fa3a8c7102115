//! Helpers that build Yew callbacks for clicks and input events.

use yew::prelude::*;

/// Returns a callback that sends `command` on every click.
pub fn press<C: Clone + 'static>(send: &Callback<C>, command: C) -> Callback<MouseEvent> {
    send.reform(move |_| command.clone())
}

/// Returns a callback that owns `state` and passes it to `handle` with every event.
pub fn on<T: 'static, E>(state: T, handle: impl Fn(&T, E) + 'static) -> Callback<E> {
    Callback::from(move |event| handle(&state, event))
}

/// Returns the value of the form control that fired an event.
pub fn value_of(event: &Event) -> String {
    // `<select>` and `<textarea>` have the same `value` property.
    event.target_unchecked_into::<web_sys::HtmlInputElement>().value()
}

/// Returns a callback that sends several commands in order on every click.
pub(crate) fn press_all<C: Clone + 'static>(
    send: &Callback<C>,
    commands: &[C],
) -> Callback<MouseEvent> {
    let (send, commands) = (send.clone(), commands.to_vec());
    Callback::from(move |_| commands.iter().for_each(|command| send.emit(command.clone())))
}
