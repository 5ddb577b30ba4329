//! The JSON files that tools read.

use printed::PartitionName;
use replication::log::metadata_record::PartitionRegistration;
use scenario::language::token::is_invisible;

use super::metadata;
use crate::context::{Context, Draft, Mode};
use crate::failure::{Failure, Outcome};
use crate::json::Json;
use crate::text::base_name;

/// The number of partitions in the draft that is offered for a missing file.
const DRAFT_PARTITIONS: usize = 3;

pub const NOT_JSON: &str = "The input string is not a valid JSON";

/// What differs between the tools' files: how to draft a missing one, and how to report an invalid one.
pub struct Format {
    /// The name of the file's top-level array: `partitions` or `topics`.
    pub list: &'static str,
    /// The fields of a draft's entry besides topic and partition, with a leading comma.
    pub more_fields: fn(&PartitionRegistration) -> String,
    /// The tool's error message for invalid JSON.
    pub invalid: &'static str,
}

/// Reads the JSON in the file `path`, on standard input for `/dev/stdin`, or in `path` itself if that begins with a
/// bracket. In the console a missing file opens in the editor.
pub fn read(path: &str, format: &Format, context: &mut Context<'_>) -> Outcome<Json> {
    let text = match path {
        _ if path.trim_start().starts_with(['{', '[']) => Some(path),
        "/dev/stdin" => context.stdin.as_deref(),
        _ => context.file(path),
    };
    let Some(text) = text else { return Err(offer_draft(path, format, context)) };
    // Pasted JSON may have curly quotes and invisible characters.
    let text = text.replace(['“', '”', '„', '″'], "\"").replace(is_invisible, "");
    Json::parse(&text).map_err(|note| Failure::operation_failed(format.invalid).with_note(note))
}

/// Returns the failure for a missing file. In the console it also opens the editor with a draft of that file.
fn offer_draft(path: &str, format: &Format, context: &mut Context<'_>) -> Failure {
    if context.mode != Mode::Console {
        return Failure::rejection(format!("There is no file {path}. Write the JSON in its place, in single quotes."));
    }
    let partitions = metadata::partitions(context.cluster());
    let rows = partitions.iter().take(DRAFT_PARTITIONS).map(|(name, registration)| match format.list {
        "topics" => format!(r#"{{"topic":"{}"}}"#, name.topic),
        _ => format!(
            r#"{{"topic":"{}","partition":{}{}}}"#,
            name.topic,
            name.partition,
            (format.more_fields)(registration)
        ),
    });
    let mut rows: Vec<_> = rows.collect();
    // In a list of topics, the partitions of one topic give equal rows.
    rows.dedup();
    let text = format!("{{\"version\":1,\"{}\":[\n{}\n]}}", format.list, rows.join(",\n"));
    context.draft = Some(Draft { name: base_name(path).into(), text, is_awaited: true });
    Failure::exception("java.io.IOException", &format!("Unable to read file {path}"))
        .caused_by(&Failure::exception("java.nio.file.NoSuchFileException", path))
        .with_note(format!("There is no file {path} here yet. Paste or write it in the editor."))
}

pub fn check_version(file: &Json) -> Outcome {
    match file.optional("version")?.map(Json::int).transpose()? {
        None | Some(1) => Ok(()),
        Some(version) => Err(Failure::operation_failed(&format!("Not supported version field value {version}"))),
    }
}

pub fn partition(item: &Json) -> Outcome<PartitionName> {
    Ok(PartitionName { topic: item.field("topic")?.string()?.into(), partition: item.field("partition")?.int()? })
}

/// The rejection of a file that lists no partition or topic.
pub fn empty() -> Failure {
    Failure::rejection("The file names nothing to work on.")
}
