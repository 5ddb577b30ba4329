//! Rates as people and metrics write them.

#[test]
fn rates_are_read_in_common_notations() {
    for (expected, texts) in [
        (Some(10_000_000), &["10MB/s", " 10 mb/s ", "10M", "10000000", "10_000_000", "1.0E7", "0.01GB", "10MBps"][..]),
        (Some(125_000_000), &["1Gbit/s", "1 Gbps", "1000 mbps", "1Gb/s"]),
        (Some(1_572_864), &["1.5MiB/s"]),
        (Some(0), &["0", "2.964393875E-314"]),
        (None, &["", "fast", "-1MB/s", "1,5MB", "10 MB/min", "2TB/s", "1e99", "9é9", "1.é2345678901"]),
    ] {
        texts.iter().for_each(|text| assert_eq!(paste::rate::parse(text), expected, "{text}"));
    }
}
