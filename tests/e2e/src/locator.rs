//! Finds elements by role and accessible name, like assistive technology, and operates them like a
//! user.
//!
//! A [`Locator`] is a query, not an element. It is evaluated again for each action, so it survives
//! re-rendering. An action is retried until exactly one visible element matches and accepts it, and
//! fails the test after [`WAIT_TIMEOUT`].

use crate::page::{Page, WAIT_TIMEOUT};
use fantoccini::actions::{InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};
use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::fmt;
use std::time::Instant;

/// Script that computes roles and accessible names in the page. The test
/// `finder_agrees_with_chromium` compares them with the browser's own.
pub const FINDER: &str = include_str!("find.js");

/// The JSON key of an element reference (WebDriver §12.1).
const ELEMENT_KEY: &str = "element-6066-11e4-a52e-4f735466cecf";

/// A query for elements on the page.
#[derive(Clone)]
pub struct Locator<'a> {
    page: &'a Page,
    /// Nested filters, outermost first. Each matches descendants of the one before it.
    steps: Vec<Value>,
}

impl<'a> Locator<'a> {
    pub(crate) fn anywhere(page: &'a Page) -> Self {
        Self { page, steps: Vec::new() }
    }

    /// Locates a descendant by role and exact accessible name.
    pub fn find(&self, role: &str, name: &str) -> Self {
        self.then(json!({ "role": role, "name": name }))
    }

    /// Locates a descendant by role alone.
    pub fn any(&self, role: &str) -> Self {
        self.then(json!({ "role": role }))
    }

    /// Locates a descendant of any role whose accessible name starts with `start`.
    pub fn named(&self, start: &str) -> Self {
        self.then(json!({ "start": start }))
    }

    /// Locates a descendant with the role `button`.
    pub fn button(&self, name: &str) -> Self {
        self.find("button", name)
    }

    /// Locates a descendant with the role `group`.
    pub fn group(&self, name: &str) -> Self {
        self.find("group", name)
    }

    /// Locates a descendant with the role `list`.
    pub fn list(&self, name: &str) -> Self {
        self.find("list", name)
    }

    /// Locates a descendant with the role `textbox`.
    pub fn text_field(&self, name: &str) -> Self {
        self.find("textbox", name)
    }

    /// Locates a descendant with the role `spinbutton`.
    pub fn number_field(&self, name: &str) -> Self {
        self.find("spinbutton", name)
    }

    /// Locates a descendant with the role `combobox`.
    pub fn choice(&self, name: &str) -> Self {
        self.find("combobox", name)
    }

    fn then(&self, step: Value) -> Self {
        let mut nested = self.clone();
        nested.steps.push(step);
        nested
    }

    /// Clicks the element.
    pub async fn click(&self) {
        self.act(async |element| match element.click().await {
            // The drivers of Firefox and WebKit cannot scroll to or locate elements inside an SVG.
            Err(error) if error.is_element_not_interactable() => self.click_center(element).await,
            clicked => clicked,
        })
        .await;
    }

    /// Clicks the center of an element with raw mouse actions.
    async fn click_center(&self, element: &Element) -> Result<(), CmdError> {
        let center = "const { x, y, width, height } = arguments[0].getBoundingClientRect();
                      return [x + width / 2, y + height / 2].map(Math.round)";
        let center = self.page.client().execute(center, vec![json!(element)]).await?;
        let (x, y) = serde_json::from_value(center)?;
        let to = PointerAction::MoveTo { duration: None, x, y };
        let down = PointerAction::Down { button: MOUSE_BUTTON_LEFT };
        let up = PointerAction::Up { button: MOUSE_BUTTON_LEFT };
        let press = MouseActions::new("mouse".to_owned()).then(to).then(down).then(up);
        self.page.client().perform_actions(press).await
    }

    /// Replaces a field's content by typing. The old content is selected and deleted with keys, so
    /// that the page receives input events.
    pub async fn fill(&self, text: &str) {
        // On macOS, Control+A only moves to the start of the line.
        let modifier = if cfg!(target_os = "macos") { Key::Command } else { Key::Control };
        let [modifier, delete] = [modifier, Key::Backspace].map(char::from);
        let keys = format!("{modifier}a{modifier}{delete}{text}");
        self.act(async |element| element.send_keys(&keys).await).await;
    }

    /// Focuses the element and sends keys to it (see [`fantoccini::key::Key`]).
    pub async fn press(&self, keys: &str) {
        self.act(async |element| element.send_keys(keys).await).await;
    }

    /// Chooses the option with this label.
    pub async fn choose(&self, label: &str) {
        self.act(async |element| element.select_by_label(label).await).await;
    }

    /// Returns a picture of the element, as PNG.
    pub async fn screenshot(&self) -> Vec<u8> {
        self.act(async |element| element.screenshot().await).await
    }

    /// Returns the element's visible text.
    pub async fn text(&self) -> String {
        self.act(async |element| element.text().await).await
    }

    /// Returns a field's value.
    pub async fn value(&self) -> String {
        self.act(async |element| element.prop("value").await).await.unwrap_or_default()
    }

    /// Whether the element is enabled.
    pub async fn is_enabled(&self) -> bool {
        self.act(async |element| element.is_enabled().await).await
    }

    /// Returns the element's accessible name.
    pub async fn name(&self) -> String {
        let find_name = format!("{FINDER}\nreturn names(arguments[0]);");
        self.page
            .wait_for(&format!("there is one {self}"), async || {
                let names = self.page.run(&find_name, vec![json!(self.steps)]).await;
                let [name] = names.as_array()?.as_slice() else { return None };
                name.as_str().map(str::to_owned)
            })
            .await
    }

    /// Returns the texts of all current matches in document order, without waiting.
    pub async fn texts(&self) -> Vec<String> {
        let find_texts = format!("{FINDER}\nreturn find(arguments[0]).map((it) => it.innerText);");
        let texts = self.page.run(&find_texts, vec![json!(self.steps)]).await;
        let texts = texts.as_array().cloned().unwrap_or_default();
        // The page joins a number to its word with a non-breaking space.
        texts.iter().filter_map(Value::as_str).map(|text| text.replace('\u{a0}', " ")).collect()
    }

    /// Counts the current matches, without waiting.
    pub async fn count(&self) -> usize {
        let count = format!("{FINDER}\nreturn find(arguments[0]).length;");
        let count = self.page.run(&count, vec![json!(self.steps)]).await;
        serde_json::from_value(count).expect("a length is a number")
    }

    /// Whether any element matches, without waiting.
    pub async fn exists(&self) -> bool {
        self.count().await > 0
    }

    /// Waits until an element matches.
    pub async fn appears(&self) {
        self.page.wait_until(&format!("{self} appears"), async || self.exists().await).await;
    }

    /// Waits until the text of a matching element contains `text`.
    pub async fn shows(&self, text: &str) {
        let shows = async || self.texts().await.iter().any(|shown| shown.contains(text));
        self.page.wait_until(&format!("{self} shows '{text}'"), shows).await;
    }

    /// Finds the element and applies `action` to it, retrying until it succeeds or [`WAIT_TIMEOUT`]
    /// has passed.
    async fn act<T>(&self, action: impl AsyncFn(&Element) -> Result<T, CmdError>) -> T {
        let start = Instant::now();
        loop {
            let problem = match self.elements().await.as_deref() {
                // WebKit's driver fails if a match leaves the page before it has been returned.
                Err(error) => error.to_string(),
                Ok([]) => "is not there".to_owned(),
                Ok([element]) => match action(element).await {
                    Ok(value) => return value,
                    // The element was re-rendered, disabled or covered. A user would try again.
                    Err(error) => error.to_string(),
                },
                Ok(several) => format!("is not one but {}", several.len()),
            };
            assert!(start.elapsed() < WAIT_TIMEOUT, "{self} {problem}, for {WAIT_TIMEOUT:?}");
            self.page.sleep_between_polls().await;
        }
    }

    async fn elements(&self) -> Result<Vec<Element>, CmdError> {
        let find = format!("{FINDER}\nreturn find(arguments[0]);");
        let client = self.page.client();
        let found = client.execute(&find, vec![json!(self.steps)]).await?;
        let found = found.as_array().cloned().unwrap_or_default();
        let ids = found.iter().filter_map(|element| element[ELEMENT_KEY].as_str());
        Ok(ids.map(|id| Element::from_element_id(client.clone(), id.to_owned().into())).collect())
    }
}

/// Describes the query for failure messages, such as `button "Send transfer" in group "Alice"`.
impl fmt::Display for Locator<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, step) in self.steps.iter().rev().enumerate() {
            if position > 0 {
                f.write_str(" in ")?;
            }
            match (step["role"].as_str(), step["name"].as_str(), step["start"].as_str()) {
                (Some(role), Some(name), _) => write!(f, "{role} \"{name}\"")?,
                (Some(role), None, _) => f.write_str(role)?,
                (None, _, start) => write!(f, "\"{}…\"", start.unwrap_or_default())?,
            }
        }
        Ok(())
    }
}
