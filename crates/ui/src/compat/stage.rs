//! The items of `ui::stage` in release 0.1.1: the cluster diagram. They keep their old names here,
//! so that code written for that release still compiles.

use crate::features::diagram::Destination;
use crate::widgets::geometry::Point;

pub use crate::features::diagram::{
    BlockMark, BlockState, Caption, ClientMark, ClusterDiagram as Picture, Emphasis, Layout,
    LayoutInput as Needs, LinkMark, LinkState as Way, Motion as Moving, Placement as Standing,
    ServerMark, Sizes, Tone,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::features::diagram::component::{
        DIAGRAM_ID as PICTURE, DiagramPane as Stage, LiveDiagram as LivePicture,
        OTHER_DIAGRAM_ID as OTHER_PICTURE, Props, other_diagram as other_picture,
    };

    use crate::model::command::DiagramCommand as Ask;
    use crate::model::selection::{Emphasis, ViewState};
    use raftbank_sim::sim::{Action, Simulation, World};

    impl LivePicture {
        #[deprecated(note = "renamed to `update`")]
        pub fn look(&mut self, simulation: &Simulation, view: &ViewState, emphasis: &Emphasis) {
            self.update(simulation, view, emphasis);
        }

        #[deprecated(note = "renamed to `drag`")]
        pub fn carry(&mut self, world: &World, ask: Ask) -> Vec<Action> {
            self.drag(world, ask)
        }
    }

    pub mod key {
        pub use crate::features::diagram::component::legend::{all, drawing, view};
    }
}

pub mod controls {
    pub use crate::features::diagram::controls::{Controls, PayForm};
    pub use crate::features::diagram::symbols::{Sign, sign, signs};
    pub use crate::model::command::DiagramCommand as Ask;
}

pub mod draw {
    pub use crate::features::diagram::draw::{
        background as back, client, client_class, second_line, server, server_class,
    };
}

pub mod figure {
    pub use crate::features::diagram::figure::Figure;
}

pub mod geometry {
    pub use crate::features::diagram::geometry::{
        Point, Rect, between, direction, distance, hull, is_inside, sides,
    };
}

pub mod moving {
    pub use crate::features::diagram::motion::{
        ASIDE, Dial, End, LOST_MAX, MARKS_MAX, Mark, MarkKind, Motion as Moving, endpoints as way,
        kind,
    };
}

pub mod shapes {
    pub use crate::features::diagram::shapes::{Digits, Shapes, class};
}

// Methods that have been renamed since.

impl Picture {
    #[deprecated(note = "renamed to `placements`")]
    pub fn standings(&self) -> Vec<Standing> {
        self.placements()
    }

    #[deprecated(note = "renamed to `drop_destination`")]
    pub fn dropped(&self, server: usize, at: Point, placements: &[Standing]) -> Destination {
        self.drop_destination(server, at, placements)
    }

    #[deprecated(note = "renamed to `drag_preview`")]
    pub fn carrying(&self, server: usize, at: Point, placements: &[Standing]) -> Self {
        self.drag_preview(server, at, placements)
    }
}

impl Layout {
    #[deprecated(note = "renamed to `card_anchor`")]
    pub fn door(&self, client: usize) -> Option<Point> {
        self.card_anchor(client)
    }
}

impl Sizes {
    #[deprecated(note = "renamed to `blocks_width`")]
    pub fn tail(&self) -> f64 {
        self.blocks_width()
    }

    #[deprecated(note = "renamed to `blocks_offset`")]
    pub fn tail_from(&self, shape: f64) -> f64 {
        self.blocks_offset(shape)
    }

    #[deprecated(note = "renamed to `backdrop_padding`")]
    pub fn soft(&self) -> f64 {
        self.backdrop_padding()
    }
}
