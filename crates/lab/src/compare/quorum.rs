//! Compares the quorum of two snapshots. The replay has already matched the controllers by role.

use serde_json::json;

use super::Comparer;
use crate::act::FIRST_CONTROLLER;
use crate::exclusion::Exclusion;
use crate::quorum::Quorum;

impl Comparer {
    pub(super) fn quorum(&mut self, kafka: &Quorum, ours: &Quorum) {
        self.field("quorum: active controller", &json!(kafka.active), &json!(ours.active));
        self.field("quorum: voters", &json!(kafka.voters), &json!(ours.voters));
        self.field("quorum: committed topics", &json!(kafka.topics), &json!(ours.topics));
        let before = std::mem::replace(&mut self.quorum_epochs, [kafka.epoch, ours.epoch]);
        self.field("quorum: a new election", &json!(kafka.epoch > before[0]), &json!(ours.epoch > before[1]));
        if kafka.epoch > before[0] {
            self.exclude(Exclusion::ElectionWinner);
            self.exclude(Exclusion::QuorumEpoch);
        }
        for (id, kafka) in &kafka.on {
            self.exclude(Exclusion::MetadataOffset);
            let (kafka, ours) = (json!(kafka), json!(ours.on.get(id)));
            for name in super::field_names(&[&kafka]) {
                let counted = format!("controller: {}", name.replace('_', " "));
                self.counted_field(
                    &counted,
                    &format!("c{}, {counted}", id - FIRST_CONTROLLER + 1),
                    &kafka[name],
                    &ours[name],
                );
            }
        }
    }
}
