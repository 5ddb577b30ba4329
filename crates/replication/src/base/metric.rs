//! A metric that a process reports to JMX.
//!
//! Source: the metrics of Kafka's own documentation, "Monitoring".

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Metric {
    /// Domain, type and properties: `kafka.server:type=ReplicaManager`.
    pub mbean: &'static str,
    /// The metric's name, such as `UnderReplicatedPartitions`.
    pub name: &'static str,
    /// A gauge's current value, or a meter's count since the process started.
    pub value: i64,
}
