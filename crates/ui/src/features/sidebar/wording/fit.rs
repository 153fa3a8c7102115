//! Estimates whether a sentence fits the lines that `sidebar.css` reserves for it.
//!
//! The widths are those of a wide font, bold Noto Sans. In a still wider one the box grows, so no
//! text is ever cut off.

/// The room for a sentence. Widths are in hundredths of the font size.
#[derive(Clone, Copy, Debug)]
pub struct TextBox {
    lines: usize,
    width: u32,
    /// The width of the "Why?" button that follows the sentence.
    button: u32,
}

impl TextBox {
    /// The column beside the diagram: 312 pixels at a font size of 26.
    pub const COLUMN: Self = Self { lines: 4, width: 1_200, button: 150 };

    /// The sheet of a narrow phone: 328 pixels at a font size of 20.
    pub const PHONE: Self = Self { lines: 2, width: 1_640, button: 195 };

    /// Returns the first wording that fits, or else the last one.
    pub fn choose(self, wordings: Vec<String>) -> String {
        let chosen = wordings.iter().find(|text| self.fits(text)).or(wordings.last());
        chosen.cloned().unwrap_or_default()
    }

    pub fn fits(self, text: &str) -> bool {
        let words = text.split(' ').map(|word| word.chars().map(width).sum());
        let (mut lines, mut used) = (1, 0);
        for word in words.chain([self.button]) {
            if word > self.width {
                return false;
            }
            if used + word > self.width {
                (lines, used) = (lines + 1, 0);
            }
            used += word + width(' ');
        }
        lines <= self.lines
    }
}

fn width(letter: char) -> u32 {
    match letter {
        'i' | 'j' | 'l' | ' ' | '\u{a0}' | '’' | '.' | ',' | ':' | ';' => 26,
        'f' | 'r' | 't' | 'I' | '-' => 41,
        'c' | 's' | 'z' => 48,
        '0'..='9' | 'S' | 'k' | 'v' | 'x' | 'y' => 55,
        'w' => 82,
        'm' | 'M' | 'W' | '%' => 94,
        'A'..='Z' => 66,
        _ => 60,
    }
}
