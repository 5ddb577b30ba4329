//! The fuzzer's options, which are the same for every seed.

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FuzzOptions {
    /// Model time, in µs, after which all faults are healed.
    pub length: u64,
    /// Safety rules of Kafka that are switched off from the beginning, to prove that the fuzzer notices.
    pub without: Vec<&'static str>,
    /// The number of voters in a controller quorum; `None` for the single controller.
    pub controllers: Option<u64>,
    /// Whether transactional producers take part.
    pub transactions: bool,
    /// Whether a consumer group takes part.
    pub groups: bool,
    /// Whether there are large records, rates, capacities, retention, throttles and racks.
    pub capacity: bool,
    /// Whether the topic is compacted, brokers have several disks, and missing topics are created.
    pub storage: bool,
    /// Whether the version of Kafka and the producers' client are drawn too.
    pub versions: bool,
}

impl Default for FuzzOptions {
    fn default() -> Self {
        FuzzOptions {
            length: 600_000_000,
            without: Vec::new(),
            controllers: None,
            transactions: false,
            groups: false,
            capacity: false,
            storage: false,
            versions: false,
        }
    }
}
