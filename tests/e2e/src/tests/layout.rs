//! Tests of the first screen, the layout at different window sizes, and the color themes.

use super::accessibility::VIEWS;
use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// Script that lists the visible controls, other than servers, clients and blocks.
pub(crate) const CONTROLS: &str = "
    return [...document.querySelectorAll('button, a, select, input, [tabindex=\"0\"]')]
      .filter((it) => it.checkVisibility() && !it.closest('#picture') && !it.matches('.skip'))
      .filter((it) => !/^Block \\d/.test(it.ariaLabel ?? it.textContent.trim()))
      .map((it) => it.ariaLabel ?? it.textContent.trim());";

/// Script that reports which of the diagram's buttons lie outside the viewport, and whether the
/// page scrolls.
const OUTSIDE: &str = "
    const root = document.documentElement;
    const parts = [...document.querySelectorAll('#picture [role=button], .wallet')];
    const out = parts.filter((it) => {
      const box = it.getBoundingClientRect();
      return box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight;
    }).map((it) => it.ariaLabel);
    const scrolls = root.scrollHeight > root.clientHeight + 1 || root.scrollWidth > root.clientWidth + 1;
    return { out, scrolls, parts: parts.length };";

/// Script that records the placeholder's text, which is shown until the engine starts.
const RECORD_PLACEHOLDER: &str = "
    document.addEventListener('readystatechange',
      () => window.still ??= document.getElementById('boot').innerText);";

/// The first screen has the diagram, the sidebar, the timeline and at most two dozen controls.
pub(crate) async fn the_page_opens(page: &Page) {
    page.leader_in_real_time().await;
    for region in ["Cluster", "Sidebar", "Timeline"] {
        page.named(region).appears().await;
    }
    let controls = page.run(CONTROLS, vec![]).await;
    assert!(controls.as_array().is_some_and(|all| (15..=24).contains(&all.len())), "{controls}");
    page.assert_no_violations().await;
}

pub(crate) async fn the_first_screen_is_in_view_at_each_size_and_during_a_reload(page: &Page) {
    page.leader_in_real_time().await;
    for (width, height) in [(1280, 720), (390, 844), (1440, 900), (360, 640), (1920, 1080)] {
        page.set_viewport(width, height).await;
        let expected = json!({ "out": [], "scrolls": false, "parts": 8 });
        page.wait_until(&format!("all is in view at {width} by {height}"), async || {
            page.run(OUTSIDE, vec![]).await == expected
        })
        .await;
    }
    page.assert_no_violations().await;

    // During a reload, the placeholder shows the diagram's last state, without its messages.
    let has_heartbeats = "return document.querySelector('#picture .m-beat') !== null";
    page.wait_until("heartbeats are drawn", async || {
        page.run(has_heartbeats, vec![]).await == true
    })
    .await;
    page.add_init_script(RECORD_PLACEHOLDER).await;
    page.reload().await;
    let placeholder = page.run("return window.still", vec![]).await;
    let placeholder = placeholder.as_str().expect("the page notes it");
    assert!(
        placeholder.contains("leader") && placeholder.contains("Opening the bank"),
        "{placeholder}"
    );
    let picture = page.run("return localStorage['raftbank-still']", vec![]).await.to_string();
    assert!(picture.contains("hex") && !picture.contains("m-beat"), "{picture}");
    page.leader().await;
}

/// Script that defines `frame`, which describes the layout and the parts that must not jump, and
/// records its result for the boot frame.
const RECORD_FRAME: &str = "
    window.frame = (page) => {
      const { layout, room, width, height } = document.documentElement.dataset;
      const box = (part) => document.querySelector(`${page} ${part}`).getBoundingClientRect();
      const edges = [box('.top').bottom, box('.sidebar').left, box('.time').top].map(Math.round);
      return { names: [layout, room, width, height].join(' '), edges };
    };
    document.addEventListener('readystatechange', () => window.first ??= frame('#boot'));";

pub(crate) async fn the_layout_is_named_before_the_first_frame(page: &Page) {
    page.add_init_script(RECORD_FRAME).await;
    for (width, height, names) in [
        (1920, 1080, "laptop ample wide tall"),
        (1280, 720, "laptop low medium short"),
        (820, 1180, "tablet ample medium tall"),
        (768, 800, "phone tight narrow low"),
        (375, 553, "phone tight narrow tiny"),
        (844, 390, "landscape tight medium tiny"),
        (640, 360, "landscape tight narrow tiny"),
    ] {
        page.set_viewport(width, height).await;
        page.reload().await;
        page.region("Cluster").appears().await;
        let frames = page.run("return [first, frame('#app')]", vec![]).await;
        assert_eq!(frames[0]["names"], names, "{width} by {height}");
        assert_eq!(frames[0], frames[1], "{width} by {height}");
    }
}

pub(crate) async fn a_lessons_headline_keeps_its_size(page: &Page) {
    let size = "return getComputedStyle(document.querySelector('aside h1')).fontSize";
    // The third step asks a question, and the tour has the tracker.
    for (step, words) in [("terms", "term 1"), ("terms&step=3", "Who steps"), ("tour", "Skip")] {
        page.go(&format!("{}#lesson={step}", page.address())).await;
        page.sidebar().shows(words).await;
        for (width, height, pixels) in
            [(1440, 900, "23px"), (390, 844, "16px"), (1280, 720, "21px")]
        {
            page.set_viewport(width, height).await;
            page.settle().await;
            assert_eq!(page.run(size, vec![]).await, pixels, "{step}, {width} by {height}");
        }
    }
}

/// Script that returns `[]` if the page does not scroll, and otherwise its size and the elements
/// that overflow.
const OVERFLOW: &str = "
    const root = document.documentElement;
    if (root.scrollWidth <= root.clientWidth && root.scrollHeight <= root.clientHeight + 1) return [];
    const wide = [...document.body.querySelectorAll('*')].filter((it) =>
      it.getBoundingClientRect().right > root.clientWidth + 1);
    return [`${root.scrollWidth} of ${root.clientWidth}, ${root.scrollHeight} of ${root.clientHeight}`,
      ...wide.slice(0, 8).map((it) => it.outerHTML.slice(0, 120))];";

/// Script that lists the main controls that are smaller than a 44-pixel touch target.
const SMALL_TARGETS: &str = "
    return [...document.querySelectorAll('.top button, .play, .three button, .sidebar .button, .tabs button')]
      .filter((it) => it.checkVisibility())
      .map((it) => [it, it.getBoundingClientRect()])
      .filter(([, box]) => box.height < 43.5 || box.width < 43.5)
      .map(([it, box]) => `${it.ariaLabel ?? it.innerText}: ${Math.round(box.width)} x ${Math.round(box.height)}`);";

/// Script that lists the matches of a selector that are covered or outside the viewport.
const COVERED: &str = "
    const shows = (it, x, y) => it.contains(document.elementFromPoint(x, y));
    return [...document.querySelectorAll(arguments[0])]
      .map((it) => [it, it.getBoundingClientRect()])
      .filter(([it, box]) => !shows(it, box.x + 9, box.y + 9) || !shows(it, box.right - 9, box.bottom - 9))
      .map(([it]) => it.innerText);";

/// The page never scrolls, in any workspace view, on a phone, a tablet or a laptop at 200% zoom.
/// The main actions stay visible, and on a phone they are large enough to tap.
pub(crate) async fn the_page_fits_its_window(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 10).await;
    // 640 is a 1,280-pixel screen at 200% zoom, and 844 is a phone in landscape.
    let windows =
        [(320, 568), (390, 844), (640, 360), (844, 390), (768, 1024), (1280, 720), (360, 740)];
    for (width, height) in windows {
        page.set_viewport(width, height).await;
        let at = format!("{width} by {height}");
        let fits = async || page.run(OVERFLOW, vec![]).await == json!([]);
        page.wait_until(&format!("the page fits, {at}"), fits).await;
        let wait_until_visible = async |selector: &str| {
            let is_visible = async || page.run(COVERED, vec![json!(selector)]).await == json!([]);
            page.wait_until(&format!("{selector} is in sight, {at}"), is_visible).await;
        };
        wait_until_visible(".three button").await;
        page.type_keys(&format!("/{}", Key::Up)).await;
        page.named("Found").appears().await;
        wait_until_visible(".palette input, .palette [aria-selected]").await;
        page.type_keys(&Key::Escape).await;
        if width < 500 {
            assert_eq!(
                page.run(SMALL_TARGETS, vec![]).await,
                json!([]),
                "too small for a finger, {at}"
            );
        }
        for view in VIEWS {
            page.open_tab(view).await;
            page.wait_until(&format!("{view} fits, {at}"), fits).await;
        }
        page.type_keys("w").await;
    }
}

/// The menu offers the workspace, and opens in the side tools too.
pub(crate) async fn a_tablet_reaches_the_workspace(page: &Page) {
    page.set_viewport(768, 1024).await;
    page.button("More").click().await;
    page.sidebar().named("Workspace").click().await;
    page.region("Workspace").shows("Logs").await;

    // The menu also opens on a screen that has no sidebar.
    page.open_from_learn("Log viewer").await;
    page.region("Log").appears().await;
    page.button("More").click().await;
    page.named("Search commands").appears().await;
}

/// With nine servers, eight clients and several candidates, no label in the diagram overlaps
/// another or overflows, using the browser's real fonts.
pub(crate) async fn labels_do_not_overlap_in_a_large_cluster(page: &Page) {
    page.set_real_time_speed().await;
    page.button("Pause").click().await;
    page.run(LARGE_CLUSTER, vec![]).await;
    page.wait_until("nine servers are there", async || {
        page.state().await["servers"].as_array().is_some_and(|servers| servers.len() == 9)
    })
    .await;
    assert_eq!(
        page.run(RUN_UNTIL_TWO_CANDIDATES, vec![]).await,
        json!(true),
        "several ask for votes at once"
    );
    for (width, height) in [(1440, 900), (1280, 720), (390, 844), (360, 740)] {
        page.set_viewport(width, height).await;
        // Servers take a moment to move to their new positions.
        page.wait_until(&format!("nothing overlaps, {width} pixels wide"), async || {
            page.run(OVERLAPS, vec![]).await == json!([])
        })
        .await;
    }
}

/// Script that starts a new run with nine servers, eight clients and long delays.
const LARGE_CLUSTER: &str = "
    const run = raftbank.export();
    Object.assign(run, { actions: [], until: 0, steps: 0 });
    delete run.seal;
    Object.assign(run.config, { servers: 9, clients: 8 });
    return raftbank.load(run).then(() => raftbank.act('network delay=150ms-250ms'));";

/// Script that advances time until at least two servers are candidates.
const RUN_UNTIL_TWO_CANDIDATES: &str = "
    return (async () => {
      for (let step = 0; step < 600; step++) {
        await raftbank.run(10);
        const roles = raftbank.state().servers.map((server) => server.role);
        if (roles.filter((role) => role === 'candidate').length >= 2) return true;
      }
      return false;
    })();";

/// Script that lists the labels that overlap each other or overflow the diagram.
const OVERLAPS: &str = "
    const picture = document.querySelector('#picture').getBoundingClientRect();
    const all = [...document.querySelectorAll('#picture text')]
      .filter((it) => it.textContent.trim() && !it.matches('.m-blk-n') && it.checkVisibility())
      .map((it) => [it.textContent.trim(), it.getBoundingClientRect()]);
    const apart = (one, other) => one.right <= other.left + 1 || other.right <= one.left + 1
      || one.bottom <= other.top + 4 || other.bottom <= one.top + 4;
    return all.flatMap(([name, box], place) => [
      ...(box.left < picture.left - 1 || box.right > picture.right + 1 ? [`${name} sticks out`] : []),
      ...all.slice(place + 1).filter(([, other]) => !apart(box, other)).map(([other]) => `${name} on ${other}`),
    ]);";

/// The chosen theme is applied after a reload, before the engine starts.
pub(crate) async fn the_theme_survives_a_reload(page: &Page) {
    let background =
        async || page.run("return getComputedStyle(document.body).backgroundColor", vec![]).await;
    page.set_color_scheme("light").await;
    let light = background().await;
    page.button("More").click().await;
    page.find("radio", "Dark").click().await;
    page.wait_until("it is dark", async || background().await != light).await;
    let dark = background().await;

    // Record the theme as soon as the body exists.
    let record_theme = "new MutationObserver((_, it) => {
                  if (!document.body) return;
                  it.disconnect();
                  window.first = [document.documentElement.dataset.theme, Boolean(window.raftbank)];
                }).observe(document, { childList: true, subtree: true })";
    let init_script = page.add_init_script(record_theme).await;
    page.reload().await;
    page.button("More").appears().await;
    assert_eq!(page.run("return window.first", vec![]).await, json!(["dark", false]));
    assert_eq!(background().await, dark);
    page.remove_init_script(init_script).await;
}

/// Colors are the same in a browser without CSS `light-dark()`. The test simulates one by renaming
/// the function in the style sheets.
pub(crate) async fn themes_work_without_css_light_dark(page: &Page) {
    page.pause().await;
    let colours = "return ['light', 'dark'].map((theme) => {
        document.documentElement.dataset.theme = theme;
        document.getAnimations().forEach((it) => it.cancel());
        return [...document.querySelectorAll('#picture *')].map((it) => getComputedStyle(it).fill);
      })";
    let usual = page.run(colours, vec![]).await;
    assert_ne!(usual[0], usual[1]);
    let disable_light_dark =
        "document.adoptedStyleSheets = [...document.querySelectorAll('style')].map((style) => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(style.textContent.replaceAll('light-dark(', 'unknown('));
        style.remove();
        return sheet;
      })";
    page.run(disable_light_dark, vec![]).await;
    assert_eq!(page.run(colours, vec![]).await, usual);
}
