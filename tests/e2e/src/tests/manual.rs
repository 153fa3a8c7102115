//! Tests that Help links to the manual if the site has one, that the manual's own links resolve,
//! that its script runs, and that About links to the licence notices.

use super::hosting::copy_built_page;
use e2e::{Page, serve};
use serde_json::json;
use std::fs;

/// Script that follows every link within the manual. It returns the number of pages, the links that
/// lead to no file or heading, and the files that a page would load from another server.
const CRAWL: &str = "return (async () => {
      const pages = new Map();
      const load = async (address) => {
        const response = await fetch(address);
        const isPage = response.ok && address.endsWith('.html');
        return isPage ? new DOMParser().parseFromString(await response.text(), 'text/html') : response.ok;
      };
      const faults = [];
      pages.set(location.href, document);
      for (const [address, page] of pages) {
        for (const element of page.querySelectorAll?.('[href], [src]') ?? []) {
          const url = new URL(element.getAttribute('href') ?? element.getAttribute('src'), address);
          if (url.origin !== location.origin) {
            if (element.localName !== 'a') faults.push(`${address} loads ${url}`);
            if (url.hostname === '127.0.0.1') faults.push(`${address} links to ${url}`);
            continue;
          }
          if (url.pathname === '/') continue; // The bank's addresses name no headings.
          const file = url.origin + url.pathname;
          if (!pages.has(file)) pages.set(file, await load(file));
          const target = pages.get(file);
          const heading = decodeURIComponent(url.hash.slice(1));
          if (!target || (heading && !target.getElementById(heading))) faults.push(`${address} links to ${url}`);
        }
      }
      return { pages: [...pages.keys()].filter((address) => address.endsWith('.html')).length, faults };
    })()";

async fn open_help(page: &Page) {
    page.state().await;
    page.open_from_menu("Help").await;
    page.sidebar().find("radio", "About").appears().await;
}

/// Presses a link in the sidebar, and goes to the tab that it opens.
async fn follow_link(page: &Page, name: &str) {
    page.sidebar().find("link", name).click().await;
    let client = page.client();
    let bank = client.window().await.expect("the bank has a tab");
    let other_tab = async || client.windows().await.ok()?.into_iter().find(|tab| *tab != bank);
    let opened = page.wait_for("a second tab opens", other_tab).await;
    client.switch_to_window(opened).await.expect("the tab is open");
}

pub(crate) async fn about_leads_to_the_licence_notices(page: &Page) {
    open_help(page).await;
    page.sidebar().find("radio", "About").click().await;
    follow_link(page, "licence notices").await;
    for text in ["The Raftbank authors", "ed25519-dalek", "Mozilla Public License"] {
        page.main().shows(text).await;
    }
}

pub(crate) async fn the_manual_opens_a_lesson_in_the_page_beside_it(page: &Page) {
    page.go(&format!("{}manual/docs/teacher.html", page.address())).await;
    page.main().find("link", "Challenge: Stop the bank").click().await;
    page.sidebar().shows("Six links connect four servers.").await;
    let expected = format!("{}#lesson=stop_the_bank", page.address());
    assert_eq!(page.run("return location.href", vec![]).await, expected);
}

pub(crate) async fn help_leads_to_the_manual(page: &Page) {
    open_help(page).await;
    follow_link(page, "The manual").await;
    page.main().shows("A bank that you can break").await;

    let found = page.run(CRAWL, vec![]).await;
    assert_eq!(found["faults"], json!([]));
    assert!(found["pages"].as_u64() > Some(20), "{found}");
}

pub(crate) async fn help_has_no_link_without_a_manual(page: &Page) {
    let copy = copy_built_page();
    let index = copy.path().join("index.html");
    let html = fs::read_to_string(&index).expect("the page has an index");
    fs::write(&index, html.replace("rel=\"help\"", "")).expect("the file is writable");
    let server = serve(copy.path());
    page.go(server.address()).await;
    open_help(page).await;
    assert!(!page.sidebar().find("link", "The manual").exists().await);
}

/// The example's last line is an expression, with its value in a comment.
pub(crate) async fn the_manuals_script_gives_its_value(page: &Page) {
    let (_, rest) = include_str!("../../../../docs/library.md").split_once("```js\n").unwrap();
    let (example, _) = rest.split_once("\n```").unwrap();
    let (statements, last_line) = example.rsplit_once('\n').unwrap();
    let (expression, value) = last_line.split_once("// ").unwrap();
    page.state().await;
    let script = format!("return (async () => {{ {statements} return {expression} }})()");
    assert_eq!(page.run(&script, vec![]).await.to_string(), value);
}
