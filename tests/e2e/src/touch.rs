//! Touch input through Chromium's DevTools protocol. The browser itself interprets the touches as
//! taps, drags, pinches or scrolls.

use crate::page::Page;
use serde_json::{Value, json};

/// A position in the viewport, in CSS pixels.
pub type Point = (f64, f64);

impl Page {
    /// Emulates a touch screen.
    pub async fn enable_touch(&self) {
        let options = json!({ "enabled": true, "maxTouchPoints": 2 });
        self.devtools("Emulation.setTouchEmulationEnabled", options).await;
    }

    /// Dispatches a `touchStart`, `touchMove` or `touchEnd` event. `points` are the touches that
    /// are down after the event.
    pub async fn touch(&self, event_type: &str, points: &[Point]) {
        let points: Vec<Value> = points
            .iter()
            .enumerate()
            .map(|(id, (x, y))| json!({ "x": x, "y": y, "id": id }))
            .collect();
        let touch = json!({ "type": event_type, "touchPoints": points });
        self.devtools("Input.dispatchTouchEvent", touch).await;
    }

    /// Swipes with one finger for each `(from, to)` pair, in ten steps.
    pub async fn swipe(&self, paths: &[(Point, Point)]) {
        let points_at = |step: i32| {
            let at = |from: f64, to: f64| from + (to - from) * f64::from(step) / 10.0;
            let points = paths.iter().map(|(from, to)| (at(from.0, to.0), at(from.1, to.1)));
            points.collect::<Vec<_>>()
        };
        self.touch("touchStart", &points_at(0)).await;
        for step in 1..=10 {
            self.touch("touchMove", &points_at(step)).await;
        }
        self.touch("touchEnd", &[]).await;
    }
    /// Taps the center of the element that a CSS selector matches.
    pub async fn tap(&self, selector: &str) {
        let at = self.center_of(selector).await;
        self.touch("touchStart", &[at]).await;
        self.touch("touchEnd", &[]).await;
    }

    /// Waits until an element has stopped moving, and returns its center.
    pub async fn center_of(&self, selector: &str) -> Point {
        let center = self.run(STABLE_CENTER, vec![json!(selector)]).await;
        (center[0].as_f64().unwrap_or(0.0), center[1].as_f64().unwrap_or(0.0))
    }
}

const STABLE_CENTER: &str = "
    const spot = () => {
      const box = document.querySelector(arguments[0])?.getBoundingClientRect();
      return box && [box.left + box.width / 2, box.top + box.height / 2];
    };
    return (async () => {
      for (;;) {
        const before = spot();
        await new Promise((go) => setTimeout(go, 100));
        if (before && before.join() === spot()?.join()) return before;
      }
    })();";
