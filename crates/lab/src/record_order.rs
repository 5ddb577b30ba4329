//! Normalises metadata records and AlterPartition requests for comparison. It removes what depends on timing: repeats
//! that change nothing, and the order in which two brokers did the same thing.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

/// Drops repeated fencings and registrations. A fenced broker is fenced again when its old session ends, and a broker
/// registers again if the response was late. `fenced` carries each broker's state from one snapshot to the next.
pub fn without_second_fencing(changes: &[Value], fenced: &mut BTreeMap<i64, bool>) -> Vec<Value> {
    let mut kept = Vec::new();
    // Brokers whose latest record is their registration.
    let mut registered = BTreeSet::new();
    for change in changes {
        if let Some(broker) = change["broker"].as_i64() {
            if change["rec"] == "RegisterBrokerRecord" {
                fenced.insert(broker, true);
                if !registered.insert(broker) {
                    continue;
                }
            } else if change["rec"] == "UnregisterBrokerRecord" {
                registered.remove(&broker);
                fenced.remove(&broker);
            } else if registered.remove(&broker) {
                fenced.insert(broker, change["fenced"].as_bool().unwrap_or(true));
            } else if let Some(now) = change["fenced"].as_bool()
                && fenced.insert(broker, now).unwrap_or(false) == now
            {
                continue;
            }
        }
        kept.push(change.clone());
    }
    kept
}

/// Drops each fencing that is directly followed by that broker's registration. A registration that comes before the controller
/// has noticed the end of the old session changes the partitions in the same way, but no fencing is written.
/// Source: ClusterControlManager.registerBroker.
pub fn drop_fencing_before_registration(changes: &mut Vec<Value>) {
    let is_pair = |two: &[Value]| {
        two[0]["fenced"] == true && two[1]["rec"] == "RegisterBrokerRecord" && two[0]["broker"] == two[1]["broker"]
    };
    while let Some(at) = changes.windows(2).position(is_pair) {
        changes.remove(at);
    }
}

/// Drops retries: AlterPartition proposals that equal the previous one from the same broker.
pub fn without_repeats(proposals: &[Value], last: &mut BTreeMap<String, Value>) -> Vec<Value> {
    let new = |proposal: &&Value| {
        let by = format!("{} {}", proposal["broker"], proposal["partition"]);
        last.insert(by, (*proposal).clone()).as_ref() != Some(proposal)
    };
    proposals.iter().filter(new).cloned().collect()
}

/// If two followers join the ISR in a different order on the two sides, replaces the intermediate ISR by its size.
/// Returns the number of replacements.
pub fn without_order_of_joining(kafka: &mut [Value], ours: &mut [Value]) -> u32 {
    if kafka.len() != ours.len() {
        return 0;
    }
    let mut found = 0;
    for at in 0..kafka.len().saturating_sub(1) {
        let (Some(size), Some(our_size)) = (joining(&kafka[at..=at + 1]), joining(&ours[at..=at + 1])) else {
            continue;
        };
        // Metadata records call the list `isr`, AlterPartition requests `new_isr`.
        let field = if kafka[at]["isr"].is_array() { "isr" } else { "new_isr" };
        // Two followers raced. The ISR in between is compared by size only; the next record has both and is compared in
        // full.
        if size == our_size && kafka[at][field] != ours[at][field] {
            kafka[at][field] = json!(size);
            ours[at][field] = json!(our_size);
            found += 1;
        }
    }
    found
}

/// If the second of two records only adds members to the ISR, the size of the ISR in the first.
fn joining(two: &[Value]) -> Option<usize> {
    let isr = |record: &Value| -> Option<BTreeSet<i64>> {
        let list = record["isr"].as_array().or(record["new_isr"].as_array())?;
        Some(list.iter().filter_map(Value::as_i64).collect())
    };
    let epoch = |record: &Value| (record["->"][1].clone(), record["leader_epoch"].clone());
    let (before, after) = (isr(&two[0])?, isr(&two[1])?);
    (epoch(&two[0]) == epoch(&two[1]) && after.is_superset(&before) && after != before).then_some(before.len())
}

/// Sorts the ISR, ELR and last known ELR in each record, because their order depends on timing.
pub fn with_sorted_sets(changes: Vec<Value>) -> Vec<Value> {
    let with_sorted_sets = |change: Value| match change {
        Value::Object(fields) => fields
            .into_iter()
            .map(|(name, value)| match name.as_str() {
                "isr" | "elr" | "last_known_elr" | "new_isr" => (name, set_of(&value)),
                _ => (name, value),
            })
            .collect(),
        other => other,
    };
    changes.into_iter().map(with_sorted_sets).collect()
}

fn set_of(value: &Value) -> Value {
    let Value::Array(members) = value else {
        return value.clone();
    };
    let set: BTreeSet<i64> = members.iter().filter_map(Value::as_i64).collect();
    json!(set)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn joined(epoch: i32, isr: &[i32]) -> Value {
        json!({"->": [1, epoch, 0], "isr": isr})
    }

    #[test]
    fn followers_may_join_in_any_order() {
        let (mut kafka, mut ours) =
            ([joined(1, &[1, 2]), joined(1, &[1, 2, 3])], [joined(1, &[1, 3]), joined(1, &[1, 2, 3])]);
        assert_eq!(without_order_of_joining(&mut kafka, &mut ours), 1);
        assert_eq!(kafka, ours);
        assert_eq!(kafka[0]["isr"], 2);
    }

    #[test]
    fn who_is_in_at_the_end_counts() {
        let (mut kafka, mut ours) =
            ([joined(1, &[1, 2]), joined(1, &[1, 2, 4])], [joined(1, &[1, 3]), joined(1, &[1, 2, 3])]);
        without_order_of_joining(&mut kafka, &mut ours);
        assert_ne!(kafka, ours);
    }

    #[test]
    fn leaving_and_other_epochs_are_compared_as_they_are() {
        let cases = [
            ([joined(1, &[1, 2]), joined(1, &[1])], [joined(1, &[1, 3]), joined(1, &[1])]),
            ([joined(1, &[1, 2]), joined(2, &[1, 2, 3])], [joined(1, &[1, 3]), joined(2, &[1, 2, 3])]),
            ([joined(1, &[1, 2]), joined(1, &[1, 2])], [joined(1, &[1, 3]), joined(1, &[1, 3])]),
        ];
        for (mut kafka, mut ours) in cases {
            assert_eq!(without_order_of_joining(&mut kafka, &mut ours), 0);
            assert_ne!(kafka, ours);
        }
    }

    #[test]
    fn a_broker_registers_once_in_a_row() {
        let registers = |broker: i32| json!({"rec": "RegisterBrokerRecord", "broker": broker});
        let unfenced = json!({"rec": "BrokerRegistrationChangeRecord", "broker": 1, "fenced": false});
        let changes = [registers(1), registers(2), registers(1), unfenced, registers(1)];
        let kept = without_second_fencing(&changes, &mut BTreeMap::new());
        assert_eq!(kept, [&changes[0], &changes[1], &changes[3], &changes[4]].map(Value::clone));
    }

    #[test]
    fn a_proposal_repeated_by_its_leader_is_a_retry() {
        let proposal = |broker: i32, isr: &[i32]| json!({"broker": broker, "partition": "t-0", "new_isr": isr});
        let sent = [proposal(1, &[1]), proposal(2, &[2]), proposal(1, &[1]), proposal(1, &[1, 2])];
        let mut last = BTreeMap::new();
        let kept = without_repeats(&sent, &mut last);
        assert_eq!(kept, [proposal(1, &[1]), proposal(2, &[2]), proposal(1, &[1, 2])]);
        assert!(without_repeats(&sent[3..], &mut last).is_empty(), "also in the next snapshot");
    }
}
