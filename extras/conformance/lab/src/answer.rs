//! Reads from the recorded result of an act what an `expect` line asks about it: a fact of a response, or the output of
//! a tool. The lab does so with Kafka's results, and the replay with the engine's.

use scenario::language::condition::FactValue;
use serde_json::Value;

use crate::act::Act;
use crate::recording::{Line, RecordedAct};
use crate::tool_text::{has_line, is_same_output};

/// The response to the request with act number `n`, which may have come with a later `Act::Answer`.
pub fn answer_of(lines: &[Line], n: u32) -> Option<&Value> {
    lines.iter().rev().find_map(|line| match line {
        Line::Act(recorded) if recorded.n == n || recorded.act == (Act::Answer { of: n }) => Some(&recorded.result),
        _ => None,
    })
}

pub fn number(value: &Value) -> FactValue {
    value.as_i64().map_or(FactValue::Nothing, FactValue::Number)
}

/// A fact of a response. `None` if recordings do not have it.
pub fn answer_fact(result: &Value, name: &str) -> Option<FactValue> {
    // `open` means that the response has not arrived yet.
    if result["open"] == true {
        return Some(if name == "error" { FactValue::Text("waiting".into()) } else { FactValue::Nothing });
    }
    Some(match name {
        "error" => match (result["error"].as_str(), result["connection_closed"].as_bool()) {
            (Some("DISCONNECTED"), _) | (_, Some(true)) => FactValue::Text("disconnected".into()),
            (Some(error), _) => FactValue::Text(error.into()),
            (None, _) => FactValue::Text("not-expected".into()),
        },
        "message" if result["error"] == "NONE" => FactValue::Nothing,
        "message" => result.get("message")?.as_str().map_or(FactValue::Nothing, |text| FactValue::Text(text.into())),
        "base-offset" | "low-watermark" | "last-stable-offset" | "end-offset" | "hw" | "offset" | "epoch" => {
            number(&result[name.replace('-', "_")])
        }
        "records" => {
            result["records"].as_array().map_or(FactValue::Nothing, |records| FactValue::Number(records.len() as i64))
        }
        "leader" => {
            let hint = result["current_leader"][0].as_i64();
            FactValue::Broker(hint.and_then(|id| i32::try_from(id).ok()).filter(|id| *id >= 0))
        }
        "preferred-read-replica" => FactValue::Broker(result["preferred_read_replica"].as_u64().map(|id| id as i32)),
        "diverging" => FactValue::Epochs(Vec::from_iter(serde_json::from_value(result["diverging"].clone()))),
        _ => return None,
    })
}

/// The command and the output of the acts with these numbers. A `describe` of several topics is recorded topic by topic.
pub fn output_of(lines: &[Line], acts: &[u32]) -> Option<(String, Vec<String>)> {
    let outputs = lines.iter().filter_map(|line| match line {
        Line::Act(recorded) if acts.contains(&recorded.n) => printed_by(recorded),
        _ => None,
    });
    outputs.reduce(|(command, earlier), (_, later)| (command, [earlier, later].concat()))
}

fn printed_by(recorded: &RecordedAct) -> Option<(String, Vec<String>)> {
    if let (Act::Describe { .. }, Value::String(text)) = (&recorded.act, &recorded.result) {
        return Some(("kafka-topics.sh --describe".into(), text.lines().map(String::from).collect()));
    }
    let lines = recorded.result["printed"].as_array()?.iter().filter_map(Value::as_str);
    Some((recorded.result["command"].as_str()?.into(), lines.map(String::from).collect()))
}

/// Whether a command has printed exactly `wanted`, or with `among_others` at least those lines.
pub fn is_printed(command: &str, printed: &[String], wanted: &[String], among_others: bool) -> bool {
    match among_others {
        true => wanted.iter().all(|wanted| has_line(command, printed, wanted)),
        false => is_same_output(command, printed, wanted),
    }
}

/// Printed lines as the value of a fact.
pub fn quoted(lines: &[String]) -> String {
    Vec::from_iter(lines.iter().map(|line| format!("{line:?}"))).join(" ")
}

/// The reverse of `quoted`.
pub fn unquoted(text: &str) -> Option<Vec<String>> {
    serde_json::Deserializer::from_str(text).into_iter().collect::<Result<_, _>>().ok()
}
