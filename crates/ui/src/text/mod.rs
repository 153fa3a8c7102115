//! Formatting and parsing of the numbers, times and names that the page shows.

pub mod decimal;
pub(crate) mod input;
pub(crate) mod link;
pub mod markup;
pub mod prose;
pub mod time;
pub mod typeset;
pub mod word_search;

/// Declares an enum for a released field that holds a label or a CSS class. The field is filled
/// from `as_str` and read through `parse`, so rewording a string changes no behaviour.
macro_rules! string_enum {
    ($(#[$doc:meta])* $visibility:vis enum $name:ident { $($variant:ident = $text:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $visibility enum $name {
            $($variant,)+
        }

        impl $name {
            $visibility fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $text,)+
                }
            }

            fn parse(text: &str) -> Option<Self> {
                [$(Self::$variant),+].into_iter().find(|variant| variant.as_str() == text)
            }
        }
    };
}
pub(crate) use string_enum;
