//! Situations and values of Kafka's LeaderStateTest, KafkaRaftClientTest, KafkaRaftClientPreVoteTest, KafkaRaftClientFetchTest and
//! KafkaRaftClientReconfigTest. Those that take a whole cluster are the stories `crates/scenario/cases/quorum_*`.

use super::RaftClient;
use super::bench::{Bench, election, end, voter};
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{ControllerId, DirectoryId};
use crate::base::raft::Voter;
use crate::log::metadata_record::MetadataRecord;
use crate::message::raft::{EndQuorumEpochRequest, RaftStatus, VoteResponse};
use crate::message::{Request, Response};

const THREE: &[i32] = &[1, 2, 3];
const PRE_VOTE: bool = true;
const VOTE: bool = false;

/// Follows c2 in epoch 5, with three records of epoch 3.
fn follower() -> Bench {
    Bench::start(THREE, election(5, Some(2), None), &[3; 3])
}

#[test]
fn a_single_voter_commits_what_it_writes() {
    let mut bench = Bench::leader(&[1], &[1; 15]);
    assert_eq!(bench.high_watermark(), Some(16));
    bench.grow_to(20);
    bench.wait(10_000);
    assert_eq!(bench.high_watermark(), Some(20));
}

#[test]
fn the_high_watermark_is_what_a_majority_has_beyond_the_start_of_the_epoch() {
    let mut two = Bench::leader(&[1, 2], &[1; 10]);
    two.grow_to(13);
    assert_eq!([3, 10, 11, 13].map(|offset| two.fetch_at(2, offset)), [None, None, Some(11), Some(13)]);
    let mut three = Bench::leader(THREE, &[1; 10]);
    three.grow_to(15);
    assert_eq!([three.fetch_at(2, 10), three.fetch_at(3, 10), three.fetch_at(3, 15)], [None, None, Some(15)]);
    three.grow_to(20);
    assert_eq!([three.high_watermark(), three.fetch_at(2, 20), three.fetch_at(3, 20)], [15, 20, 20].map(Some));
}

#[test]
fn a_new_voter_can_raise_the_high_watermark_but_not_lower_it() {
    let mut bench = Bench::leader(&[1, 2], &[1; 5]);
    bench.grow_to(15);
    assert_eq!([bench.fetch_at(2, 10), bench.fetch_at(3, 15)], [Some(10); 2]);
    bench.set_voters(THREE);
    assert_eq!(bench.fetch_at(4, 10), Some(15));
    bench.set_voters(&[1, 2, 3, 4]);
    assert_eq!([bench.high_watermark(), bench.fetch_at(3, 16), bench.fetch_at(4, 16)], [15, 15, 16].map(Some));
}

#[test]
fn a_leader_that_removes_itself_needs_both_others_and_then_resigns() {
    let mut bench = Bench::leader(THREE, &[1; 13]);
    bench.set_voters(THREE);
    assert_eq!(bench.fetch_at(2, 15), Some(15));
    let on_another_disk = Request::RemoveRaftVoter(Voter { directory: Some(DirectoryId(1)), ..voter(1) });
    assert_eq!(bench.ask(9, on_another_disk).unwrap().first_error(), ErrorCode::VoterNotFound);
    assert_eq!(bench.ask(9, Request::RemoveRaftVoter(voter(1))), None);
    assert_eq!(bench.ask(8, Request::RemoveRaftVoter(voter(2))).unwrap().first_error(), ErrorCode::RequestTimedOut);
    assert_eq!(bench.fetch_at(2, 16), Some(15));
    bench.fetch_at(3, 16);
    assert_eq!(bench.response_to(9).unwrap().first_error(), ErrorCode::None);
    assert!(matches!(bench.request_to(2), Some(Request::EndQuorumEpoch(_))));
    bench.wait(5_000);
    assert_eq!(bench.state(), ("unattached", 8));
}

#[test]
fn a_restarted_leader_has_resigned_and_raises_its_epoch_once() {
    let mut bench = Bench::start(THREE, election(2, Some(1), None), &[]);
    assert_eq!(bench.state(), ("resigned", 2));
    assert!(!bench.vote(2, 2, end(1, 9), VOTE).granted);
    assert!(bench.vote(2, 2, end(1, 9), PRE_VOTE).granted);
    for wait in [1_000, 10_000] {
        bench.wait(wait);
        assert_eq!(bench.state(), ("prospective", 3));
    }
}

#[test]
fn a_restarted_candidate_asks_again_and_wins_with_one_vote() {
    let mut bench = Bench::start(THREE, election(2, None, Some(1)), &[]);
    assert_eq!(bench.state(), ("candidate", 2));
    bench.answer_vote(2, true);
    assert_eq!(bench.state(), ("leader", 2));
    assert_eq!(*bench.stored().log.records(0, 1)[0], MetadataRecord::LeaderChange { leader: ControllerId(1) });
    bench.answer_vote(3, false);
    bench.acknowledge_epoch(2);
    bench.acknowledge_epoch(3);
    assert!(!bench.vote(2, 2, end(2, 1), PRE_VOTE).granted);
}

#[test]
fn after_the_fetch_timeout_a_voter_asks_for_pre_votes_and_an_observer_does_not() {
    let mut bench = follower();
    bench.wait(1_999);
    assert_eq!(bench.state(), ("follower", 5));
    bench.wait(1);
    assert_eq!(bench.state(), ("prospective", 5));
    assert!(matches!(bench.request_to(3), Some(Request::Vote(vote)) if vote.pre_vote && vote.log_end == end(3, 3)));
    let mut observer = Bench::start(&[2, 3], election(5, Some(2), None), &[]);
    observer.wait(2_500);
    assert_eq!(observer.state(), ("follower", 5));
}

#[test]
fn a_vote_is_stored_and_given_once_in_an_epoch() {
    let mut bench = Bench::start(THREE, election(2, None, None), &[]);
    assert!(bench.vote(2, 2, end(1, 1), VOTE).granted);
    let mut restarted = Bench::start(THREE, bench.stored().election, &[]);
    assert!(!restarted.vote(3, 2, end(1, 1), VOTE).granted);
    restarted.wait(1_000);
    assert_eq!(restarted.state(), ("prospective", 2));
    assert!(restarted.vote(3, 3, end(1, 1), VOTE).granted);
    assert_eq!(restarted.state(), ("unattached", 3));
}

#[test]
fn a_follower_grants_only_pre_votes_and_only_until_it_has_fetched() {
    let mut bench = follower();
    let refusal = bench.vote(3, 5, end(3, 3), VOTE);
    assert_eq!((refusal.granted, refusal.status.leader), (false, Some(ControllerId(2))));
    assert_eq!(bench.vote(3, 4, end(3, 3), PRE_VOTE).status.error, ErrorCode::FencedLeaderEpoch);
    let logs = [end(3, 2), end(2, 9), end(3, 3), end(4, 1)];
    assert_eq!(logs.map(|log| bench.vote(3, 5, log, PRE_VOTE).granted), [false, false, true, true]);
    bench.answer_fetch(2, None);
    assert!(!bench.vote(3, 5, end(3, 3), PRE_VOTE).granted);
    assert_eq!(bench.state(), ("follower", 5));
    assert!(bench.vote(3, 6, end(3, 3), PRE_VOTE).granted);
    assert_eq!((bench.state(), bench.stored().election.voted_for), (("unattached", 6), None));
}

#[test]
fn a_refused_prospective_without_a_leader_tries_again_after_an_election_timeout() {
    let mut bench = Bench::start(&[1, 2], election(5, None, None), &[]);
    bench.wait(1_500);
    bench.answer_vote(2, false);
    bench.wait(999);
    assert_eq!(bench.state(), ("unattached", 5));
    bench.wait(1);
    assert_eq!(bench.state(), ("prospective", 5));
}

#[test]
fn a_failed_prospective_goes_back_to_its_leader_or_on_to_a_newer_one() {
    let after = |failure: fn(&mut Bench)| {
        let mut bench = follower();
        bench.wait(2_100);
        failure(&mut bench);
        assert_eq!(bench.state().0, "follower");
        bench.stored().election
    };
    assert_eq!(after(|bench| bench.wait(900)), election(5, Some(2), None));
    assert_eq!(after(|bench| (2..=3).for_each(|id| bench.answer_vote(id, false))), election(5, Some(2), None));
    const NEWER: RaftStatus =
        RaftStatus { error: ErrorCode::FencedLeaderEpoch, epoch: LeaderEpoch(6), leader: Some(ControllerId(3)) };
    assert_eq!(
        after(|bench| bench.answer(3, |_| Response::Vote(VoteResponse { status: NEWER, granted: false }))),
        election(6, Some(3), None)
    );
}

#[test]
fn a_late_pre_vote_is_no_vote() {
    let mut bench = follower();
    bench.wait(2_100);
    (2..=3).for_each(|id| bench.answer_vote(id, true));
    assert_eq!(bench.state(), ("candidate", 6));
}

#[test]
fn a_refused_candidate_waits_out_its_election_timeout() {
    let mut bench = Bench::start(&[1, 2], election(2, None, Some(1)), &[]);
    bench.answer_vote(2, false);
    bench.wait(999);
    assert_eq!(bench.state(), ("candidate", 2));
    bench.wait(1);
    assert_eq!(bench.state(), ("prospective", 2));
}

#[test]
fn only_fetches_of_voters_keep_a_leader_from_resigning() {
    let mut bench = Bench::leader(THREE, &[]);
    for id in [2, 3, 2, 9] {
        bench.wait(1_500);
        bench.fetch_at(id, 1);
    }
    bench.wait(1_499);
    assert_eq!(bench.state(), ("leader", 7));
    bench.wait(1);
    assert_eq!(bench.state(), ("resigned", 7));
}

#[test]
fn a_leader_announces_itself_every_second_to_voters_that_do_not_fetch() {
    let mut bench = Bench::leader(THREE, &[]);
    bench.wait(1_000);
    (2..=3).for_each(|id| bench.acknowledge_epoch(id));
    bench.wait(500);
    bench.fetch_at(2, 1);
    bench.wait(500);
    assert_eq!(bench.request_to(2), None);
    bench.acknowledge_epoch(3);
}

#[test]
fn successors_stand_in_the_order_in_which_they_are_listed() {
    for (successors, roles) in [([1, 3], ["prospective"; 3]), ([3, 1], ["follower", "follower", "prospective"])] {
        let mut bench = follower();
        let request = EndQuorumEpochRequest {
            epoch: LeaderEpoch(5),
            leader: ControllerId(2),
            successors: successors.map(voter).into(),
        };
        bench.ask(2, Request::EndQuorumEpoch(request));
        for (wait, role) in [0, 499, 1].into_iter().zip(roles) {
            bench.wait(wait);
            assert_eq!(bench.state(), (role, 5));
        }
    }
}

#[test]
fn a_stopping_leader_lists_the_longest_log_first_and_still_votes() {
    let mut bench = Bench::leader(THREE, &[]);
    bench.grow_to(3);
    bench.fetch_at(2, 1);
    bench.fetch_at(3, 3);
    bench.act(RaftClient::stop);
    let Some(Request::EndQuorumEpoch(request)) = bench.request_to(2) else { panic!("it did not resign") };
    assert_eq!(Vec::from_iter(request.successors.iter().map(|voter| voter.id.0)), [3, 2]);
    assert!(bench.vote(3, 8, end(7, 3), VOTE).granted);
    assert_eq!(bench.state(), ("unattached", 8));
}

#[test]
fn a_leader_names_where_logs_diverge_and_a_follower_cuts_there() {
    let mut leader = Bench::leader(THREE, &[1, 1, 1, 3, 3, 3, 5, 5, 5]);
    assert_eq!(leader.fetch(2, end(2, 6), 0).unwrap().diverging, Some(end(1, 3)));
    let mut bench = follower();
    bench.answer_fetch(2, Some(end(3, 2)));
    assert!(matches!(bench.request_to(2), Some(Request::RaftFetch(fetch)) if fetch.log_end == end(3, 2)));
}

#[test]
fn a_fetch_is_parked_only_while_it_knows_the_high_watermark() {
    let mut bench = Bench::leader(THREE, &[]);
    bench.grow_to(3);
    bench.fetch_at(2, 1);
    assert_eq!(bench.fetch(9, end(7, 3), 0).unwrap().high_watermark, Some(1));
    assert_eq!(bench.fetch(9, end(7, 3), 1), None);
    bench.fetch_at(2, 3);
    assert!(matches!(bench.response_to(9), Some(Response::RaftFetch(fetched)) if fetched.high_watermark == Some(3)));
}
