//! Tests that a double click, a double tap or a held key acts once, except where more is meant.

use e2e::Page;
use serde_json::{Value, json};

/// Script that returns the number of the run's actions.
const ACTIONS: &str = "return raftbank.export().actions.length";

const PAY: &str = ".three > :first-child";
const CARD_PAY: &str = "form.pay [type=submit]";
const AMOUNT: &str = "form.pay input";

/// Script for clicks on an element, each as its number within a row of clicks and its time.
const CLICKS: &str = "
    const [selector, clicks] = arguments;
    for (const [detail, value] of clicks) {
      const click = new MouseEvent('click', { detail, bubbles: true });
      document.querySelector(selector).dispatchEvent(Object.defineProperty(click, 'timeStamp', { value }));
    }";

/// A double click pays once, says so, and does not undo itself. Clicks at a steady pace each pay.
pub(crate) async fn a_double_click_acts_once(page: &Page) {
    page.pause().await;
    let click = async |place: u8, clicks: Value| {
        page.run(CLICKS, vec![format!(".three > :nth-of-type({place})").into(), clicks]).await
    };
    click(1, json!([[1, 0], [2, 150]])).await;
    page.sidebar().shows("Two quick presses count as one.").await;
    click(1, json!([[1, 1000], [2, 1400], [3, 1800]])).await;
    page.run("return raftbank.run(3000).then(() => null)", vec![]).await;
    assert_eq!(page.balance("Bob").await, Some(140));

    click(3, json!([[1, 3000]])).await;
    page.action("Heal the network").appears().await;
    click(3, json!([[2, 3400]])).await;
    assert_ne!(page.state().await["channel"]["groups"], Value::Null);
}

#[derive(Clone, Copy, Debug)]
enum Device {
    Mouse,
    Finger,
    Key,
}

/// Makes real presses that are stamped a tenth of a second apart, and lets the page draw after each.
async fn press_quickly(page: &Page, device: Device, selectors: &[&str]) {
    let start = page.run("return Date.now() / 1000", vec![]).await.as_f64().expect("a number");
    let (x, y) = page.center_of(selectors[0]).await;
    for (selector, count) in selectors.iter().zip(1..) {
        page.run(MOVE_UNDER, vec![json!(selector), json!(x), json!(y)]).await;
        let (method, types, details) = match device {
            Device::Mouse => (
                "Input.dispatchMouseEvent",
                ["mousePressed", "mouseReleased"],
                json!({ "x": x, "y": y, "button": "left", "clickCount": count }),
            ),
            Device::Finger => (
                "Input.dispatchTouchEvent",
                ["touchStart", "touchEnd"],
                json!({ "touchPoints": [{ "x": x, "y": y }] }),
            ),
            Device::Key => (
                "Input.dispatchKeyEvent",
                ["keyDown", "keyUp"],
                json!({ "key": "Enter", "text": "\r", "windowsVirtualKeyCode": 13 }),
            ),
        };
        for event_type in types {
            let mut event = details.clone();
            event["type"] = json!(event_type);
            event["timestamp"] = json!(start + f64::from(count) / 10.0);
            page.devtools(method, event).await;
        }
        page.settle().await;
    }
}

/// Script that focuses an element, and moves its centre to a point unless it is in the diagram.
const MOVE_UNDER: &str = "
    const [selector, x, y] = arguments, element = document.querySelector(selector);
    const box = element.getBoundingClientRect(), moved = element.closest('.server-menu') ?? element;
    if (moved instanceof HTMLElement) moved.style.translate = `${x - box.x - box.width / 2}px ${y - box.y - box.height / 2}px`;
    element.focus();";

/// A second press neither heals the partition of the first, nor hits what has come under it. Only by
/// key does it pay again.
pub(crate) async fn a_double_press_acts_once_by_mouse_finger_and_key(page: &Page) {
    const PARTITION: &str = ".three > :last-child";
    const SERVER: &str = "#picture [data-server=S1] :is(.disc, .hex)";
    const CRASH: &str = ".server-menu button";
    let actions = async || page.run(ACTIONS, vec![]).await;
    page.enable_touch().await;
    for device in [Device::Mouse, Device::Finger, Device::Key] {
        page.reload().await;
        page.pause().await;
        if !matches!(device, Device::Key) {
            press_quickly(page, device, &[SERVER, CRASH]).await;
            assert_eq!(actions().await, 0, "{device:?} on a server");
            page.type_keys("\u{e00c}").await;
        }
        press_quickly(page, device, &[PARTITION, PARTITION]).await;
        page.action("Heal the network").appears().await;
        assert_eq!(actions().await, 1, "{device:?} on Partition");
        press_quickly(page, device, &[PAY, PAY]).await;
        let payments = if matches!(device, Device::Key) { 2 } else { 1 };
        assert_eq!(actions().await, 1 + payments, "{device:?} on Pay");
        if !matches!(device, Device::Key) {
            press_quickly(page, device, &[SERVER]).await;
            press_quickly(page, device, &[CRASH, PAY]).await;
            assert_eq!(actions().await, 3, "{device:?} in a menu");
        }
    }
}

/// The open card pays once for a double click or tap, whereas its + and the timeline's Step take both.
pub(crate) async fn a_double_press_pays_once_and_steps_twice(page: &Page) {
    const STEP: &str = "[aria-label=Step]";
    const COUNT_CLICKS: &str = "window.clicks = 0;
        document.querySelector(arguments[0]).addEventListener('click', () => clicks++)";
    let actions = async || page.run(ACTIONS, vec![]).await;
    page.enable_touch().await;
    for device in [Device::Mouse, Device::Finger] {
        page.reload().await;
        page.pause().await;
        // The card itself opens at a press, and puts its form under the pointer.
        press_quickly(page, device, &[".wallet > b", CARD_PAY]).await;
        assert_eq!(actions().await, 0, "{device:?} on a closed card");
        page.type_keys("\u{e00c}").await;
        page.wait_until("the closed card has the focus", async || {
            page.run("return document.activeElement.dataset.client", vec![]).await == "Alice"
        })
        .await;

        let form = page.open_card("Alice").await;
        press_quickly(page, device, &["form.pay [aria-label=More]"; 2]).await;
        assert_eq!(form.text_field("Amount").value().await, "12", "{device:?} on +");
        press_quickly(page, device, &[CARD_PAY, CARD_PAY]).await;
        assert_eq!(actions().await, 1, "{device:?} on Pay");

        page.run(COUNT_CLICKS, vec![STEP.into()]).await;
        press_quickly(page, device, &[STEP, STEP]).await;
        assert_eq!(page.run("return clicks", vec![]).await, 2, "{device:?} on Step");
    }
}

/// Presses Enter on an element, and holds it for three repeats.
async fn hold_enter(page: &Page, selector: &str) {
    page.run("document.querySelector(arguments[0]).focus()", vec![selector.into()]).await;
    let event = |event_type: &str, is_repeat: bool| json!({ "type": event_type, "autoRepeat": is_repeat, "key": "Enter", "text": "\r", "windowsVirtualKeyCode": 13 });
    for is_repeat in [false, true, true, true] {
        page.devtools("Input.dispatchKeyEvent", event("keyDown", is_repeat)).await;
        page.settle().await;
    }
    page.devtools("Input.dispatchKeyEvent", event("keyUp", false)).await;
}

/// Each press of Enter pays once, however long it is held. Held on +, it counts up.
pub(crate) async fn a_held_key_pays_once(page: &Page) {
    page.pause().await;
    // The key opens the card, whose field then has the focus.
    hold_enter(page, "[data-client=Alice]").await;
    assert_eq!(page.run(ACTIONS, vec![]).await, 0);
    hold_enter(page, "form.pay [aria-label=More]").await;
    assert_eq!(page.text_field("Amount").value().await, "14");
    for (selector, payments) in [AMOUNT, AMOUNT, CARD_PAY, CARD_PAY, PAY, PAY].into_iter().zip(1..)
    {
        hold_enter(page, selector).await;
        assert_eq!(page.run(ACTIONS, vec![]).await, payments, "{selector}");
    }
}
