//! Checks what the narration says about failed sends, and about what consumers got twice or skipped, against the
//! results that the clients gave their applications. The act is the last thing that the user did.

use std::collections::BTreeMap;

use explain::Message;
use explain::narration::claim::Application;
use view::ledger::{Fate, LedgerRow, ProducerResult};

use super::{Checker, is_set, number, short_id, word};

/// Whether a sentence of the list of changes is checked here.
pub fn is_about_an_application(message: &Message) -> bool {
    matches!(
        short_id(message),
        "change-send-failed" | "why-received-again" | "why-received-after-another" | "why-skipped"
    )
}

impl Checker<'_> {
    pub(super) fn of_application(&self, claim: Application, message: &Message) -> Option<bool> {
        let has = |kind, name| {
            let partition = word(message, "partition");
            let mut facts =
                self.applications.iter().filter(|fact| fact.kind == kind && fact.node == word(message, name));
            facts.any(|fact| partition.is_none() || fact.partition == partition)
        };
        let failed = self.applications.iter().filter(|fact| fact.kind == "send-failed").filter_map(|fact| fact.offsets);
        Some(match claim {
            Application::SendsFailed => has("send-failed", "producer"),
            Application::TimedOut => {
                let is_single = failed.map(|(_, records)| records).sum::<i64>() == 1;
                self.has_failed_by(&word(message, "setting")?) && word(message, "is_single")? == is_single.to_string()
            }
            Application::FailedButReadable => {
                let all = self.readable_failures();
                let is_named = |row: &&LedgerRow| Some(&row.name) == word(message, "name").as_ref();
                if is_set(message, "is_named") { all.iter().any(is_named) } else { !all.is_empty() }
            }
            Application::ReceivedAgain => has("received-again", "consumer"),
            Application::Skipped => self.narration.changes.iter().any(|it| it.id == "why-skipped"),
        })
    }

    /// The records that consumers can read although their sends have failed, if one of the two has happened since the
    /// act.
    pub fn readable_failures(&self) -> Vec<&LedgerRow> {
        let is_wanted = |row: &&LedgerRow| match row.told {
            ProducerResult::Failed { at, .. } | ProducerResult::TimedOut { at, .. } => {
                row.fate == Fate::Committed && !row.has_expired && row.committed_at.max(Some(at)) >= Some(self.act_time)
            }
            _ => false,
        };
        self.ledger.rows.iter().filter(is_wanted).collect()
    }

    pub(super) fn has_failed_by(&self, setting: &str) -> bool {
        self.world.truth.causes.failed_sends.iter().any(|it| it.when.step > self.from && it.setting == Some(setting))
    }

    /// The list of changes, `told`, must count exactly the records that have failed or were received again, and no
    /// consumer may have received an offset before that it is said to have skipped.
    pub fn application_problem(&self, told: &[&Message]) -> Option<String> {
        let mut balance = BTreeMap::new();
        for fact in &self.applications {
            let key = (fact.kind, fact.node.clone(), fact.partition.clone(), fact.reasons.first().cloned());
            *balance.entry(key).or_insert(0) += fact.offsets?.1;
        }
        for message in told {
            let partition = word(message, "partition");
            let key = match short_id(message) {
                "change-send-failed" => ("send-failed", word(message, "producer"), partition, word(message, "error")),
                "why-skipped" => {
                    let (consumer, first) =
                        (self.process(&word(message, "consumer")?)?.client()?, number(message, "first")?);
                    let reads = self.id_of(&partition?).and_then(|id| self.world.truth.reads.get(&(consumer, id)));
                    // Under a later leader, the offset may hold another record than the one that it has read.
                    let in_one_epoch =
                        reads.and_then(|all| all.first().filter(|it| it.epoch == all[all.len() - 1].epoch));
                    if in_one_epoch.is_some_and(|it| (it.from.0..it.next.0).contains(&first)) {
                        return Some(format!("it has read that: {message:?}"));
                    }
                    continue;
                }
                _ => ("received-again", word(message, "consumer"), partition, None),
            };
            *balance.entry(key).or_insert(0) -= number(message, "records")?;
        }
        balance.into_iter().find(|(_, untold)| *untold != 0).map(|wrong| format!("records untold: {wrong:?}"))
    }
}
