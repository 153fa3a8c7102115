//! The payments reader in the browser, where it uses the browser's tables of Unicode. Such cases
//! run natively in `payment_file::tests`.

use raftbank_scenario::payment_file::read;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn two_ways_to_write_a_letter_are_one_name() {
    let reading = read("Ann,Zo\u{eb},1\nZoe\u{308},Ann\u{200b},2").expect("it has two payments");
    assert_eq!(reading.payments[0].to, reading.payments[1].from);
}

#[wasm_bindgen_test]
fn a_name_without_its_accent_is_a_slip() {
    // Each name pays twice, so only the accents relate the two.
    let text = "Jos\u{e9},Ann,1\nJos\u{e9},Ann,2\nJose,Ann,3\nJose,Ann,4";
    let error = read(text).expect_err("the names may be one").to_string();
    assert!(error.contains("'Jos\u{e9}'") && error.contains("'Jose'"), "{error}");
}
