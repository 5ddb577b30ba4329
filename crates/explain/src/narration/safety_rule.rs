//! A story can switch off one of Kafka's safety rules, and a sentence that states that rule is then false.

use replication::base::rule::Rule::*;
use replication::base::rule::{Rule as SafetyRule, Rules};

use super::claim::{Claim, Quorum, Rule, Txn};
use super::fact::Fact;

/// Leaves out the fact's sentences that state a rule which is off.
pub fn omit_switched_off(fact: &mut Fact, rules: &Rules) {
    fact.retain_text(|claim| stated_by(claim).iter().all(|rule| rules.on(*rule)));
}

fn stated_by(claim: Claim) -> &'static [SafetyRule] {
    match claim {
        Claim::Rule(Rule::LeaderDecides) => &[TruncationByEpoch],
        Claim::Rule(Rule::StartText) => &[JoinsFromHighWatermark],
        Claim::Rule(Rule::ConsumeText) => &[ConsumersReadCommitted, ReadCommittedStopsAtOpen],
        Claim::Rule(Rule::CommitText) => &[CommitWaitsForHighWatermark],
        Claim::Rule(Rule::AbortByToolText) | Claim::Txn(Txn::AbortedText) => &[FetchNamesAborted],
        Claim::Txn(Txn::EndingText) => &[TransactionStateIsReplicatedFirst],
        Claim::Quorum(Quorum::CandidateText) => &[VoteNeedsCurrentLog],
        Claim::Rule(Rule::ChangeVoterText) | Claim::Quorum(Quorum::WonText | Quorum::ControllerActiveText) => {
            &[CommitNeedsMajority]
        }
        _ => &[],
    }
}
