//! Compares the quorum of two looks. The replay has already matched the controllers by role.

use serde_json::json;

use super::Comparing;
use crate::act::FIRST_CONTROLLER;
use crate::quorum::Quorum;
use crate::time_dependent::TimeDependent;

impl Comparing {
    pub(super) fn quorum(&mut self, kafka: &Quorum, ours: &Quorum) {
        self.field("quorum: active controller", &json!(kafka.active), &json!(ours.active));
        self.field("quorum: voters", &json!(kafka.voters), &json!(ours.voters));
        self.field("quorum: committed topics", &json!(kafka.topics), &json!(ours.topics));
        let before = std::mem::replace(&mut self.quorum_epochs, [kafka.epoch, ours.epoch]);
        self.field("quorum: a new election", &json!(kafka.epoch > before[0]), &json!(ours.epoch > before[1]));
        if kafka.epoch > before[0] {
            self.leave_out(TimeDependent::ElectionWinner);
            self.leave_out(TimeDependent::QuorumEpoch);
        }
        for (id, kafka) in &kafka.on {
            self.leave_out(TimeDependent::MetadataOffset);
            let (kafka, ours) = (json!(kafka), json!(ours.on.get(id)));
            for name in super::names(&[&kafka]) {
                let counted = format!("controller: {}", name.replace('_', " "));
                self.named(&counted, &format!("c{}, {counted}", id - FIRST_CONTROLLER + 1), &kafka[name], &ours[name]);
            }
        }
    }
}
