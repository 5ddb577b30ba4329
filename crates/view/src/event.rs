//! The events of a run, for the event log, the timeline and the pacing of playback. `read` builds them.
//!
//! A position is a number of simulation steps, and times are in µs. A story line is a command of the scenario language.

pub mod consequence;
pub mod message_trace;
pub mod read;
pub mod recent;
pub(crate) mod records;
pub mod rule;

use std::sync::Arc;

use scenario::language::command::Line;
use simulation::observe::field::{Fields, Value};

/// An event with its position and time.
#[derive(Clone, PartialEq, Debug)]
pub struct TimedEvent {
    /// The position after the step.
    pub position: u64,
    pub time: i64,
    pub event: Event,
    /// The name of the rule that it follows, an `EventRule`.
    pub rule: &'static str,
    /// The names of its records: all of them if there are up to three, and otherwise the first and the last. Empty if
    /// one of these has no name.
    pub records: Vec<String>,
}

/// Brokers are given by id, and partitions by name.
#[derive(Clone, PartialEq, Debug)]
pub enum Event {
    /// The user or the story ran this story line.
    Acted {
        line: String,
        /// Present for a `produce` line.
        given: Option<ProduceInput>,
        parsed: Arc<Line>,
        /// The processes that it names.
        processes: Vec<String>,
    },
    /// A producer sent records to a broker.
    ProduceSent {
        producer: String,
        to: i32,
        partition: String,
        records: u32,
        acks: String,
    },
    /// A leader appended a producer's records. `high_watermark` is the leader's at that time.
    Appended {
        broker: i32,
        partition: String,
        base_offset: i64,
        log_end_offset: i64,
        high_watermark: i64,
        epoch: i32,
    },
    /// A follower appended records that it had fetched.
    Copied {
        broker: i32,
        partition: String,
        leader: i32,
        base_offset: i64,
        log_end_offset: i64,
    },
    /// A leader received a follower's fetch. `knew` is the follower's log end offset as the leader knew it before.
    Fetched {
        broker: i32,
        leader: i32,
        partition: String,
        fetch_offset: i64,
        knew: i64,
        learnt: FetchProgress,
    },
    /// A leader answered a follower with records.
    FetchAnswered {
        broker: i32,
        leader: i32,
        partition: String,
        base_offset: i64,
        records: u32,
        high_watermark: i64,
    },
    HighWatermarkMoved {
        broker: i32,
        partition: String,
        from: i64,
        to: i64,
        leader: bool,
        /// On a leader: the number of records that this move has committed.
        committed: u32,
        /// The broker has just loaded the replica from its disk.
        is_loaded: bool,
    },
    /// A producer reported success to its application.
    Acknowledged {
        producer: String,
        partition: Option<String>,
        base_offset: Option<i64>,
        records: u32,
        acks: String,
        after: i64,
    },
    SendFailed {
        producer: String,
        partition: Option<String>,
        records: u32,
        error: String,
        ever_sent: bool,
    },
    /// A leader recognised a batch as a duplicate, and appended nothing.
    DuplicateRecognised {
        broker: i32,
        partition: String,
        producer_id: i64,
        epoch: i32,
        sequence: i32,
        last_sequence: i32,
        base_offset: i64,
    },
    /// A producer restarts its sequence numbers. `epoch` is none while it waits for a new producer id.
    ProducerEpochBumped {
        producer: String,
        epoch: Option<i32>,
    },
    /// A broker rejected a request.
    Refused {
        broker: i32,
        api: String,
        from: String,
        partition: Option<String>,
        error: String,
    },
    /// A raw request was answered.
    Answered {
        client: String,
        api: String,
        from: String,
        /// Kafka's name of the error, if any.
        error: Option<String>,
        fields: Vec<crate::board::FieldView>,
    },
    ConsumerRead {
        consumer: String,
        partition: String,
        from: i64,
        position: i64,
    },
    ConsumerSaved {
        consumer: String,
        partition: String,
        offset: i64,
    },
    IsrChanged {
        partition: String,
        from: Vec<i32>,
        to: Vec<i32>,
        /// min.insync.replicas, capped at the number of replicas.
        min_insync_replicas: i32,
        under_min_isr: bool,
        /// Whether too small an ISR stops the high watermark, as it does from Kafka 3.7 on.
        holds_high_watermark: bool,
    },
    IsrProposed {
        broker: i32,
        partition: String,
        from: Vec<i32>,
        to: Vec<i32>,
        out_of_sync: Vec<OutOfSyncView>,
        /// The brokers that the proposal adds.
        caught_up: Vec<i32>,
    },
    LeaderElected {
        partition: String,
        from: Option<i32>,
        to: Option<i32>,
        epoch: i32,
        unclean: bool,
    },
    BecameLeader {
        broker: i32,
        partition: String,
        epoch: i32,
        log_end_offset: i64,
        high_watermark: i64,
    },
    BecameFollower {
        broker: i32,
        partition: String,
        leader: Option<i32>,
        epoch: i32,
    },
    ProcessCrashed {
        node: String,
    },
    ProcessStopped {
        node: String,
    },
    TopicCreated {
        topic: String,
        partitions: u32,
    },
    LinkCut {
        from: String,
        to: String,
    },
    LinkHealed {
        from: String,
        to: String,
    },
    LinkHeld {
        from: String,
        to: String,
    },
    LinkSlowed {
        from: String,
        to: String,
        latency: i64,
    },
    /// An invariant was violated.
    Finding {
        invariant: String,
        partition: Option<String>,
        text: String,
    },
    /// Every event whose definition in `simulation::observe` hands its fields to its message unchanged.
    Plain(PlainEvent),
}

/// The records that a `produce` line passes to a producer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProduceInput {
    pub producer: String,
    pub topic: String,
    pub key: Option<String>,
    /// None for an endless stream.
    pub records: Option<i64>,
    /// Records per second; none if they are given all at once.
    pub rate: Option<u64>,
    /// The size of each value in bytes, if the line gives one.
    pub size: Option<u64>,
}

/// An event that is only a kind and its fields.
#[derive(Clone, PartialEq, Debug)]
pub struct PlainEvent(pub Fields);

impl Event {
    /// Whether it is a plain event of this kind about this broker.
    pub fn is(&self, kind: &str, broker: i32) -> bool {
        let field = ("broker", Value::Number(broker.into()));
        matches!(self, Event::Plain(PlainEvent(event)) if event.kind == kind && event.fields.contains(&field))
    }
}

/// How a fetch changed the leader's knowledge of the follower's log end offset.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FetchProgress {
    /// It is the first fetch in this leader epoch.
    First,
    /// The log end offset has advanced.
    More,
    /// Its log end offset went back, by truncation or data loss.
    Less,
}

#[derive(Clone, PartialEq, Debug)]
pub struct OutOfSyncView {
    pub broker: i32,
    pub log_end_offset: i64,
    /// µs since the leader last found it caught up.
    pub behind_for: i64,
}
