static BEGAN: std::sync::LazyLock<std::time::Instant> =
    std::sync::LazyLock::new(std::time::Instant::now);

/// Prints what a server does: say(format!("VOTE S{me} -> S{peer} term={term}"))
pub fn say(event: String) {
    println!("{:06} {event}", BEGAN.elapsed().as_millis());
}
