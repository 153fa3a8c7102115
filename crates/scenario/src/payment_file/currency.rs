//! Knows the currencies' signs and codes, so that `$10` is an amount, and `$10` beside `¥50` an error.

/// The ways of writing each currency, in lower case. A sign such as `$` belongs to several.
/// Litecoin's `Ł` is also how the `£` of a Western file is decoded if it has no accented letter.
const SPELLINGS: &str = "usd $ us$ dollar dollars, cad $ c$ ca$, aud $ a$ au$, nzd $ nz$, sgd $ s$, \
    hkd $ hk$, twd $ nt$ 元, mxn $ mx$, brl r$, eur € euro euros, gbp £, chf fr, sek kr, nok kr, \
    dkk kr, pln zł, czk kč, huf ft, ron lei, rub ₽ руб р, uah ₴ грн, try ₺ tl, ils ₪, inr ₹ rs, \
    cny rmb ¥ ￥ 元, jpy ¥ ￥ 円, krw ₩ ￦ 원, vnd ₫, thb ฿, php ₱, idr rp, ngn ₦, kes ksh, zar, \
    btc ₿, eth, ltc ł, coin coins";

/// The currencies that something may be in, with one bit for each of [`SPELLINGS`].
#[derive(Clone, Copy)]
pub(super) struct Currencies(u64);

impl Currencies {
    /// Returns the currencies that are written so, if there are any.
    pub(super) fn of(word: &str) -> Option<Self> {
        let word = word.trim().trim_end_matches('.').to_lowercase();
        if !SPELLINGS.contains(&word) {
            return None;
        }
        let all = SPELLINGS.split(", ").enumerate();
        let matching = all.filter(|(_, spellings)| spellings.split(' ').any(|one| one == word));
        matching.map(|(position, _)| 1 << position).reduce(|one, other| one | other).map(Self)
    }

    /// Whether two words may mean one currency, as `$` and `USD` may.
    pub(super) fn agree(one: &str, other: &str) -> bool {
        let known = Self::of(one).zip(Self::of(other));
        known.map_or(one.eq_ignore_ascii_case(other), |(one, other)| one.0 & other.0 != 0)
    }
}
