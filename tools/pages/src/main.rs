//! The exports of the tools' WebAssembly module. The page runs one instance to show a tool, and
//! another in a Web Worker to read logs or to search for a failure in a script of Change Raft (the
//! Raft editor).

#[cfg(target_arch = "wasm32")]
#[expect(unreachable_pub, reason = "wasm-bindgen exports only public functions")]
mod exports {
    use js_sys::Function;
    use raftbank_tools::root;
    use wasm_bindgen::prelude::*;

    /// Shows the `ToolView` in this JSON. `listener` gets each `ToolRequest` as JSON.
    #[wasm_bindgen]
    pub fn show(view: &str, listener: Function) -> Result<(), JsError> {
        let send = move |request| {
            // Only a map with keys that are not strings could fail to serialize.
            let request = serde_json::to_string(&request).expect("a request has no map");
            // The page reports its own failures.
            let _ = listener.call1(&JsValue::NULL, &request.into());
        };
        root::show(serde_json::from_str(view)?, send.into());
        Ok(())
    }

    #[wasm_bindgen]
    pub fn hide() {
        root::hide();
    }

    /// Decodes a file for the bank's page, which does not download the tables of the code pages.
    #[wasm_bindgen]
    pub fn text(bytes: &[u8]) -> String {
        raftbank_input::text(bytes)
    }

    /// Returns the sentence that names the code page of such a file, unless it is in Unicode.
    #[wasm_bindgen(js_name = codePage)]
    pub fn code_page(bytes: &[u8]) -> Option<String> {
        raftbank_input::code_page(bytes).map(|code_page| code_page.to_string())
    }

    /// Searches a script of Change Raft, and posts the progress and the result to the page.
    #[wasm_bindgen(js_name = searchChange)]
    pub fn search_change(script: &str) {
        raftbank_tools::change::search(script, raftbank_ui::platform::worker::post_message);
    }

    /// One analysis of a set of log files. The worker begins each file, pushes its bytes in pieces,
    /// has them parsed by `advance`, and gets the result from `finish`.
    #[wasm_bindgen]
    pub struct Job(raftbank_log_worker::Job);

    #[wasm_bindgen]
    impl Job {
        #[wasm_bindgen(constructor)]
        pub fn new(wording: &str) -> Self {
            Self(raftbank_log_worker::Job::new(wording))
        }

        #[wasm_bindgen(js_name = beginFile)]
        pub fn begin_file(&mut self, name: &str) {
            self.0.begin_file(name);
        }

        pub fn push(&mut self, piece: &[u8]) -> bool {
            self.0.push(piece)
        }

        pub fn advance(&mut self) -> Option<f64> {
            self.0.advance()
        }

        pub fn finish(self) -> Parts {
            Parts(Box::new(self.0.finish()))
        }
    }

    /// The encoded parts of a job's result that have not been taken yet.
    #[wasm_bindgen]
    pub struct Parts(Box<dyn Iterator<Item = Vec<u8>>>);

    #[wasm_bindgen]
    impl Parts {
        pub fn take(&mut self) -> Option<Vec<u8>> {
            self.0.next()
        }
    }
}

fn main() {}
