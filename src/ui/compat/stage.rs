//! The items of `ui::stage` in release 0.1.1.

pub use crate::ui::features::diagram::{
    Caption, Emphasis, Layout, LinkMark, Moving, Needs, Picture, Sizes, Standing, Way,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::diagram::component::{
        LivePicture, OTHER_PICTURE, PICTURE, Props, other_picture,
    };

    pub mod key {
        pub use crate::ui::features::diagram::component::key::{all, view};
    }
}

pub mod controls {
    pub use crate::ui::features::diagram::controls::{Controls, sign};
}

pub mod draw {
    pub use crate::ui::features::diagram::draw::{
        back, client, client_class, second_line, server_class,
    };
}

pub mod figure {
    pub use crate::ui::features::diagram::figure::Figure;
}

pub mod geometry {
    pub use crate::ui::features::diagram::geometry::{
        Point, Rect, between, direction, distance, hull, is_inside,
    };
}

pub mod moving {
    pub use crate::ui::features::diagram::moving::{
        ASIDE, LOST_MAX, MARKS_MAX, MarkKind, Moving, kind, way,
    };
}

pub mod shapes {
    pub use crate::ui::features::diagram::shapes::{Shapes, class};
}
