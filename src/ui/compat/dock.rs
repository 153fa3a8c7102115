//! The items of `ui::dock` in release 0.1.1.

pub use crate::ui::features::workspace::{Ask, Open, Tab, ViewModel, Watch};

pub mod axis {
    pub use crate::ui::features::workspace::axis::{Horizon, Window, round_step, source};

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::axis::component::{sign, view};
    }

    pub mod drawing {
        pub use crate::ui::features::workspace::axis::drawing::{
            CROSS, DIAMOND, Drawing, Pen, Picture, Plot, Room, SQUARE, TRIANGLE, Target,
        };
    }

    pub mod style {
        pub use crate::ui::features::workspace::axis::style::{Ink, Style};
    }

    pub mod svg {
        pub use crate::ui::features::workspace::axis::svg::{on_page, svg};
    }
}

pub mod chain {
    pub use crate::ui::features::workspace::chain::{Chain, Search, chain, columns};

    pub mod balances {
        pub use crate::ui::features::workspace::chain::balances::Balances;
    }

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::chain::component::chain_view;
    }

    pub mod dropped {
        pub use crate::ui::features::workspace::chain::dropped::Branch;
    }

    pub mod search {
        pub use crate::ui::features::workspace::chain::search::Search;
    }
}

pub mod charts {
    pub use crate::ui::features::workspace::charts::{Charts, Point, charts};
}

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::workspace::component::{dock, heights};

    pub mod keys {
        pub use crate::ui::features::workspace::component::keys::{faults, kinds, verdict};
    }
}

pub mod faults {
    pub use crate::ui::features::workspace::faults::{FaultKind, Faults, spells};
}

pub mod follow {
    pub use crate::ui::features::workspace::follow::{Follow, FollowState};

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::follow::component::follow_view;
    }

    pub mod make {
        pub use crate::ui::features::workspace::follow::view_model::view;
    }
}

pub mod heights {
    pub use crate::ui::features::workspace::heights::{BlocksPane, block_id};
}

pub mod history {
    pub use crate::ui::features::workspace::history::History;

    pub mod found {
        pub use crate::ui::features::workspace::history::found::{Found, find};
    }
}

pub mod ledger {
    pub use crate::ui::features::workspace::ledger::{Ledger, gems, ledger, role};

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::ledger::component::ledger_view;
    }
}

pub mod links {
    pub use crate::ui::features::workspace::links::Links;

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::links::component::{links_view, matrix};
    }
}

pub mod log {
    pub use crate::ui::features::workspace::log::Query;

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::log::component::{lines, log_view};
    }
}

pub mod safety {
    pub use crate::ui::features::workspace::safety::Safety;

    #[cfg(target_arch = "wasm32")]
    pub mod component {
        pub use crate::ui::features::workspace::safety::component::safety_view;
    }
}

pub mod spacetime {
    pub use crate::ui::features::workspace::spacetime::{Diagram, Lane, Message, Role, Spell};

    pub mod make {
        pub use crate::ui::features::workspace::spacetime::view_model::{diagram, selection_of};
    }
}
