//! What a button does when it is pressed.

use yew::prelude::*;

/// Sends a command at every press.
pub fn press<C: Clone + 'static>(send: &Callback<C>, command: C) -> Callback<MouseEvent> {
    send.reform(move |_| command.clone())
}

/// Does something at every event, with what it has to hold for that.
pub fn on<T: 'static, E>(held: T, act: impl Fn(&T, E) + 'static) -> Callback<E> {
    Callback::from(move |event| act(&held, event))
}

/// What stands in the field that an event comes from.
pub fn value_of(event: &Event) -> String {
    // Lists and larger fields have a value, too.
    event.target_unchecked_into::<web_sys::HtmlInputElement>().value()
}

/// Sends several commands, one after the other.
pub fn press_all<C: Clone + 'static>(send: &Callback<C>, commands: &[C]) -> Callback<MouseEvent> {
    let (send, commands) = (send.clone(), commands.to_vec());
    Callback::from(move |_| commands.iter().for_each(|command| send.emit(command.clone())))
}
