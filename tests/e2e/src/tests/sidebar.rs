//! Tests of the sidebar's three actions, and of its sentences about payments and recovery.

use e2e::Page;
use serde_json::{Value, json};

/// Script that returns the position and height of each action.
const PLACES: &str = "
    return [...document.querySelectorAll('.three button')]
      .map((it) => it.getBoundingClientRect())
      .map((box) => [box.x, box.y, box.height].map(Math.round))";

async fn run_ms(page: &Page, ms: u32) {
    page.run("return raftbank.run(arguments[0]).then(() => null)", vec![ms.into()]).await;
}

/// On a laptop and on a phone, each key does what its slot shows, and no sentence moves a slot.
pub(crate) async fn the_actions_keep_their_places(page: &Page) {
    page.state().await;
    page.pause().await;
    let sidebar = page.sidebar();
    for (width, height) in [(1280, 720), (360, 740)] {
        page.set_viewport(width, height).await;
        run_ms(page, 1_500).await;
        let restart = format!("Restart {}", page.leader().await);
        let places: Value = page.run(PLACES, vec![]).await;
        assert_eq!(places.as_array().map(Vec::len), Some(3));
        for (key, sentence, action) in [
            ("p", "pending", "Pay Bob 10"),
            ("c", "has crashed", "Crash the leader"),
            ("x", "cut off", "Heal the network"),
            ("h", "is the leader", "Partition the network"),
        ] {
            page.type_keys(key).await;
            sidebar.shows(sentence).await;
            page.action(action).appears().await;
            assert_eq!(page.run(PLACES, vec![]).await, places, "after {key}, at {width}");
            run_ms(page, 1_500).await;
            assert_eq!(page.run(PLACES, vec![]).await, places, "later, at {width}");
        }
        page.region("Cluster").button(&restart).click().await;
        sidebar.shows("All five servers are up").await;
    }
}

/// A reload reports the recovered blocks and the faults that it ended. A first visit reports none,
/// and the next reload no faults.
pub(crate) async fn a_reload_says_what_was_recovered(page: &Page) {
    let sidebar = page.sidebar();
    page.action("Pay Bob 10").appears().await;
    page.pause().await;
    assert!(!sidebar.text().await.contains("recovered"));
    run_ms(page, 1_500).await;
    page.type_keys("p").await;
    run_ms(page, 1_500).await;
    page.type_keys("cx").await;
    page.action("Heal the network").appears().await;

    page.reload().await;
    sidebar
        .shows("All five servers restarted from their disks, and the network is connected again.")
        .await;
    sidebar.shows("The chain was recovered up to block").await;
    let attacks = page.region("Your attacks");
    attacks.shows("1 payment was recovered from the disks.").await;
    attacks.shows("3 survived, no money lost").await;
    page.reload().await;
    sidebar.shows("All five servers restarted from their disks. The chain").await;
    page.action("Pay Bob 10").click().await;
    page.wait_until("the press replaces it", async || !sidebar.text().await.contains("restarted"))
        .await;
}

/// Script for one click on an element, with its number within a double click.
const CLICK: &str = "
    const [selector, detail] = arguments;
    document.querySelector(selector).dispatchEvent(new MouseEvent('click', { detail, bubbles: true }));";

/// The second half of a double click counts only on a button that still says the same.
pub(crate) async fn a_double_click_does_not_undo_itself(page: &Page) {
    page.pause().await;
    let click = async |place: u8, number: u8| {
        page.run(CLICK, vec![format!(".three > :nth-of-type({place})").into(), number.into()]).await
    };
    click(1, 1).await;
    click(1, 2).await;
    page.run("return raftbank.run(3000).then(() => null)", vec![]).await;
    assert_eq!(page.balance("Bob").await, Some(120));

    click(3, 1).await;
    page.action("Heal the network").appears().await;
    click(3, 2).await;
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

/// A second press neither heals the partition of the first, nor hits what has come under it.
pub(crate) async fn a_double_press_acts_once_by_mouse_finger_and_key(page: &Page) {
    const PARTITION: &str = ".three > :last-child";
    const SERVER: &str = "#picture [data-server=S1] :is(.disc, .hex)";
    const CRASH: &str = ".server-menu button";
    const PAY: &str = ".three > :first-child";
    let actions = async || page.run("return raftbank.export().actions.length", vec![]).await;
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
        assert_eq!(actions().await, 3, "{device:?} on a button that stays the same");
        if !matches!(device, Device::Key) {
            press_quickly(page, device, &[SERVER]).await;
            press_quickly(page, device, &[CRASH, PAY]).await;
            assert_eq!(actions().await, 4, "{device:?} in a menu");
        }
    }
}

/// The list has the newest rows that fit, and says how many more a press shows.
pub(crate) async fn every_attack_can_be_seen(page: &Page) {
    // No window lists so many unasked.
    const ATTACKS: u64 = 10;
    const ROWS_SEEN: &str = "return [...document.querySelectorAll('.attacks li')]
        .filter((row) => row.offsetHeight > 0).length";
    page.state().await;
    page.pause().await;
    for _ in 0..ATTACKS {
        page.run("raftbank.act('crash S1')", vec![]).await;
        run_ms(page, 1_500).await;
        page.run("raftbank.act('restart S1')", vec![]).await;
    }
    let attacks = page.region("Your attacks");
    let rows_seen = async || page.run(ROWS_SEEN, vec![]).await.as_u64().unwrap();
    let offer = async || {
        let more = attacks.button(&format!("{} more", ATTACKS - rows_seen().await));
        more.exists().await.then_some(more)
    };
    page.wait_for("the hidden rows are offered", offer).await.click().await;
    page.wait_until("all rows are shown", async || rows_seen().await == ATTACKS).await;
    attacks.button("Fewer").click().await;
    page.wait_until("the oldest rows are hidden", async || rows_seen().await < ATTACKS).await;
}

pub(crate) async fn every_attack_can_be_seen_on_a_phone(page: &Page) {
    page.set_viewport(390, 664).await;
    every_attack_can_be_seen(page).await;
}
