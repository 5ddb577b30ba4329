//! The options with which `plan` and `find-loss` are given the facts that a paste leaves open.

use planner::report::FactFlags;

#[derive(clap::Args)]
#[command(next_help_heading = "Facts missing from the input")]
pub struct FactArgs {
    /// The replication factor, if the input lists no partitions
    #[arg(long, value_name = "N")]
    copies: Option<String>,
    /// The min.insync.replicas of topics that have none in the input
    #[arg(long, value_name = "N")]
    min_isr: Option<String>,
    /// Whether unclean leader election is enabled: true or false
    #[arg(long, value_name = "BOOL")]
    unclean_election: Option<String>,
    /// The replication factor of __consumer_offsets, if the input doesn't list that topic
    #[arg(long, value_name = "N")]
    offsets_copies: Option<String>,
    /// The replication factor and minimum ISR size of __transaction_state, as in 3/2, or unused
    #[arg(long, value_name = "N/M")]
    transaction_log: Option<String>,
    /// The controllers, if not in the input: separate, combined (every broker is one), or their ids, as in 1,2,3
    #[arg(long, value_name = "VOTERS")]
    voters: Option<String>,
    /// Whether a broker's disk survives a restart: persistent or ephemeral
    #[arg(long, value_name = "KIND")]
    storage: Option<String>,
    /// The producers' acks: 0, 1 or all
    #[arg(long, value_name = "ACKS", allow_negative_numbers = true)]
    acks: Option<String>,
    /// Whether the producers are idempotent: true or false
    #[arg(long, value_name = "BOOL")]
    idempotence: Option<String>,
}

impl FactArgs {
    pub fn flags(&self) -> FactFlags {
        let given = |value: &Option<String>| value.clone().unwrap_or_default();
        FactFlags {
            copies: given(&self.copies),
            min_isr: given(&self.min_isr),
            unclean_election: given(&self.unclean_election),
            offsets_copies: given(&self.offsets_copies),
            transaction_log: given(&self.transaction_log),
            voters: given(&self.voters),
            storage: given(&self.storage),
            acks: given(&self.acks),
            idempotence: given(&self.idempotence),
        }
    }
}
