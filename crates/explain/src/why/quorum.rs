//! Messages that say why the controller quorum can or cannot decide.

use view::why::quorum::QuorumFact;

use crate::Message;

pub fn message(fact: &QuorumFact) -> Message {
    match fact {
        QuorumFact::Active { node, epoch, reached, voters, needed } => {
            message!("why-quorum-active", node, epoch, reached, voters, needed)
        }
        QuorumFact::NoMajority { reached, voters, needed } => {
            message!("why-quorum-no-majority", reached, voters, needed)
        }
        QuorumFact::Electing => message!("why-quorum-electing"),
        QuorumFact::Follows { node, leader, epoch, is_voter } => {
            message!("why-quorum-follows", node, leader, epoch, is_voter)
        }
        QuorumFact::Leads { node, epoch, is_active } => message!("why-quorum-leads", node, epoch, is_active),
        QuorumFact::AsksForVotes { node, epoch, pre_vote, granted, refused, needed } => {
            message!("why-quorum-asks-for-votes", node, epoch, pre_vote, granted, refused, needed)
        }
        QuorumFact::Resigned { node, epoch } => message!("why-quorum-resigned", node, epoch),
        QuorumFact::KnowsNoLeader { node } => message!("why-quorum-knows-no-leader", node),
        QuorumFact::OnAnotherDisk { .. } => message!("why-quorum-on-another-disk"),
        QuorumFact::Uncommitted { node, records } => message!("why-quorum-uncommitted", node, records),
        QuorumFact::TimesOut { node, role, ends_in } => message!("why-quorum-times-out", node, role, ends_in),
        QuorumFact::AnswerWaits { node, api, offset, high_watermark } => {
            message!("why-quorum-answer-waits", node, api, offset, high_watermark)
        }
        QuorumFact::KnowsOldLeader { node, leader } => message!("why-quorum-knows-old-leader", node, leader),
    }
}
