//! Bytes and rates as text, in powers of ten and with at most three digits. The units are the same in every language.

/// "512 B", "1.05 MB", "20 GB".
pub fn bytes(bytes: u64) -> String {
    byte_size::print_rounded(bytes)
}

/// "10 MB/s".
pub fn rate(bytes_per_second: u64) -> String {
    bytes(bytes_per_second) + "/s"
}
