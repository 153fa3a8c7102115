//! The two size classes that the page is laid out for.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ScreenSize {
    /// A desktop or laptop screen.
    #[default]
    Wide,
    /// A phone in portrait orientation, and any display mode that needs large labels.
    Narrow,
}
