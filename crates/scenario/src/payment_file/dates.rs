//! Finds the order in which a table's dates put its payments.
//!
//! A file does not say whether `03/02/2026` is in February or in March, so every reading that fits
//! all of a column's dates counts. Dates that cannot be read may run backwards.

const MONTHS: [&str; 12] = [
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
];

const WEEKDAYS: [&str; 7] =
    ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

/// The words in a date or a time that say nothing about its order.
const WORDS: [&str; 11] = ["t", "z", "utc", "gmt", "st", "nd", "rd", "th", "年", "月", "日"];

/// The most numbers in a date with its time, the fraction of a second and a zone.
const NUMBERS_MAX: usize = 9;

/// The positions of the year, the month and the day among a date's numbers.
type Form = [usize; 3];

const FORMS: [Form; 3] = [[0, 1, 2], [2, 1, 0], [2, 0, 1]];

/// The year, the month, the day, and the numbers of the time of day.
type Moment = [u32; NUMBERS_MAX];

/// The numbers of a date as they are written, with the hour counted up to 23.
#[derive(Clone, Copy)]
struct Written {
    numbers: [u32; NUMBERS_MAX],
    count: usize,
    /// The position of the month, if it was written as a word.
    month: Option<usize>,
}

/// Whether a cell is a date, perhaps with a time of day.
pub(super) fn is_date(cell: &str) -> bool {
    // Without a year or a month's name, `2.50` would be one.
    let date =
        Written::of(cell).filter(|date| date.count > 2 || date.count == 2 && date.month.is_some());
    date.is_some_and(|date| FORMS.into_iter().any(|form| date.moment(form).is_some()))
}

/// An order of the payments that a column of dates may mean, and that is not the file's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DateOrder {
    /// The column's name in an error.
    pub column: String,
    /// The payments' positions in the file.
    pub positions: Vec<usize>,
}

/// Returns the orders of these columns, each of which has a name and its cells.
pub(super) fn other_orders(mut columns: Vec<(String, Vec<&str>)>) -> Vec<DateOrder> {
    // A column of times belongs to the dates. Without any, its times are of one day.
    let is_time = |cell: &&str| {
        cell.contains(':')
            && cell.starts_with(char::is_numeric)
            && Written::of(cell).is_some_and(|time| time.numbers[..3] == [0; 3])
    };
    let times = columns.extract_if(.., |(_, cells)| cells.iter().all(is_time)).next();
    if let Some((column, times)) = times.as_ref().filter(|_| columns.is_empty()) {
        columns.push((column.clone(), vec!["2000-01-01"; times.len()]));
    }
    let time = |row: usize| times.as_ref().map_or("", |(_, times)| times[row]);
    let of_column = |(column, cells): (String, Vec<&str>)| {
        let cells: Vec<_> =
            (0..).zip(cells).map(|(row, date)| format!("{date} {}", time(row))).collect();
        orders(&cells)
            .into_iter()
            .map(move |positions| DateOrder { column: column.clone(), positions })
    };
    columns.into_iter().flat_map(of_column).collect()
}

/// Returns the orders that these dates may mean, besides their own. An empty cell has the date above it.
fn orders(cells: &[String]) -> Vec<Vec<usize>> {
    let mut above = None;
    let written = cells.iter().map(|cell| {
        if !cell.trim().is_empty() {
            above = Some(Written::of(cell));
        }
        above
    });
    let written: Vec<_> = written.collect();
    let moments = |form| -> Option<Vec<Moment>> {
        written
            .iter()
            .map(|date| date.map_or(Some(Moment::default()), |date| date?.moment(form)))
            .collect()
    };
    let backwards = || Vec::from_iter((0..cells.len()).rev());
    // Without a year, December may come before January.
    let is_clear = |moments: &Vec<Moment>| {
        let months = || {
            moments.iter().filter(|moment| moment[0] == 0 && moment[1] > 0).map(|moment| moment[1])
        };
        months().max().zip(months().min()).is_none_or(|(last, first)| last - first < 7)
    };
    let readings: Vec<_> = FORMS.into_iter().filter_map(moments).filter(is_clear).collect();
    if readings.is_empty() {
        return vec![backwards()];
    }
    let order = |moments: Vec<Moment>| {
        // In a list that runs backwards, so do the payments of one day.
        let runs_backwards = moments.iter().rev().is_sorted();
        let mut order = if runs_backwards { backwards() } else { Vec::from_iter(0..cells.len()) };
        order.sort_by_key(|position| &moments[*position]);
        order
    };
    readings.into_iter().filter(|moments| !moments.is_sorted()).map(order).collect()
}

impl Written {
    fn of(cell: &str) -> Option<Self> {
        let cell = cell.to_lowercase();
        let mut date = Self { numbers: [0; NUMBERS_MAX], count: 0, month: None };
        let mut rest = &*cell;
        while let Some(start) = rest.find(char::is_alphanumeric) {
            let is_number = rest[start..].starts_with(|first: char| first.is_ascii_digit());
            let has_ended =
                |letter: char| !letter.is_alphanumeric() || letter.is_ascii_digit() != is_number;
            let part;
            (part, rest) =
                rest[start..].split_at(rest[start..].find(has_ended).unwrap_or(rest.len() - start));
            // The hour in `5 Jan 14:00` is no year, and that of `10:05:30` no day.
            if is_number && [":", "am", "pm"].iter().any(|mark| rest.trim_start().starts_with(mark))
            {
                date.count = date.count.max(3);
            }
            let is_named = |name: &&str| name.starts_with(part) && part.len() > 2;
            let number = match part {
                _ if is_number => part.parse().ok()?,
                "am" | "pm" => {
                    date.numbers[3] = date.numbers[3] % 12 + if part == "pm" { 12 } else { 0 };
                    continue;
                }
                _ if WORDS.contains(&part) || WEEKDAYS.iter().any(is_named) => continue,
                _ => {
                    date.month = Some(date.count);
                    1 + MONTHS.iter().position(is_named)? as u32
                }
            };
            *date.numbers.get_mut(date.count)? = number;
            date.count += 1;
        }
        Some(date)
    }

    /// Returns its moment, if it can have this form.
    fn moment(self, form: Form) -> Option<Moment> {
        // A single number counts days or seconds.
        if self.count == 1 {
            return Some(self.numbers);
        }
        let [year, month, day] = form.map(|position| self.numbers[position]);
        // A year comes first only with all its digits.
        let is_valid = (form[0] > 0 || year >= 1900)
            && (1..=12).contains(&month)
            && (1..=31).contains(&day)
            && self.month.is_none_or(|position| position == form[1]);
        let mut moment = self.numbers;
        moment[..3].copy_from_slice(&[year, month, day]);
        is_valid.then_some(moment)
    }
}
