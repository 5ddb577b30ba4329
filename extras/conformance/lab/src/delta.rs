//! Delta encoding of the snapshots in a recording of real Kafka: each stores only what changed since the previous one.
//!
//! An omitted field is unchanged, and a removed replica is null. A changed log is stored as `kept`, the number of
//! entries that it shares with the previous one, and `log`, the entries after those.
//!
//! The JSON maps each partition's name to its fields. The field `on` maps each broker's id to the fields of its
//! replica.

use serde_json::{Map, Value, json};

type Fields = Map<String, Value>;

/// The delta from `before` to `after`.
pub fn diff(before: &Fields, after: &Fields) -> Fields {
    diff_by_name(before, after, |before, after| {
        let mut delta = Fields::new();
        for (name, value) in after {
            match (name.as_str(), before.get(name)) {
                ("on", Some(Value::Object(replicas_before))) => {
                    let replicas = value.as_object().map(|after| diff_by_name(replicas_before, after, diff_replica));
                    let replicas = replicas.filter(|replicas| !replicas.is_empty());
                    delta.extend(replicas.map(|replicas| (name.clone(), replicas.into())));
                }
                (_, Some(same)) if same == value => {}
                _ => {
                    delta.insert(name.clone(), value.clone());
                }
            }
        }
        delta
    })
}

/// Applies a delta.
pub fn apply(before: &Fields, delta: &Fields) -> Fields {
    apply_by_name(before, delta, |before, delta| {
        let mut result = before.clone();
        for (name, value) in delta {
            match (name.as_str(), before.get(name), value) {
                ("on", Some(Value::Object(replicas_before)), Value::Object(replicas)) => {
                    result.insert(name.clone(), apply_by_name(replicas_before, replicas, apply_to_replica).into());
                }
                _ => {
                    result.insert(name.clone(), value.clone());
                }
            }
        }
        result
    })
}

fn diff_replica(before: &Fields, after: &Fields) -> Fields {
    let changed = after.iter().filter(|(name, value)| before.get(*name) != Some(value));
    let mut delta: Fields = changed.map(|(name, value)| (name.clone(), value.clone())).collect();
    if let (Some(Value::Array(old)), Some(Value::Array(log))) = (before.get("log"), delta.get("log")) {
        let kept = old.iter().zip(log).take_while(|(old, new)| old == new).count();
        let rest = log[kept..].to_vec();
        delta.insert("kept".into(), json!(kept));
        delta.insert("log".into(), rest.into());
    }
    delta
}

fn apply_to_replica(before: &Fields, delta: &Fields) -> Fields {
    let mut result = before.clone();
    result.extend(delta.clone());
    if let Some(kept) = result.remove("kept").and_then(|kept| kept.as_u64())
        && let (Some(Value::Array(old)), Some(Value::Array(rest))) = (before.get("log"), delta.get("log"))
    {
        let log: Vec<Value> = old.iter().take(kept as usize).chain(rest).cloned().collect();
        result.insert("log".into(), log.into());
    }
    result
}

/// The delta of each entry that changed; null for one that was removed.
fn diff_by_name(before: &Fields, after: &Fields, diff_entry: impl Fn(&Fields, &Fields) -> Fields) -> Fields {
    let mut delta: Fields =
        before.keys().filter(|name| !after.contains_key(*name)).map(|name| (name.clone(), Value::Null)).collect();
    for (name, value) in after {
        let entry_delta = match (before.get(name), value) {
            (Some(Value::Object(before)), Value::Object(after)) => Value::Object(diff_entry(before, after)),
            _ => value.clone(),
        };
        if entry_delta.as_object().is_none_or(|fields| !fields.is_empty()) {
            delta.insert(name.clone(), entry_delta);
        }
    }
    delta
}

/// The inverse of `diff_by_name`.
fn apply_by_name(before: &Fields, delta: &Fields, apply_entry: impl Fn(&Fields, &Fields) -> Fields) -> Fields {
    let mut result = before.clone();
    for (name, value) in delta {
        match (before.get(name), value) {
            (_, Value::Null) => {
                result.remove(name);
            }
            (Some(Value::Object(before)), Value::Object(delta)) => {
                result.insert(name.clone(), apply_entry(before, delta).into());
            }
            _ => {
                result.insert(name.clone(), value.clone());
            }
        }
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fields(json: Value) -> Fields {
        json.as_object().cloned().expect("an object")
    }

    fn partition(isr: &[i32], on: Value) -> Fields {
        fields(json!({"t-0": {"leader": 1, "isr": isr, "on": on}}))
    }

    #[test]
    fn unchanged_fields_are_omitted() {
        let replica = json!({"state": "up", "log": [[0, 0], [1, 0]], "hw": 2});
        let before = partition(&[1, 2], json!({"1": replica, "2": replica}));
        assert_eq!(diff(&before, &before), Fields::new());
        assert_eq!(apply(&before, &Fields::new()), before);
    }

    #[test]
    fn a_changed_log_stores_only_what_follows_the_common_prefix() {
        let replica = |log: Value, hw: Value| json!({"state": "up", "log": log, "hw": hw});
        let before = partition(&[1, 2], json!({"1": replica(json!([[0, 0], [1, 0]]), json!(2))}));
        let after = partition(&[1], json!({"1": replica(json!([[0, 0], [1, 1]]), Value::Null)}));
        let delta = fields(json!({"t-0": {"isr": [1], "on": {"1": {"kept": 1, "log": [[1, 1]], "hw": null}}}}));
        assert_eq!(diff(&before, &after), delta);
        assert_eq!(apply(&before, &delta), after);
    }

    #[test]
    fn a_removed_replica_is_null_and_an_added_one_is_stored_in_full() {
        let replica = json!({"state": "up", "log": [], "hw": 0});
        let before = partition(&[1], json!({"1": replica, "2": replica}));
        let after = partition(&[1], json!({"1": replica, "3": replica}));
        let delta = fields(json!({"t-0": {"on": {"2": null, "3": replica}}}));
        assert_eq!(diff(&before, &after), delta);
        assert_eq!(apply(&before, &delta), after);
    }
}
