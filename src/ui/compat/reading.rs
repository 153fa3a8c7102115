//! The items of `ui::reading` in release 0.1.1.

pub use crate::ui::model::queries::{
    Condition, balance_to_come, can_talk, leader, members, term_and_commit, voters_reached,
    voters_up, votes_needed,
};

pub mod deeds {
    pub use crate::ui::model::queries::actions::{is_cut, pay};
}

pub mod lies {
    pub use crate::ui::model::queries::lies::{find, is_accused, liars, payments};
}

pub mod logs {
    pub use crate::ui::model::queries::logs::{Log, Logs};
}

pub mod messages {
    pub use crate::ui::model::queries::messages::{
        blocks, hold_back, lost, name, request_name, with_article,
    };
}

pub mod promises {
    pub use crate::ui::model::queries::invariants::sentence;
}

pub mod rules {
    pub use crate::ui::model::queries::rules::label;
}

pub mod words {
    pub use crate::ui::text::typeset::typeset;
}
