//! File downloads: logs, disks, receipts and images. `share` exports whole runs.

use super::{Driver, Runtime};
use crate::features::share::image;
use crate::features::workspace::axis::drawing::{Size, TimeView};
use crate::features::workspace::axis::svg::svg;
use crate::features::workspace::spacetime::view_model::diagram;
use crate::model::command::Download;
use crate::platform::browser;
use crate::text::time::format_time;
use raftbank_bank::base::ServerId;
use raftbank_bank::disk::Disk;
use raftbank_bank::disk::layout::server_prefix;
use raftbank_scenario::saved_state;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::Event;
use std::fmt::Write as _;
use wasm_bindgen_futures::spawn_local;

/// The size of a downloaded space-time diagram, in pixels. With many lanes it grows taller.
const DIAGRAM: Size = Size { width: 1280.0, height: 480.0 };

impl Driver {
    pub(super) fn download(&mut self, download: &Download, runtime: &Runtime) {
        let (name, text) = match download {
            Download::Run => return self.export(runtime),
            Download::Svg => return self.save_image(false, runtime),
            Download::Png => return self.save_image(true, runtime),
            Download::ServerLog(id) => {
                let is_of_server = |event: &Event| event.kind.server() == Some(*id);
                (format!("server_{id}.log"), log(self.controller.simulation(), is_of_server))
            }
            Download::ChannelLog => {
                let is_message = |event: &Event| event.kind.envelope().is_some();
                ("channel.log".to_owned(), log(self.controller.simulation(), is_message))
            }
            Download::Persisted(id) => {
                self.controller.session.run.store_lineage();
                (format!("server_{id}_state.json"), self.disk_as_file(*id))
            }
            Download::Receipt(id) => {
                let Some(text) = self.controller.session.run.save_receipt(*id) else { return };
                (format!("receipt_{}_{}.json", id.client, id.seq), text)
            }
            Download::Diagram => {
                let diagram = diagram(self.controller.branches(), &self.controller.screen.state);
                let title = format!("Space-time, {}", diagram.axis.window.words());
                ("space-time.svg".to_owned(), svg(&diagram.draw(DIAGRAM, None), &title))
            }
            Download::Key(key) => {
                let name = format!("{}.txt", key.replace('/', "_"));
                (name, browser::storage_get(key).unwrap_or_default())
            }
        };
        self.report_save(browser::download(&name, &text).is_ok());
    }

    /// Renders the image that is set up in Share as SVG. Its title names the time and the seed.
    fn share_svg(&self) -> Option<String> {
        let options = &self.sharing.as_ref()?.options;
        let narration = &self.shown.as_ref()?.narration;
        let world = self.controller.simulation().world();
        let title = format!("Raftbank · {} · seed {}", format_time(world.now()), world.seed());
        let figure = options.figure(narration.headline()).svg(self.controller.simulation());
        image::export_svg(&figure, options, &title)
    }

    pub(super) fn copy_image(&self, done: impl FnOnce(bool) + 'static) {
        if let Some(drawing) = self.share_svg() {
            spawn_local(async move { done(image::copy(drawing).await.is_ok()) });
        }
    }

    fn save_image(&mut self, as_png: bool, runtime: &Runtime) {
        let name = format!("raftbank-{}ms", self.controller.simulation().world().now().0 / 1000);
        let Some(drawing) = self.share_svg() else { return };
        if !as_png {
            self.report_save(browser::download(&format!("{name}.svg"), &drawing).is_ok());
            return;
        }
        let runtime = runtime.clone();
        spawn_local(async move {
            let png = image::rasterize(drawing).await;
            let save = |blob| browser::save_blob(&blob, &format!("{name}.png")).is_ok();
            let saved = png.is_ok_and(save);
            runtime.with(|driver| {
                driver.report_save(saved);
                driver.refresh();
            });
        });
    }

    pub(super) fn report_save(&mut self, saved: bool) {
        if !saved {
            self.controller.show_notice("The browser did not let the file be saved");
        }
    }

    /// Serialises a server's disk for download. At the end of the saved branch its keys come from
    /// the browser's storage, which the user may have edited, and otherwise from the simulated
    /// disk.
    fn disk_as_file(&self, id: ServerId) -> String {
        let prefix = server_prefix(id);
        let world = self.controller.simulation().world();
        let keys: Vec<String> = if self.controller.branches().is_live_now() {
            let keys = self.controller.session.run.mirror.storage().keys().unwrap_or_default();
            keys.iter().filter(|key| key.starts_with(&prefix)).map(ToString::to_string).collect()
        } else {
            let keys = world.node(id).into_iter().flat_map(|node| node.disk().image().keys());
            keys.map(|key| format!("{prefix}{key}")).collect()
        };
        let with_text = |key: String| self.controller.read_key(&key).map(|text| (key, text));
        saved_state::file(world, id, keys.into_iter().filter_map(with_text).collect())
    }
}

fn log(simulation: &Simulation, belongs: impl Fn(&Event) -> bool) -> String {
    let trace = simulation.trace();
    let mut text = String::new();
    if trace.forgotten() > 0 {
        let _ = writeln!(text, "# {} older events are no longer in memory", trace.forgotten());
    }
    for event in trace.iter().filter(|event| belongs(event)) {
        let _ = writeln!(text, "{event}");
    }
    text
}
