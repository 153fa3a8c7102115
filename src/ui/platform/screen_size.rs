//! How much room a picture has.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ScreenSize {
    /// A desk or a projector.
    #[default]
    Wide,
    /// A telephone held upright.
    Narrow,
}
