//! Failures that a log line names so exactly that it answers "Does everything work?". Any other error makes that answer
//! "Unknown".

#[derive(PartialEq, Eq, Debug)]
pub struct Kind {
    /// A line reports the failure if it has all phrases of one of these lists.
    phrases: &'static [&'static [&'static str]],
    /// Follows "No:". `{broker}` stands for the broker that logged it.
    verdict: &'static str,
    pub explanation: &'static str,
    advice: &'static str,
    /// If set, only a listing of this topic can show that the failure is over. Otherwise any listing may be newer.
    pub(crate) topic: Option<&'static str>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Incident {
    pub kind: &'static Kind,
    pub line: usize,
    pub broker: Option<i32>,
    /// The log directory that has failed, if the text names it.
    pub directory: Option<String>,
    /// The message of the last exception after that line.
    pub cause: Option<String>,
}

/// One rejection is a race that the leader gets over, so `read/failure.rs` reports this only for the second.
/// Source: Partition.updateIsr in 1.1.
pub(crate) static STALE_LEADER: Kind = Kind {
    phrases: &[&["Cached zkVersion"]],
    verdict: "ISR changes from {broker} are being rejected",
    explanation: "The broker's view of the partition is stale, so the ISR shrinks in its log never took effect. They \
                  are not evidence that any follower is down.",
    advice: "List the partitions to find their current leaders. If these log lines keep appearing, restart {broker}.",
    topic: None,
};

/// The first that fits a line is taken, and the first that a text has gives the verdict.
static KINDS: [Kind; 7] = [
    // Source: LogManager.handleLogDirFailure.
    Kind {
        phrases: &[&["Shutdown broker because all log dirs"], &["Shutdown broker because none of the specified log"]],
        verdict: "{broker} has shut down",
        explanation: "All of its log directories have failed.",
        advice: "Repair the disk, or free up space on it. Then start {broker}.",
        topic: None,
    },
    // Source: LogDirFailureChannel.maybeAddOfflineLogDir, whose logger has no other message.
    Kind {
        phrases: &[&["ERROR", ".LogDirFailureChannel)"]],
        verdict: "{directory} has failed",
        explanation: "The replicas in that directory stay offline until their broker restarts.",
        advice: "{fix} Then restart {broker}.",
        topic: None,
    },
    // Source: ReplicationControlManager.createTopics; KafkaApis.createInternalTopic in 2.7.
    Kind {
        phrases: &[
            &["__consumer_offsets", "INVALID_REPLICATION_FACTOR"],
            &["__consumer_offsets", "InvalidReplicationFactor"],
            &["does not meet the required replication factor", "offsets topic"],
        ],
        verdict: "consumer groups can't work",
        explanation: "__consumer_offsets can't be created, because its replication factor is higher than the number \
                      of brokers.",
        advice: "Add a broker, or lower offsets.topic.replication.factor.",
        topic: Some("__consumer_offsets"),
    },
    Kind {
        phrases: &[&["INVALID_REPLICATION_FACTOR"], &["InvalidReplicationFactor"], &["larger than available brokers"]],
        verdict: "a topic can't be created",
        explanation: "Its replication factor can't be satisfied by the available brokers.",
        advice: "Start the brokers that are down, or use a lower replication factor.",
        topic: None,
    },
    // Source: Errors.NOT_ENOUGH_REPLICAS; rd_kafka_err_descs of librdkafka.
    Kind {
        phrases: &[
            &["NOT_ENOUGH_REPLICAS"],
            &["NotEnoughReplicas"],
            &["Not enough in-sync replicas"],
            &["fewer in-sync replicas than required"],
        ],
        verdict: "writes are being rejected",
        explanation: "At least one partition has fewer in-sync replicas than its min.insync.replicas.",
        advice: "Bring the lagging replicas back in sync. If they are all in sync already, add replicas or lower \
                 min.insync.replicas.",
        topic: None,
    },
    // Source: BrokerLifecycleManager.RegistrationTimeoutEvent.
    Kind {
        phrases: &[&["unable to register with the controller quorum"]],
        verdict: "{broker} has shut down",
        explanation: "It could not register with the controllers in time.",
        advice: "Check that a majority of the controllers are running, and that {broker} can reach them. Then start \
                 it.",
        topic: None,
    },
    // Source: Kafka.main, BrokerServer.startup, ProcessTerminatingFaultHandler.
    Kind {
        phrases: &[&["Exiting Kafka"], &["Fatal error during", "startup"], &["Encountered fatal fault"]],
        verdict: "{broker} has exited",
        explanation: "Its process ended with a fatal error.",
        advice: "{fix} Then start {broker}.",
        topic: None,
    },
];

impl Kind {
    pub(crate) fn of_line(text: &str) -> Option<&'static Kind> {
        let first_phrases = phrases!(KINDS.iter().flat_map(|kind| kind.phrases).map(|all| all[0]));
        first_phrases.any_in(text).then(|| KINDS.iter().find(|kind| kind.is_in(text)))?
    }

    pub(crate) fn of_failed_directory() -> &'static Kind {
        &KINDS[1]
    }

    /// The lower, the graver.
    pub(crate) fn rank(&self) -> usize {
        KINDS.iter().position(|kind| kind == self).unwrap_or(KINDS.len())
    }

    pub(crate) fn is_in(&self, text: &str) -> bool {
        self.phrases.iter().any(|all| all.iter().all(|phrase| text.contains(phrase)))
    }
}

impl Incident {
    pub fn verdict(&self) -> String {
        let directory =
            self.directory.as_ref().map_or("a log directory".into(), |path| format!("{path} on {{broker}}"));
        self.with_broker(&self.kind.verdict.replace("{directory}", &directory))
    }

    pub fn advice(&self) -> String {
        let fix =
            if self.cause.is_some() { "Fix that cause." } else { "Find the cause in {broker}'s log, and fix it." };
        self.with_broker(&self.kind.advice.replace("{fix}", fix))
    }

    fn with_broker(&self, text: &str) -> String {
        text.replace("{broker}", &self.broker.map_or("the broker".into(), |id| format!("broker {id}")))
    }
}
