//! Reads rates as people and metrics write them, and prints amounts of bytes. KB, MB and GB are powers of ten.

/// The highest rate that is read: 1 TB/s.
pub(crate) const MAX_RATE: u64 = 1_000_000_000_000;

/// Bytes per second; see `byte_size::parse_rate`. `None` also for a rate above `MAX_RATE`.
pub fn parse(text: &str) -> Option<u64> {
    byte_size::parse_rate(text).filter(|rate| *rate <= MAX_RATE)
}

/// "1.5 MB", rounded down to one decimal.
pub fn size(bytes: u64) -> String {
    byte_size::print_rounded_down(bytes)
}

/// "1.5 MB/s".
pub fn per_second(bytes: u64) -> String {
    size(bytes) + "/s"
}
