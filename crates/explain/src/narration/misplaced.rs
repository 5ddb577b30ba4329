//! What the narration says about records that a retry has duplicated or put out of order since the act, which is the
//! last thing that a user or a story did to the cluster.

use replication::base::id::{NodeId, RecordId};
use simulation::ledger::Ledger;
use view::event::consequence::finds_all_misplaced;
use view::ledger::misplaced::{Misplaced, is_numbered};
use view::name;
use view::record::name::Names;

use super::caption::Caption;
use super::situation::Situation;
use crate::Message;

/// One sentence for each partition with duplicates, then one for each partition with overtaken records.
pub fn sentences(situation: &Situation<'_>) -> Vec<Message> {
    let duplicates =
        by_partition(situation, Misplaced::is_duplicated).into_iter().map(|all| duplicated(situation, &all));
    let late = by_partition(situation, is_overtaken).into_iter().filter_map(|all| overtaken(situation, &all));
    duplicates.chain(late).collect()
}

/// Adds the first duplicates and the first overtaken records to the headline, and makes their cause the text.
pub fn add_to(caption: &mut Caption, situation: &Situation<'_>) {
    // The caption of a busy cluster is about the cluster, and has no room for single records.
    if situation.has_tape() {
        return;
    }
    // The caption of the user's own record already says that it is a duplicate, and why.
    let has_duplicate = caption.headline[0].id == "narration-duplicate";
    let first_added = caption.headline.len();
    // Without that sentence, "the record is safe" would suggest that the dropped follower has it too.
    let needs_text = caption.text.iter().any(|sentence| sentence.id == "narration-lagged");
    if let Some(all) = by_partition(situation, Misplaced::is_duplicated).first().filter(|_| !has_duplicate) {
        caption.headline.push(duplicated(situation, all));
        caption.text = vec![cause(situation, all[0], /* is_duplicate */ true)];
    }
    if let Some(all) = by_partition(situation, is_overtaken).first() {
        caption.headline.extend(overtaken(situation, all));
        if !situation.misplaced.iter().any(Misplaced::is_duplicated) {
            caption.text = vec![cause(situation, all[0], /* is_duplicate */ false)];
        }
    }
    // The caption's first event has lost its text, and now also gives up its place in a full headline, or if it
    // can't stand alone.
    if let Some(added) = caption.headline.get(first_added).filter(|_| needs_text || caption.surplus_in_headline() > 0) {
        caption.partition = added.text_arg("partition").map(String::from);
        caption.headline.remove(0);
    }
}

fn is_overtaken(misplaced: &Misplaced) -> bool {
    misplaced.overtaken_by.is_some()
}

/// The wanted batches, in one list for each partition.
fn by_partition<'a>(situation: &'a Situation<'_>, is_wanted: fn(&Misplaced) -> bool) -> Vec<Vec<&'a Misplaced>> {
    let mut groups: Vec<Vec<&Misplaced>> = Vec::new();
    for one in situation.misplaced.iter().filter(|one| is_wanted(one)) {
        match groups.iter_mut().find(|group| group[0].batch.partition == one.batch.partition) {
            Some(group) => group.push(one),
            None => groups.push(vec![one]),
        }
    }
    groups
}

/// The partition, the name of the first record, and the number of records.
fn summary(situation: &Situation<'_>, all: &[&Misplaced]) -> (Option<String>, String, u32) {
    let partition = all[0].batch.partition.map(|id| situation.partition_name(id));
    (partition, name_of(situation, all[0].batch.first), all.iter().map(|one| one.batch.records).sum())
}

fn name_of(situation: &Situation<'_>, record: RecordId) -> String {
    Names::new(situation.session.history()).of(record)
}

fn duplicated(situation: &Situation<'_>, all: &[&Misplaced]) -> Message {
    let ((partition, name, records), exact) =
        (summary(situation, all), finds_all_misplaced(situation.session.history()));
    if situation.has_tape() {
        return message!("narration-change-duplicated", partition, records, exact);
    }
    message!("narration-duplicated", partition, name, records, exact, count = all[0].offsets.len())
}

fn overtaken(situation: &Situation<'_>, all: &[&Misplaced]) -> Option<Message> {
    let ((partition, name, records), (later, _)) = (summary(situation, all), all[0].overtaken_by?);
    if situation.has_tape() {
        let exact = finds_all_misplaced(situation.session.history());
        return Some(message!("narration-change-overtaken", partition, records, exact));
    }
    Some(message!("narration-overtaken", partition, name, later = name_of(situation, later)))
}

/// Why the leader accepted the batch again, or late.
fn cause(situation: &Situation<'_>, misplaced: &Misplaced, is_duplicate: bool) -> Message {
    let ledger = Ledger::new(situation.world(), situation.session.history().track());
    let producer = name::node(situation.cluster(), NodeId::Client(misplaced.batch.first.producer));
    match (is_numbered(&ledger, &misplaced.batch), is_duplicate) {
        (true, _) => message!("why-sequence-not-checked", producer),
        (false, true) => message!("narration-duplicated-why", producer),
        (false, false) => message!("narration-overtaken-why", producer),
    }
}
