//! Monkey test: presses random controls and keys, to reach paths that no other test takes.

use e2e::Page;
use serde_json::json;

/// Number of presses at each window size.
const PRESSES: u32 = 400;

/// Script that presses the key or visible control selected by a random number, and returns its name
/// after the next frame. It prefers the controls that were pressed least often.
const PRESS: &str = r#"
    const [number] = arguments;
    const pick = (list) => list[(number >>> 3) % list.length];
    const drawn = (name) => new Promise((done) => requestAnimationFrame(() => done(name)));
    if (number % 4 == 0) {
      const key = pick(['Escape', 'w', 'p', 'x', 'c', 'b', ',', '/', ' ']);
      dispatchEvent(new KeyboardEvent('keydown', { key }));
      return drawn(`key '${key}'`);
    }
    const name = (it) => it.ariaLabel ?? it.textContent;
    const leavesPage = /^(Print|Save|Download|Copy|Projector|Next Cut the power)|file/i;
    const controls = [...document.querySelectorAll('button, [role=button]')]
      .filter((it) => it.checkVisibility() && !it.closest('[inert]') && !leavesPage.test(name(it)));
    const counts = window.presses ??= new Map();
    const kind = (it) => name(it).replace(/\d+|Alice|Bob|Carol/g, '').slice(0, 16);
    const count = (it) => counts.get(kind(it)) ?? 0;
    const least = Math.min(...controls.map(count));
    const control = pick(controls.filter((it) => count(it) == least));
    if (!control) return drawn('nothing');
    counts.set(kind(control), least + 1);
    if (control.click) control.click();
    else control.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    return drawn(name(control));"#;

/// Script that gives every frame the same time. The page may play, but only [`ADVANCE`] moves its
/// virtual time, so that each press meets the same state in every run.
const HOLD_CLOCK: &str = "
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request(() => callback(0));";

/// Script that lets a tenth of a virtual second pass, and returns the page's report of a bug.
const ADVANCE: &str = "
    const report = () => document.querySelector('.bug')?.innerText;
    return report() ?? raftbank.run(100).then(report, report)";

/// No sequence of presses makes the engine panic. It takes hundreds of presses at each size to
/// reach the controls that lie behind other controls.
pub(crate) async fn random_input_causes_no_panic(page: &Page) {
    page.state().await;
    page.fix_random_numbers().await;
    page.run(HOLD_CLOCK, vec![]).await;
    page.start_fixed_bank().await;
    page.run("return raftbank.run(2000).then(() => null)", vec![]).await;
    page.leader().await;
    let mut state: u64 = 1;
    let mut pressed = Vec::new();
    for (width, height) in [(1440, 900), (390, 844)] {
        page.set_viewport(width, height).await;
        for _ in 0..PRESSES {
            // Park and Miller's generator.
            state = state * 48_271 % 2_147_483_647;
            pressed.push(page.run(PRESS, vec![json!(state)]).await);
            let bug = page.run(ADVANCE, vec![]).await;
            assert!(bug.is_null(), "{bug}\nafter pressing {}", json!(pressed));
        }
    }
}
