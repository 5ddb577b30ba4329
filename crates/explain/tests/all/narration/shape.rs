//! The shape of a caption: one fact in the headline, and a text in which the troubles always have their place. Leaders
//! follow from the assignments, and times from Kafka's defaults.

use explain::Message;
use explain::narration::Narration;
use explain::narration::claim::{Claim, Shared, Traffic};
use scenario::free_play::CLUSTERS;

use super::user::User;
use super::{as_played, english, narration_at};

/// What a tool or a broker has printed counts as part of one sentence.
fn sentences(part: &[Message]) -> usize {
    String::from_iter(english(part).split(['“', '”']).step_by(2)).split(". ").count()
}

pub fn check(Narration { headline, text, short_text, statements, .. }: &Narration) {
    let caption = format!("{} | {}", english(headline), english(text));
    let has_act =
        matches!(statements[0].claim, Claim::Act(_) | Claim::Shared(Shared::Directory) | Claim::Traffic(Traffic::Acks));
    assert!(sentences(headline) <= 1 + usize::from(has_act), "the headline has two facts: {caption}");
    // Only a text with troubles has a short form.
    let has_timer = statements.iter().any(|it| matches!(it.claim, Claim::Wait(_)));
    let room = if has_timer || !short_text.is_empty() { 3 } else { 2 };
    assert!(sentences(text) <= room, "the text is too long: {caption}");
    assert!(english(short_text).len() <= english(text).len(), "{} is no shorter: {caption}", english(short_text));
}

#[test]
fn a_loss_keeps_its_cause_beside_it_and_the_outage_follows() {
    let mut user = User::new();
    user.acts("config topic orders unclean.leader.election.enable=true", 1).acts("cut b3-b1", 0).sends("0", "all", 50);
    user.acts("crash b1 b2", 12).acts("elect unclean orders-0", 0);
    let mut user = User { position: user.view.session().acts().last().unwrap().from.position - 1, ..user };
    let Narration { headline, text, short_text, .. } = user.narration();
    assert_eq!(english(&headline), "Record D is lost, although it was committed with acks=all.");
    assert!(english(&text[..1]).contains("unclean"), "{}", english(&text));
    assert_eq!(english(&text[1..]), "The partition has too few in-sync replicas for acks=all writes.");
    assert_eq!(english(&short_text), "Too few replicas are in sync.");
}

/// Each partition has a replica in each of the other racks.
#[test]
fn erased_copies_are_never_told_without_the_records_that_survive() {
    let mut user = User::of(CLUSTERS[2]);
    let from = user.keeps_sending(Some("all"), 2).position;
    let to = user.acts("power-loss rack=b", 25).position;
    for position in (from + 10..to).step_by(211) {
        let paused = narration_at(&mut user.view, position);
        for Narration { headline, text, .. } in as_played(&paused).into_iter().chain([paused]) {
            let caption = format!("{} | {}", english(&headline), english(&text));
            assert!(english(&headline).ends_with("which erased copies of some records."), "{caption}");
            assert!(english(&text[..1]).contains("still on another broker"), "{caption}");
        }
    }
}
