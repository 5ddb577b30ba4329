//! Messages that say why a transaction waits, or holds back the last stable offset.

use view::why::transaction::TxnFact;

use crate::Message;

pub fn message(fact: &TxnFact) -> Message {
    match fact {
        TxnFact::LastStableOffset { last_stable_offset, high_watermark } if last_stable_offset < high_watermark => {
            message!("why-txn-stable-offset-behind", last_stable_offset, high_watermark)
        }
        TxnFact::LastStableOffset { high_watermark, .. } => message!("why-txn-all-decided", high_watermark),
        TxnFact::AtCoordinator { transactional_id, coordinator, state, epoch } => {
            message!("why-txn-at-coordinator", transactional_id, coordinator, state, epoch)
        }
        TxnFact::Holds { first_offset, producer_id, transactional_id: None } => {
            message!("why-txn-holds", first_offset, producer_id)
        }
        TxnFact::Holds { first_offset, producer_id, transactional_id } => {
            message!("why-txn-holds-with-id", first_offset, producer_id, transactional_id)
        }
        TxnFact::Ongoing { times_out_in: ..=0 } => message!("why-txn-timed-out"),
        TxnFact::Ongoing { times_out_in } => message!("why-txn-ongoing", times_out_in),
        TxnFact::MarkerPending { coordinator, partition, commits } => {
            message!("why-txn-marker-pending", coordinator, partition, commits)
        }
        TxnFact::MarkerNotReplicated => message!("why-txn-marker-not-replicated"),
        TxnFact::Hangs { topic, partition, first_offset } => message!("why-txn-hangs", topic, partition, first_offset),
        TxnFact::LeftOut { consumer, offset, is_marker } => message!("why-txn-left-out", consumer, offset, is_marker),
        TxnFact::CallBlocks { producer, method, ends_in } => message!("why-txn-call-blocks", producer, method, ends_in),
        TxnFact::MustRepeat { producer, method } => message!("why-txn-must-repeat", producer, method),
        TxnFact::InError { producer, error, is_fatal } => message!("why-txn-in-error", producer, error, is_fatal),
        TxnFact::CoordinatedIn { key, partition } => message!("why-txn-coordinated-in", key, partition),
        TxnFact::NoInternalTopic { topic, replication_factor, brokers } => {
            message!("why-txn-no-internal-topic", topic, replication_factor, brokers)
        }
        TxnFact::AwaitsVerification { broker, transactional_id } => {
            message!("why-txn-awaits-verification", broker, transactional_id)
        }
        TxnFact::NotVerified { error } => message!("why-txn-not-verified", error),
        TxnFact::StateNotReplicated { coordinator, state, partition } => {
            message!("why-txn-state-not-replicated", coordinator, state, partition)
        }
    }
}
