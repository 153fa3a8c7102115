//! Numbers the functions that the page's module imports from its script.
//!
//! wasm-bindgen ends each of their names in a hash, which does not compress. Numbers save about 6 KB.
//! A new name is as long as the old one, so no offset in the module changes.

use std::collections::BTreeMap;

const PREFIX: &[u8] = b"__wbg_";
const HASH_DIGITS: usize = 16;

/// Renames the imports in both files alike.
pub fn number(script: &mut [u8], wasm: &mut [u8]) {
    let mut numbers = BTreeMap::new();
    for file in [script, wasm] {
        for start in 0..file.len() {
            let Some(name) = import_at(&file[start..]) else { continue };
            let (next, digits) = (numbers.len(), name.len() - 1);
            let number = numbers.entry(name.to_vec()).or_insert(next);
            file[start..=start + digits].copy_from_slice(format!("w{number:0digits$}").as_bytes());
        }
    }
}

/// The name of an import, if these bytes begin with one.
fn import_at(bytes: &[u8]) -> Option<&[u8]> {
    let is_letter = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
    let length = PREFIX.len() + bytes.strip_prefix(PREFIX)?.iter().take_while(is_letter).count();
    let name = &bytes[..length];
    let hash = name.rsplit(|byte| *byte == b'_').next()?;
    (hash.len() == HASH_DIGITS && hash.iter().all(u8::is_ascii_hexdigit)).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_files_get_the_same_names_and_others_stay() {
        let mut script = *b"__wbg_a_0123456789abcdef: 1, __wbg_a_fedcba9876543210: 2, __wbg_init()";
        let mut wasm = *b"\x18__wbg_a_fedcba9876543210\0";
        number(&mut script, &mut wasm);
        assert_eq!(
            &script,
            b"w00000000000000000000000: 1, w00000000000000000000001: 2, __wbg_init()"
        );
        assert_eq!(&wasm, b"\x18w00000000000000000000001\0");
    }
}
