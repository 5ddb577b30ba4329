//! The coordinator's decisions, with the values of TransactionCoordinatorTest.

use super::transition::{Decision, TransitionContext, TxnEntry};
use crate::base::error_code::ErrorCode::{self, *};
use crate::base::id::{ProducerIdAndEpoch, TopicId, TopicPartition};
use crate::base::time::{Millis, SimTime};
use crate::base::txn::TxnState::{self, *};
use crate::log::record_batch::TransactionResult::{self, Abort, Commit};
use crate::log::txn_metadata::TxnMetadata;

/// The producer id, and the one that replaces it when its epochs run out.
const ID: i64 = 10;
const NEXT_ID: i64 = 11;
const TIMEOUT: Millis = Millis(60_000);
const PARTITION: TopicPartition = TopicPartition { topic: TopicId(1), partition: 0 };

/// The state and epoch once a request has taken effect.
type StateAndEpoch = Result<(TxnState, i16), ErrorCode>;

fn producer_at(epoch: i16) -> ProducerIdAndEpoch {
    ProducerIdAndEpoch { id: ID, epoch }
}

fn entry(state: TxnState, epoch: i16) -> TxnEntry {
    TxnEntry::new(TxnMetadata { state, producer: producer_at(epoch), ..TxnMetadata::new(ID, TIMEOUT) })
}

/// Runs `decide` under this `transaction.version`, and applies its record as if it had been replicated.
fn apply(
    entry: &mut TxnEntry,
    version: i16,
    decide: impl Fn(&mut TxnEntry, TransitionContext<'_>) -> Decision,
) -> StateAndEpoch {
    let inputs =
        TransitionContext { at: SimTime::ZERO, bumps_epoch: version == 2, new_producer_id: &mut || Ok(NEXT_ID) };
    if let Some(written) = decide(entry, inputs)? {
        *entry = TxnEntry::new(written);
    }
    Ok((entry.metadata.state, entry.metadata.producer.epoch))
}

/// InitProducerId under version 2. `current` is `None` from a new producer, or what one that wants a new epoch has now.
fn init(entry: &mut TxnEntry, current: impl Into<Option<ProducerIdAndEpoch>> + Copy) -> StateAndEpoch {
    apply(entry, 2, |entry, inputs| entry.init(current.into(), TIMEOUT, inputs))
}

/// EndTxn from the producer at `epoch`, under this `transaction.version`.
fn end(entry: &mut TxnEntry, version: i16, epoch: i16, result: TransactionResult) -> StateAndEpoch {
    apply(entry, version, |entry, inputs| entry.end(producer_at(epoch), result, inputs))
}

#[test]
fn a_new_producer_has_the_ongoing_transaction_aborted_and_must_ask_again() {
    let mut entry = entry(Ongoing, 1);
    assert_eq!(init(&mut entry, Option::None), Ok((PrepareAbort, 2)));
    assert_eq!(super::requests::RequestKind::Init.response(Ok(&entry)).first_error(), ConcurrentTransactions);
    assert_eq!(init(&mut entry, Option::None), Err(ConcurrentTransactions));
    assert_eq!(init(&mut TxnEntry::new(entry.completion()), Option::None), Ok((Empty, 3)));
}

#[test]
fn a_repeated_epoch_bump_gets_the_same_epoch() {
    let mut entry = entry(Empty, 10);
    assert_eq!(init(&mut entry, producer_at(10)), Ok((Empty, 11)));
    assert_eq!(init(&mut entry, producer_at(10)), Ok((Empty, 11)));
}

#[test]
fn an_epoch_bump_from_an_old_epoch_or_another_id_is_fenced() {
    assert_eq!(init(&mut entry(Empty, 10), producer_at(9)), Err(ProducerFenced));
    assert_eq!(init(&mut entry(Empty, 10), ProducerIdAndEpoch { id: NEXT_ID, epoch: 10 }), Err(ProducerFenced));
}

#[test]
fn fencing_bumps_the_epoch_once_although_its_write_fails() {
    for version in [1, 2] {
        let mut entry = entry(Ongoing, 1);
        // The added error stands for a failed write.
        assert!(apply(&mut entry, version, |entry, inputs| entry.fence(inputs).and(Err(NotEnoughReplicas))).is_err());
        assert_eq!(apply(&mut entry, version, TxnEntry::fence), Ok((PrepareAbort, 2)));
    }
}

/// The coordinator is at epoch 5; under version 2 a retry carries 4.
#[test]
fn end_txn_is_answered_by_state_result_and_epoch() {
    for (version, state, epoch, result, expected) in [
        (2, Ongoing, 5, Commit, Ok((PrepareCommit, 6))),
        (2, Ongoing, 4, Commit, Err(ProducerFenced)),
        (2, Empty, 5, Abort, Ok((PrepareAbort, 6))),
        (2, Empty, 5, Commit, Err(InvalidTxnState)),
        (2, PrepareCommit, 4, Commit, Err(ConcurrentTransactions)),
        (2, CompleteCommit, 4, Commit, Ok((CompleteCommit, 5))),
        (2, CompleteCommit, 5, Commit, Err(InvalidTxnState)),
        (2, CompleteCommit, 4, Abort, Err(InvalidTxnState)),
        (2, CompleteCommit, 5, Abort, Ok((PrepareAbort, 6))),
        (2, CompleteCommit, 3, Commit, Err(ProducerFenced)),
        (2, CompleteAbort, 4, Abort, Ok((CompleteAbort, 5))),
        (2, CompleteAbort, 4, Commit, Err(InvalidTxnState)),
        (1, Ongoing, 5, Commit, Ok((PrepareCommit, 5))),
        (1, Empty, 5, Abort, Err(InvalidTxnState)),
        (1, PrepareCommit, 5, Commit, Err(ConcurrentTransactions)),
        (1, CompleteCommit, 5, Commit, Ok((CompleteCommit, 5))),
        (1, CompleteAbort, 4, Abort, Err(ProducerFenced)),
    ] {
        assert_eq!(
            end(&mut entry(state, 5), version, epoch, result),
            expected,
            "version {version}, {state:?}, {result:?} at {epoch}"
        );
    }
}

#[test]
fn after_the_last_epoch_a_new_id_begins_when_the_transaction_is_complete() {
    // `i16::MAX - 1` is the last epoch that a producer is given.
    let mut entry = entry(Ongoing, 32_766);
    let next = ProducerIdAndEpoch { id: NEXT_ID, epoch: 0 };
    let add = |entry: &mut TxnEntry| apply(entry, 2, |entry, inputs| entry.add(next, &[PARTITION], inputs.at));
    assert_eq!(end(&mut entry, 2, 32_766, Commit), Ok((PrepareCommit, 32_767)));
    assert_eq!(entry.next_producer(), next);
    assert_eq!(add(&mut entry), Err(ConcurrentTransactions));
    entry = TxnEntry::new(entry.completion());
    assert_eq!(end(&mut entry, 2, 32_766, Commit), Ok((CompleteCommit, 0)));
    assert_eq!(entry.verify(next, PARTITION), Err(TransactionAbortable));
    assert_eq!(add(&mut entry), Ok((Ongoing, 0)));
    assert_eq!(entry.verify(next, PARTITION), Ok(()));
}
