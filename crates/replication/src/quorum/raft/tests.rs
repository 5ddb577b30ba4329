//! Situations and values of Kafka's LeaderStateTest, KafkaRaftClientTest, KafkaRaftClientPreVoteTest,
//! KafkaRaftClientFetchTest and KafkaRaftClientReconfigTest. Those that take a whole cluster are the stories
//! `crates/scenario/cases/quorum_*`.
//!
//! The node under test is controller 1; ids 8 and 9 are not voters. Waits are in ms: the election time-out is 1,000,
//! the fetch time-out 2,000, and a leader resigns after 3,000 without fetches from a majority.

use super::RaftClient;
use super::harness::{Elected, End, GRANTED, Leading, REJECTED, RaftHarness, Starting, Vote, election, end, voter};
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{ControllerId, DirectoryId};
use crate::base::raft::Voter;
use crate::log::metadata_record::MetadataRecord;
use crate::message::raft::{EndQuorumEpochRequest, RaftStatus, VoteResponse};
use crate::message::{Request, Response};

const THREE_VOTERS: &[i32] = &[1, 2, 3];

/// Follows controller 2 in epoch 5, with three records of epoch 3.
fn follower() -> RaftHarness {
    RaftHarness::start(Starting {
        voters: THREE_VOTERS,
        election: election(Elected { epoch: 5, leader: Some(2), voted_for: None }),
        log_epochs: &[3; 3],
    })
}

#[test]
fn a_single_voter_commits_what_it_writes() {
    let mut harness = RaftHarness::leader(Leading { voters: &[1], log_epochs: &[1; 15] });
    assert_eq!(harness.high_watermark(), Some(16));
    harness.grow_to(20);
    harness.wait(10_000);
    assert_eq!(harness.high_watermark(), Some(20));
}

#[test]
fn the_high_watermark_is_what_a_majority_has_beyond_the_start_of_the_epoch() {
    let mut two = RaftHarness::leader(Leading { voters: &[1, 2], log_epochs: &[1; 10] });
    two.grow_to(13);
    assert_eq!([3, 10, 11, 13].map(|offset| two.fetch_at(2, offset)), [None, None, Some(11), Some(13)]);
    let mut three = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[1; 10] });
    three.grow_to(15);
    assert_eq!([three.fetch_at(2, 10), three.fetch_at(3, 10), three.fetch_at(3, 15)], [None, None, Some(15)]);
    three.grow_to(20);
    assert_eq!([three.high_watermark(), three.fetch_at(2, 20), three.fetch_at(3, 20)], [15, 20, 20].map(Some));
}

#[test]
fn a_new_voter_can_raise_the_high_watermark_but_not_lower_it() {
    let mut harness = RaftHarness::leader(Leading { voters: &[1, 2], log_epochs: &[1; 5] });
    harness.grow_to(15);
    assert_eq!([harness.fetch_at(2, 10), harness.fetch_at(3, 15)], [Some(10); 2]);
    harness.set_voters(THREE_VOTERS);
    assert_eq!(harness.fetch_at(4, 10), Some(15));
    harness.set_voters(&[1, 2, 3, 4]);
    assert_eq!([harness.high_watermark(), harness.fetch_at(3, 16), harness.fetch_at(4, 16)], [15, 15, 16].map(Some));
}

#[test]
fn a_leader_that_removes_itself_needs_both_others_and_then_resigns() {
    let mut harness = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[1; 13] });
    harness.set_voters(THREE_VOTERS);
    assert_eq!(harness.fetch_at(2, 15), Some(15));
    let on_another_disk = Request::RemoveRaftVoter(Voter { directory: Some(DirectoryId(1)), ..voter(1) });
    assert_eq!(harness.ask(9, on_another_disk).unwrap().first_error(), ErrorCode::VoterNotFound);
    assert_eq!(harness.ask(9, Request::RemoveRaftVoter(voter(1))), None);
    assert_eq!(harness.ask(8, Request::RemoveRaftVoter(voter(2))).unwrap().first_error(), ErrorCode::RequestTimedOut);
    assert_eq!(harness.fetch_at(2, 16), Some(15));
    harness.fetch_at(3, 16);
    assert_eq!(harness.response_to(9).unwrap().first_error(), ErrorCode::None);
    assert!(matches!(harness.request_to(2), Some(Request::EndQuorumEpoch(_))));
    harness.wait(5_000);
    assert_eq!(harness.state(), ("unattached", 8));
}

#[test]
fn a_restarted_leader_has_resigned_and_raises_its_epoch_once() {
    let mut harness = RaftHarness::start(Starting {
        voters: THREE_VOTERS,
        election: election(Elected { epoch: 2, leader: Some(1), voted_for: None }),
        log_epochs: &[],
    });
    assert_eq!(harness.state(), ("resigned", 2));
    assert!(
        !harness.vote(Vote { from: 2, epoch: 2, log_end: end(End { epoch: 1, offset: 9 }), pre_vote: false }).granted
    );
    assert!(
        harness.vote(Vote { from: 2, epoch: 2, log_end: end(End { epoch: 1, offset: 9 }), pre_vote: true }).granted
    );
    for wait in [1_000, 10_000] {
        harness.wait(wait);
        assert_eq!(harness.state(), ("prospective", 3));
    }
}

#[test]
fn a_restarted_candidate_asks_again_and_wins_with_one_vote() {
    let mut harness = RaftHarness::start(Starting {
        voters: THREE_VOTERS,
        election: election(Elected { epoch: 2, leader: None, voted_for: Some(1) }),
        log_epochs: &[],
    });
    assert_eq!(harness.state(), ("candidate", 2));
    harness.respond_to_vote(2, GRANTED);
    assert_eq!(harness.state(), ("leader", 2));
    assert_eq!(*harness.stored().log.records(0, 1)[0], MetadataRecord::LeaderChange { leader: ControllerId(1) });
    harness.respond_to_vote(3, REJECTED);
    harness.acknowledge_epoch(2);
    harness.acknowledge_epoch(3);
    assert!(
        !harness.vote(Vote { from: 2, epoch: 2, log_end: end(End { epoch: 2, offset: 1 }), pre_vote: true }).granted
    );
}

#[test]
fn after_the_fetch_timeout_a_voter_asks_for_pre_votes_and_an_observer_does_not() {
    let mut harness = follower();
    harness.wait(1_999);
    assert_eq!(harness.state(), ("follower", 5));
    harness.wait(1);
    assert_eq!(harness.state(), ("prospective", 5));
    assert!(
        matches!(harness.request_to(3), Some(Request::Vote(vote)) if vote.pre_vote && vote.log_end == end(End { epoch: 3, offset: 3 }))
    );
    let mut observer = RaftHarness::start(Starting {
        voters: &[2, 3],
        election: election(Elected { epoch: 5, leader: Some(2), voted_for: None }),
        log_epochs: &[],
    });
    observer.wait(2_500);
    assert_eq!(observer.state(), ("follower", 5));
}

#[test]
fn a_vote_is_stored_and_given_once_in_an_epoch() {
    let mut harness = RaftHarness::start(Starting {
        voters: THREE_VOTERS,
        election: election(Elected { epoch: 2, leader: None, voted_for: None }),
        log_epochs: &[],
    });
    assert!(
        harness.vote(Vote { from: 2, epoch: 2, log_end: end(End { epoch: 1, offset: 1 }), pre_vote: false }).granted
    );
    let mut restarted =
        RaftHarness::start(Starting { voters: THREE_VOTERS, election: harness.stored().election, log_epochs: &[] });
    assert!(
        !restarted.vote(Vote { from: 3, epoch: 2, log_end: end(End { epoch: 1, offset: 1 }), pre_vote: false }).granted
    );
    restarted.wait(1_000);
    assert_eq!(restarted.state(), ("prospective", 2));
    assert!(
        restarted.vote(Vote { from: 3, epoch: 3, log_end: end(End { epoch: 1, offset: 1 }), pre_vote: false }).granted
    );
    assert_eq!(restarted.state(), ("unattached", 3));
}

#[test]
fn a_follower_grants_only_pre_votes_and_only_until_it_has_fetched() {
    let mut harness = follower();
    let rejection =
        harness.vote(Vote { from: 3, epoch: 5, log_end: end(End { epoch: 3, offset: 3 }), pre_vote: false });
    assert_eq!((rejection.granted, rejection.status.leader), (false, Some(ControllerId(2))));
    assert_eq!(
        harness
            .vote(Vote { from: 3, epoch: 4, log_end: end(End { epoch: 3, offset: 3 }), pre_vote: true })
            .status
            .error,
        ErrorCode::FencedLeaderEpoch
    );
    let logs = [
        end(End { epoch: 3, offset: 2 }),
        end(End { epoch: 2, offset: 9 }),
        end(End { epoch: 3, offset: 3 }),
        end(End { epoch: 4, offset: 1 }),
    ];
    assert_eq!(
        logs.map(|log| harness.vote(Vote { from: 3, epoch: 5, log_end: log, pre_vote: true }).granted),
        [false, false, true, true]
    );
    harness.respond_to_fetch(2, None);
    assert!(
        !harness.vote(Vote { from: 3, epoch: 5, log_end: end(End { epoch: 3, offset: 3 }), pre_vote: true }).granted
    );
    assert_eq!(harness.state(), ("follower", 5));
    assert!(
        harness.vote(Vote { from: 3, epoch: 6, log_end: end(End { epoch: 3, offset: 3 }), pre_vote: true }).granted
    );
    assert_eq!((harness.state(), harness.stored().election.voted_for), (("unattached", 6), None));
}

#[test]
fn a_rejected_prospective_without_a_leader_tries_again_after_an_election_timeout() {
    let mut harness = RaftHarness::start(Starting {
        voters: &[1, 2],
        election: election(Elected { epoch: 5, leader: None, voted_for: None }),
        log_epochs: &[],
    });
    harness.wait(1_500);
    harness.respond_to_vote(2, REJECTED);
    harness.wait(999);
    assert_eq!(harness.state(), ("unattached", 5));
    harness.wait(1);
    assert_eq!(harness.state(), ("prospective", 5));
}

#[test]
fn a_failed_prospective_goes_back_to_its_leader_or_on_to_a_newer_one() {
    let after = |failure: fn(&mut RaftHarness)| {
        let mut harness = follower();
        harness.wait(2_100);
        failure(&mut harness);
        assert_eq!(harness.state().0, "follower");
        harness.stored().election
    };
    assert_eq!(after(|harness| harness.wait(900)), election(Elected { epoch: 5, leader: Some(2), voted_for: None }));
    assert_eq!(
        after(|harness| (2..=3).for_each(|id| harness.respond_to_vote(id, REJECTED))),
        election(Elected { epoch: 5, leader: Some(2), voted_for: None })
    );
    const NEWER: RaftStatus =
        RaftStatus { error: ErrorCode::FencedLeaderEpoch, epoch: LeaderEpoch(6), leader: Some(ControllerId(3)) };
    assert_eq!(
        after(|harness| harness.respond(3, |_| Response::Vote(VoteResponse { status: NEWER, granted: false }))),
        election(Elected { epoch: 6, leader: Some(3), voted_for: None })
    );
}

#[test]
fn a_late_pre_vote_does_not_count_as_a_vote() {
    let mut harness = follower();
    harness.wait(2_100);
    (2..=3).for_each(|id| harness.respond_to_vote(id, GRANTED));
    assert_eq!(harness.state(), ("candidate", 6));
}

#[test]
fn a_rejected_candidate_waits_out_its_election_timeout() {
    let mut harness = RaftHarness::start(Starting {
        voters: &[1, 2],
        election: election(Elected { epoch: 2, leader: None, voted_for: Some(1) }),
        log_epochs: &[],
    });
    harness.respond_to_vote(2, REJECTED);
    harness.wait(999);
    assert_eq!(harness.state(), ("candidate", 2));
    harness.wait(1);
    assert_eq!(harness.state(), ("prospective", 2));
}

#[test]
fn only_fetches_of_voters_keep_a_leader_from_resigning() {
    let mut harness = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[] });
    for id in [2, 3, 2, 9] {
        harness.wait(1_500);
        harness.fetch_at(id, 1);
    }
    harness.wait(1_499);
    assert_eq!(harness.state(), ("leader", 7));
    harness.wait(1);
    assert_eq!(harness.state(), ("resigned", 7));
}

#[test]
fn a_leader_announces_itself_every_second_to_voters_that_do_not_fetch() {
    let mut harness = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[] });
    harness.wait(1_000);
    (2..=3).for_each(|id| harness.acknowledge_epoch(id));
    harness.wait(500);
    harness.fetch_at(2, 1);
    harness.wait(500);
    assert_eq!(harness.request_to(2), None);
    harness.acknowledge_epoch(3);
}

#[test]
fn successors_start_elections_in_the_listed_order() {
    for (successors, roles) in [([1, 3], ["prospective"; 3]), ([3, 1], ["follower", "follower", "prospective"])] {
        let mut harness = follower();
        let request = EndQuorumEpochRequest {
            epoch: LeaderEpoch(5),
            leader: ControllerId(2),
            successors: successors.map(voter).into(),
        };
        harness.ask(2, Request::EndQuorumEpoch(request));
        for (wait, role) in [0, 499, 1].into_iter().zip(roles) {
            harness.wait(wait);
            assert_eq!(harness.state(), (role, 5));
        }
    }
}

#[test]
fn a_stopping_leader_lists_the_longest_log_first_and_still_votes() {
    let mut harness = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[] });
    harness.grow_to(3);
    harness.fetch_at(2, 1);
    harness.fetch_at(3, 3);
    harness.act(RaftClient::stop);
    let Some(Request::EndQuorumEpoch(request)) = harness.request_to(2) else { panic!("it did not resign") };
    assert_eq!(Vec::from_iter(request.successors.iter().map(|voter| voter.id.0)), [3, 2]);
    assert!(
        harness.vote(Vote { from: 3, epoch: 8, log_end: end(End { epoch: 7, offset: 3 }), pre_vote: false }).granted
    );
    assert_eq!(harness.state(), ("unattached", 8));
}

#[test]
fn a_follower_truncates_where_the_leader_reports_divergence() {
    let mut leader = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[1, 1, 1, 3, 3, 3, 5, 5, 5] });
    assert_eq!(
        leader.fetch(2, end(End { epoch: 2, offset: 6 }), 0).unwrap().diverging,
        Some(end(End { epoch: 1, offset: 3 }))
    );
    let mut harness = follower();
    harness.respond_to_fetch(2, Some(end(End { epoch: 3, offset: 2 })));
    assert!(
        matches!(harness.request_to(2), Some(Request::RaftFetch(fetch)) if fetch.log_end == end(End { epoch: 3, offset: 2 }))
    );
}

#[test]
fn a_fetch_is_parked_only_while_it_knows_the_high_watermark() {
    let mut harness = RaftHarness::leader(Leading { voters: THREE_VOTERS, log_epochs: &[] });
    harness.grow_to(3);
    harness.fetch_at(2, 1);
    assert_eq!(harness.fetch(9, end(End { epoch: 7, offset: 3 }), 0).unwrap().high_watermark, Some(1));
    assert_eq!(harness.fetch(9, end(End { epoch: 7, offset: 3 }), 1), None);
    harness.fetch_at(2, 3);
    assert!(matches!(harness.response_to(9), Some(Response::RaftFetch(fetched)) if fetched.high_watermark == Some(3)));
}
