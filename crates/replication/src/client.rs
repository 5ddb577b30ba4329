//! The clients: producers, consumers and the admin client.
//!
//! | file | Kafka |
//! | --- | --- |
//! | `producer/` | KafkaProducer, RecordAccumulator, ProducerBatch, Sender |
//! | `consumer/` | KafkaConsumer with assign(), SubscriptionState, AbstractFetch, OffsetFetcher |
//! | `admin.rs` | KafkaAdminClient, and the raw requests of stories |
//! | `network.rs`, `metadata.rs`, `backoff.rs`, `settings.rs` | NetworkClient, Metadata, ExponentialBackoff |
//! | `partitioner.rs` | BuiltInPartitioner, murmur2 |

pub mod admin;
pub mod backoff;
pub mod consumer;
#[cfg(test)]
mod harness;
pub mod metadata;
pub mod network;
pub mod partitioner;
pub mod producer;
pub mod settings;
