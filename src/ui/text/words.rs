//! String helpers: counts, lists, capitals and escaping.

/// Writes a count with its noun: `1 block`, `2 blocks`.
pub fn count(number: usize, noun: &str) -> String {
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

/// Joins names: `S1`, `S1 and S2`, `S1, S2 and S3`.
pub fn list<T: ToString>(names: &[T]) -> String {
    let names: Vec<String> = names.iter().map(T::to_string).collect();
    match names.as_slice() {
        [] => "nobody".to_owned(),
        [one] => one.clone(),
        [most @ .., last] => format!("{} and {last}", most.join(", ")),
    }
}

/// Makes the first letter upper-case.
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|letter| letter.to_ascii_uppercase());
    first.into_iter().chain(letters).collect()
}

/// Turns an error message into a sentence, with a capital and a full stop.
pub fn sentence(message: &str) -> String {
    capital(message.trim_end_matches('.')) + "."
}

/// Escapes text for HTML and XML, including attribute values.
pub fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('"', "&quot;");
    text.replace('<', "&lt;").replace('>', "&gt;")
}

/// Writes a number with thousands separators: `12,345`.
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words() {
        assert_eq!([count(1, "vote"), count(2, "vote")], ["1 vote", "2 votes"]);
        assert_eq!(sentence("there is no server 'S9'"), "There is no server 'S9'.");
        assert_eq!(sentence(""), ".");
        assert_eq!([0, 999, 4_096, 1_234_567].map(thousands), ["0", "999", "4,096", "1,234,567"]);
    }
}
