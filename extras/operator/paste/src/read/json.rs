//! JSON anywhere in the text: reassignment plans, `kcat -J`, `kafka-log-dirs`, ZooKeeper's topic nodes, client
//! metadata.

use serde_json::{Deserializer, Map, Value};

use super::document::too_deep;
use super::fields::{Key, key_named};
use super::mention::{Meaning, Mention};
use super::{Line, Reader, UNNAMED_TOPIC, values};
use crate::facts::{Form, Row};
use crate::files::Files;
use crate::limits;
use crate::words::commas;

/// A document, or where and why a reassignment plan or a list of log directories could not be parsed.
pub(super) type Document = Result<Value, Broken>;

pub(super) struct Broken {
    is_plan: bool,
    /// The number of characters before the syntax error, without line breaks and indentation.
    valid_length: usize,
}

enum Problem {
    /// At this offset.
    Syntax(usize),
    TooDeep,
}

/// Removes the documents about partitions from the lines, and returns them with their line numbers. Fails if
/// some JSON is nested too deeply.
pub(super) fn extract(lines: &mut [Line], files: &Files) -> Result<Vec<(usize, Document)>, String> {
    if !lines.iter().any(|line| line.text.contains('{')) {
        return Ok(Vec::new());
    }
    // Join the lines, so that a document that was wrapped inside a string is whole again.
    let mut text = String::new();
    let mut line_starts = Vec::new();
    for line in lines.iter() {
        line_starts.push(text.len());
        text.push_str(if line.commented { "" } else { &line.text });
    }
    // Python prints single quotes. In JSON they are apostrophes, so the text is first tried as it is.
    let from_python = text.contains('\'').then(|| text.replace('\'', "\""));
    let mut documents = Vec::new();
    let mut from = 0;
    while let Some(start) = text[from..].find('{').map(|offset| from + offset) {
        let first = line_starts.partition_point(|line_start| *line_start <= start) - 1;
        let retry = |error| match (&from_python, error) {
            (Some(text), Problem::Syntax(offset)) => parse(&text[start..]).map_err(|second| match second {
                Problem::Syntax(_) => Problem::Syntax(offset),
                too_deep => too_deep,
            }),
            (_, error) => Err(error),
        };
        let (document, length) = match parse(&text[start..]).or_else(retry) {
            Ok(parsed) => parsed,
            // The search goes on inside a broken document, so the intact entries of a plan are still read. Broken
            // metadata is left to the line readers, which keep track of the topic.
            Err(Problem::Syntax(offset)) => {
                documents.extend(Broken::of(&text[start..], offset).map(|broken| (lines[first].number, Err(broken))));
                from = start + 1;
                continue;
            }
            Err(Problem::TooDeep) => return Err(too_deep(lines[first].number, files)),
        };
        from = start + length;
        if !names_partitions(&document) {
            continue;
        }
        documents.push((lines[first].number, Ok(document)));
        let covered_lines = lines[first..].iter_mut().zip(&line_starts[first..]).take_while(|(_, at)| **at < from);
        for (line, line_start) in covered_lines.filter(|(line, _)| !line.commented) {
            // Overwrite the document with blanks, so that the line readers do not read it again.
            let covered = start.saturating_sub(*line_start)..line.text.len().min(from - line_start);
            line.text.replace_range(covered.clone(), &" ".repeat(covered.len()));
        }
    }
    Ok(documents)
}

/// Whether the whole text is one value with more parts than a configuration file may have.
pub(super) fn is_beyond_limit(text: &str) -> bool {
    // Every key or value but the first follows one of these signs.
    text.matches([',', ':', '[', '{']).count() > limits::DOCUMENT_VALUES
        && serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok()
}

/// The value at the start of a text of one line, and its length.
fn parse(text: &str) -> Result<(Value, usize), Problem> {
    let mut stream = Deserializer::from_str(text).into_iter::<Value>();
    let value = stream.next().ok_or(Problem::Syntax(0))?.map_err(|error| {
        if error.to_string().starts_with("recursion limit") {
            Problem::TooDeep
        } else {
            Problem::Syntax(error.column())
        }
    })?;
    Ok((value, stream.byte_offset()))
}

impl Broken {
    /// `None` unless the text begins like a document of Kafka's tools. Its syntax error is at `offset`.
    fn of(text: &str, offset: usize) -> Option<Broken> {
        const EXAMINED_BYTES: usize = 200;

        let start = &text[..text.floor_char_boundary(EXAMINED_BYTES)];
        regex!(r#"^\{\s*"?(?:version|partitions|brokers)\W*[\d\[]"#).find(start).filter(|_| start.contains('"'))?;
        let valid_length = text[..text.floor_char_boundary(offset)].chars().count();
        Some(Broken { is_plan: !start.contains("\"broker"), valid_length })
    }
}

/// Whether a document, at any depth, has a list of partitions or a topic with replicas.
fn names_partitions(value: &Value) -> bool {
    match value {
        Value::Object(object) => {
            // A number of replicas without a partition defines a topic, which is left to `manifest`.
            let is_of_partition = |replicas: &Value| !replicas.is_number() || member(object, Key::Partition).is_some();
            // `PartitionCount` is the key spelt "partitions", which in JSON holds the partitions themselves.
            member(object, Key::PartitionCount).is_some_and(|all| all.is_array() || all.is_object())
                || member(object, Key::Topic).is_some() && member(object, Key::Replicas).is_some_and(is_of_partition)
                || object.values().any(names_partitions)
        }
        Value::Array(items) => items.iter().any(names_partitions),
        _ => false,
    }
}

/// The object's value for a key, in any of the key's spellings.
fn member(object: &Map<String, Value>, key: Key) -> Option<&Value> {
    object.iter().find(|(name, _)| key_named(name) == Some(key)).map(|(_, value)| value)
}

/// A number, or the id of an object that describes a broker.
fn parse_id(value: &Value) -> Option<i32> {
    match value {
        Value::Object(object) => {
            ["id", "nodeId", "node_id", "broker"].iter().find_map(|name| parse_id(object.get(*name)?))
        }
        Value::String(text) => text.parse().ok(),
        _ => value.as_i64()?.try_into().ok(),
    }
    .filter(|id| *id >= 0)
}

/// Whether an entry in a list of partitions lacks its number, its topic or its replicas, or has a replica that is no id.
fn is_damaged(entry: &Value, is_inside_topic: bool) -> bool {
    let Some(entry) = entry.as_object() else { return false };
    let number = member(entry, Key::Partition).or(entry.get("id")).or(entry.get("ID")).and_then(parse_id);
    let has_replicas = match member(entry, Key::Replicas) {
        Some(Value::Array(replicas)) => replicas.iter().all(|replica| parse_id(replica).is_some()),
        other => other.and_then(Value::as_str).and_then(values::ids).is_some(),
    };
    let has_topic = is_inside_topic || member(entry, Key::Topic).is_some_and(Value::is_string);
    number.is_none() || !has_replicas || !has_topic
}

/// A value in the notation of kafka-topics.
fn as_text(value: &Value) -> String {
    match value {
        Value::Array(items) => commas(items.iter().filter_map(parse_id)),
        Value::String(text) => text.clone(),
        _ => parse_id(value).map_or("none".into(), |id| id.to_string()),
    }
}

impl Reader {
    /// Reads one of the documents that `extract` returned. Its values go through `field`, as those of a text listing
    /// do.
    pub(super) fn json(&mut self, line: usize, document: &Document) {
        self.end_row();
        self.line = line;
        match document {
            Ok(document) => self.walk(document, None),
            Err(Broken { is_plan, valid_length }) => {
                self.facts.has_unreadable_plan |= is_plan;
                self.unreadable_because(
                    line,
                    format!("the JSON that starts here is invalid at character {valid_length}"),
                );
            }
        }
        self.current_assignment_follows = false;
        self.planned.clear();
    }

    /// Reads a value and everything nested in it. `host` is the broker whose log directories are being listed.
    fn walk(&mut self, value: &Value, host: Option<i32>) {
        let Value::Object(object) = value else {
            return value.as_array().into_iter().flatten().for_each(|item| self.walk(item, host));
        };
        // Nearly all objects in the output of kafka-log-dirs are sizes, so those skip the search for other keys.
        if host.and_then(|host| self.log_size(value, host)).is_some() {
            return;
        }
        let partitions = member(object, Key::PartitionCount);
        if let Some(Value::String(topic)) = member(object, Key::Topic).or(partitions.and(member(object, Key::Name))) {
            self.field(Key::Topic, topic);
        }
        self.json_errors(object, host);
        for (name, value) in object.iter().filter(|(name, _)| key_named(name).is_none()) {
            if Mention::of(name).is_some_and(|mention| mention.meaning != Meaning::Directory) {
                self.read_mentions(&format!("{name}={value}"), None);
            }
        }
        for (number, entry) in
            (1..).zip(partitions.and_then(Value::as_array).into_iter().flatten().filter(|_| host.is_none()))
        {
            if is_damaged(entry, member(object, Key::Topic).or(member(object, Key::Name)).is_some()) {
                self.facts.has_unreadable_plan |= entry.get("topic").or(object.get("version")).is_some();
                self.unreadable_because(
                    self.line,
                    format!("entry {number} has no valid topic, partition or replica list"),
                );
            }
        }
        for broker in object.get("brokers").and_then(Value::as_array).into_iter().flatten() {
            let Some(id) = parse_id(broker) else { continue };
            // kafka-log-dirs may have been asked about some brokers only.
            match broker.get("logDirs") {
                Some(_) => self.facts.broker(id).alive = Some(true),
                None => self.live_broker(id),
            }
            self.facts.broker(id).shows_rack |= broker.get("rack").is_some();
            if let Some(rack) = broker["rack"].as_str() {
                self.facts.broker(id).rack = Some(rack.into());
            }
        }
        // ZooKeeper maps partition numbers to their replicas.
        for (number, replicas) in partitions.and_then(Value::as_object).into_iter().flatten() {
            if replicas.is_array() {
                self.field(Key::Partition, number);
                self.field(Key::Replicas, &as_text(replicas));
                self.end_row();
            }
        }
        if self.json_row(object).is_none() {
            let host = object.get("broker").and_then(parse_id).or(host);
            object.values().for_each(|inner| self.walk(inner, host));
        }
    }

    /// Reads the error of a topic, of a partition, or of a log directory of the broker `host`.
    fn json_errors(&mut self, object: &Map<String, Value>, host: Option<i32>) {
        let is_error_key = |key: &str| ["error", "err", "error_code", "errorCode", "partitionErrorCode"].contains(&key);
        for (key, value) in object.iter().filter(|(key, _)| is_error_key(key)) {
            let error = value.as_str().map_or_else(|| value.to_string(), String::from);
            match host {
                _ if !values::is_error(&error) => {}
                Some(id) if error.contains("KafkaStorageException") || error == "KAFKA_STORAGE_ERROR" => {
                    self.failed_directory(id, object.get("logDir").and_then(Value::as_str));
                }
                Some(id) => self.error(&format!("{key} of a log directory of broker {id}: {error}")),
                _ => self.error(&format!("{key} of {}: {error}", self.topic.as_deref().unwrap_or("an entry"))),
            }
        }
    }

    /// Reads an object about one partition; `None` if it is something else. Without a leader or an ISR it is an entry
    /// of a reassignment plan, unless it was announced as the current assignment.
    fn json_row(&mut self, object: &Map<String, Value>) -> Option<()> {
        let replicas = values::ids(&as_text(member(object, Key::Replicas)?));
        let partition = parse_id(member(object, Key::Partition).or(object.get("id")).or(object.get("ID"))?)?;
        let is_state = member(object, Key::Leader).or(member(object, Key::Isr)).is_some();
        if !is_state && !self.current_assignment_follows {
            // `walk` has reported an entry that lacks its topic. It does not belong to that of the entry before.
            if member(object, Key::Topic).is_none() && !self.planned.is_empty() {
                return Some(());
            }
            self.facts.forms.insert(Form::Reassignment);
            let topic = self.topic.as_deref().unwrap_or(UNNAMED_TOPIC);
            // `replicas` has no repeats, so a longer `written` list names a broker twice.
            let distinct_count = replicas.as_ref().map_or(0, Vec::len);
            let written = member(object, Key::Replicas).and_then(Value::as_array);
            let name = format!("{topic}-{partition}");
            let is_repeated = !self.planned.insert(name.clone());
            if is_repeated
                || written.is_some_and(|all| all.is_empty() || all.iter().filter_map(parse_id).count() > distinct_count)
            {
                self.facts.invalid_targets.insert(name);
            } else {
                self.facts.invalid_targets.remove(&name);
            }
            let directories = object.get("log_dirs").and_then(Value::as_array).into_iter().flatten();
            let mut log_dirs = Vec::from_iter(directories.map(|path| path.as_str().unwrap_or_default().to_string()));
            if log_dirs.iter().all(|path| path == "any") {
                log_dirs.clear();
            }
            let row = Row { line: self.line, target: replicas, log_dirs, ..Row::default() };
            self.facts.add_row(topic, partition, row);
            return Some(());
        }
        self.field(Key::Partition, &partition.to_string());
        for (name, value) in object {
            if let Some(key) = key_named(name).filter(|key| !matches!(key, Key::Topic | Key::Partition)) {
                self.field(key, &as_text(value));
            }
        }
        self.end_row();
        Some(())
    }

    /// One replica in the output of kafka-log-dirs. Source: LogDirsCommand.
    fn log_size(&mut self, replica: &Value, host: i32) -> Option<()> {
        let (topic, partition) = values::partition_name(replica["partition"].as_str()?)?;
        let size = replica["size"].as_i64().filter(|size| *size >= 0 && replica["isFuture"] != true)?;
        self.facts.forms.insert(Form::LogDirs);
        let row = Row { line: self.line, mentioned: vec![host], sizes: [(host, size)].into(), ..Row::default() };
        self.facts.add_row(topic, partition, row);
        Some(())
    }
}
