//! Which acts of free play need not be watched closely: a record like an earlier one, while nothing holds it up, and
//! the few milliseconds of an administrator's request.

use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::runner::ExecutedLine;
use view::problem::ProblemKind;
use view::record::state::{SendState, Storage};

use super::claim::{Claim, Record, Statement};
use super::fact::Fact;
use super::situation::Situation;

/// A healthy record is safe and answered within this time (µs), also if its producer has to look up the leader first.
const USUAL_RECORD_MICROS: u64 = 1_500_000;
/// The controller answers within this time (µs), because free play does not slow its connections.
const USUAL_REQUEST_MICROS: u64 = 20_000;

pub fn is_brief_request(situation: &Situation<'_>) -> bool {
    matches!(situation.command(), Command::Admin(_))
        && situation.micros_since_act() < USUAL_REQUEST_MICROS
        && is_free_play(situation.session)
}

/// Whether records wait in a producer for nothing but its request in flight. A broker takes a producer's next request
/// only after it has answered the one before, so quick sends queue for a whole round of replication.
pub fn is_queueing(situation: &Situation<'_>) -> bool {
    let board = &situation.board;
    board.producers.iter().any(|producer| producer.waiting > 0 && producer.in_flight > 0)
        && !board.partitions.iter().any(|partition| partition.under_min_isr)
}

/// Whether this is a station of a record that nothing holds up. Those pass too quickly to be read.
pub fn is_usual(station: &Fact) -> bool {
    use Record::*;
    let is_routine = |it: &Statement| {
        matches!(it.claim, Claim::Record(WaitsFor | LeftInResponse | WaitsForFollowers | DoneWithoutCopy | NoPush))
    };
    matches!(
        station.says.claim,
        Claim::Record(LooksForLeader | SetsOut | Holders | OnlyCopy | WaitsAtLeader | HasLeft | Replicating)
    ) && station.why.iter().all(is_routine)
}

/// Whether the act has sent a record that is still under way, and the user has sent one with the same acks before.
pub fn is_repeated_record(situation: &Situation<'_>) -> bool {
    let single_send = |act: &ExecutedLine| match &act.line.command {
        Command::Produce(produce) if produce.records.count == 1 => Some(produce.config.acks),
        _ => None,
    };
    let (Some(acks), Some(record)) = (single_send(situation.act), &situation.record) else { return false };
    let is_under_way =
        !matches!(record.state, SendState::Acknowledged(Storage::Committed) | SendState::Failed(Storage::Committed));
    let partition = record.partition.as_ref().and_then(|name| situation.partition(name));
    let is_healthy = partition.is_none_or(|it| !it.under_min_isr && !it.isr.iter().any(|it| situation.is_down(*it)))
        && situation.problems.of_kind(ProblemKind::Blocked).is_none();
    let is_direct = record.former_leader(situation.cluster()).is_none()
        && record.batch.as_ref().is_none_or(|batch| batch.attempts <= 1);
    is_free_play(situation.session)
        && situation.steady.is_none()
        && is_under_way
        && is_healthy
        && is_direct
        && situation.micros_since_act() < USUAL_RECORD_MICROS
        && situation.acts.newest_first().skip(1).any(|earlier| single_send(earlier) == Some(acks))
}
