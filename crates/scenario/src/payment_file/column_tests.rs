//! Tests of a table's further columns: which are skipped, and what their dates say about the order.

use super::tests::{assert_refused, played};
use super::*;

/// Returns a table of three payments with one further column, which is written `heading|a|b|c`.
fn table(column: &str, is_first: bool) -> String {
    let rows = ["From;To;Amount", "Alice;Bob;15", "Bob;Carol;20", "Carol;Alice;5"];
    let line =
        |(row, cell)| if is_first { format!("{cell};{row}\n") } else { format!("{row};{cell}\n") };
    rows.into_iter().zip(column.split('|')).map(line).collect()
}

#[test]
fn a_column_that_cannot_change_a_row_is_skipped() {
    for column in [
        "Memo|rent|failed exam|",
        "Note|# 12 Oak St|#2|5 # x",
        "Note|\"flat\n# 5\"|tea|",
        "Ref|Alice pays Bob 10|A -> B: 1|#tea",
        "Date|Monday||Friday",
        "No.|7|3|9",
        "ID|#1001|#1002|#1003",
        "Gebucht am|5.1.2026|06.01.2026|Jan 7, 2026",
        "Lp|4|5|6",
        "|0|1|2",
        "Bank|ING|ING|ING",
        "Cancelled|||",
        "Status|Completed|paid|OK",
        "Payment_Status|done|done|done",
        "Paid?|TRUE|yes|✓",
        "Währung|EUR|€|EUR",
    ] {
        for is_first in [false, true] {
            let text = table(column, is_first);
            assert_eq!(played(&text), "Alice Bob 15; Bob Carol 20; Carol Alice 5", "{text}");
        }
    }
    assert_eq!(
        played("From  To  Amount  Status  Memo\nAlice  Bob  15  paid  rent"),
        "Alice Bob 15"
    );
    assert_eq!(
        read("Date,From,To,Amount\n# 2026-01-05,Alice,Bob,15"),
        Err(PaymentFileError::Empty)
    );
    let unused_rows = "No,From,To,Amount,Done\n1,Alice,Bob,15,TRUE\n2,,,,FALSE\n,,,,FALSE";
    assert_eq!(played(unused_rows), "Alice Bob 15");
}

#[test]
fn any_other_column_is_refused_by_its_name() {
    for (column, line) in [
        ("Status|Paid|Not paid|Paid", 3),
        ("Status|Completed|Completed|", 4),
        ("Status|gebucht|storniert|gebucht", 3),
        ("Payment status|Pending|Pending|Pending", 2),
        ("Paid?|TRUE|FALSE|TRUE", 3),
        ("Paid|||", 2),
        ("Status|paid|paid?|paid", 3),
        ("Status|✗ paid|paid|paid", 2),
        ("Refund status|completed|completed|completed", 2),
        ("Cancelled|TRUE|TRUE|TRUE", 2),
        ("Received|no|no|no", 2),
        ("Type|Payment|Request|Payment", 3),
        ("Fee|1|0|2", 2),
        ("Paid on|2026-01-05||2026-01-07", 2),
    ] {
        let cause = format!("the column '{}' ", column.split('|').next().unwrap());
        for is_first in [false, true] {
            assert_refused(&table(column, is_first), line, &cause);
            assert_refused(&table(column, is_first), line, "delete the column or call it 'note'");
        }
    }
    assert_refused(&table("||void|", false), 3, "the column 4 ");
    assert_refused("From,To,Amount,Times\nA,B,5,3", 2, "the column 'Times' ");
    assert_refused(
        "From,To,Amount,Memo,Status\nA,B,5,Flat 5 # top,Bounced",
        2,
        "'Status' has 'Bounced'",
    );
    assert_refused("From,To,Amount,Memo\nA,B,5,tea\n,,,Not paid yet:\nA,B,7,tea", 3, "");
}

#[test]
fn dates_that_run_backwards_are_refused_if_the_order_matters() {
    let scenario = |dates: [&str; 2], opening_balance| {
        let heading = if dates[0].contains(';') { "Date;Time" } else { "Date" };
        let text = format!(
            "{heading};From;To;Amount\n{};Bob;Carol;140\n{};Alice;Bob;60",
            dates[0], dates[1]
        );
        read(&text).unwrap().scenario(Config { opening_balance, ..Config::default() }).err()
    };
    let error = || Some(PaymentFileError::Order { line: 2, column: "'Date'".to_owned() });
    for [later, earlier] in [
        ["2026-03-20", "2026-03-12"],
        ["02.04.2026", "28.03.2026"],
        ["4/2/26", "3/28/26"],
        ["Feb 2, 2026", "Jan 28, 2026"],
        ["Wed, 7 Jan", "Mon, 5 Jan"],
        ["46120", "46100"],
        ["7 Jan 09:00", "5 Jan 14:00"],
        ["7 Jan 9am", "5 Jan 11am"],
        ["11:05:10", "10:06:30"],
        ["2 Jan 2027", "28 Dec 2026"],
        ["3/28/2026 1:05 PM", "3/28/2026 11:40 AM"],
        ["2026-03-20;14:00", "2026-03-20;9:30"],
    ] {
        assert_eq!(scenario([later, earlier], 100), error(), "{later}");
        assert_eq!(scenario([later, earlier], 200), None, "{later}");
        assert_eq!(scenario([earlier, later], 100), None, "{later}");
    }
    assert_eq!(scenario(["2026-03-20", ""], 100), None);
    for unclear in [
        ["01/02/2026", "02/01/2026"],
        ["gestern", "vorgestern"],
        ["Tue 09:00", "Mon 14:00"],
        ["2 Jan", "28 Dec"],
    ] {
        assert_eq!(scenario(unclear, 100), error(), "{unclear:?}");
    }
}
