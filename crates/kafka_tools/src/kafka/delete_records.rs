//! kafka-delete-records: one request to the leader of each partition. Source: DeleteRecordsCommand.

use printed::delete_records::{HEADING, timed_out};
use printed::text::duplicates;
use printed::waiting;
use replication::base::sort::sort_by_key;
use replication::client::admin::API_TIMEOUT;
use scenario::tools::Effect;

use super::json_file::{self, Format};
use super::metadata;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::{BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, KafkaTool, Options, VERSION, flag};

/// As an offset in the file: delete everything below the high watermark.
const ALL_COMMITTED: i64 = -1;

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-delete-records",
    summary: "delete the records below an offset",
    flags: &[
        flag("offset-json-file", "FILE", "Partitions with offsets, -1 for all; a new name opens an editor")
            .choices("offsets.json"),
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        HELP,
        VERSION,
    ],
    run,
    ..KafkaTool::DEFAULT
};

const FORMAT: Format =
    Format { list: "partitions", more_fields: |_| r#","offset":0"#.into(), invalid: json_file::NOT_JSON };

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    let file = json_file::read(options.required("offset-json-file")?, &FORMAT, context)?;
    json_file::check_version(&file)?;
    let items = file.list("partitions")?.ok_or_else(|| Failure::operation_failed("Missing partitions field"))?;
    if items.is_empty() {
        return Err(json_file::empty());
    }
    let mut wanted = Vec::new();
    for item in items {
        wanted.push((json_file::partition(item)?, item.field("offset")?.long()?));
    }
    if let Some(repeated) = duplicates(&wanted.iter().map(|(name, _)| name.to_string()).collect::<Vec<_>>(), ",") {
        return Err(Failure::command_failed(&format!(
            "Offset json file contains duplicate topic partitions: {repeated}"
        )));
    }
    context.announce(Effect::Change(None))?;

    // Look up every partition before the first request, so that a rejection deletes nothing.
    let mut pending = Vec::new();
    for (name, offset) in &wanted {
        let id = context.cluster().partition_named(&name.topic, name.partition);
        let before = match *offset {
            ALL_COMMITTED => String::new(),
            // A story line has no negative offsets. The largest is just as out of range.
            ..0 => format!(" before={}", i64::MAX),
            _ => format!(" before={offset}"),
        };
        pending.push((id.ok_or_else(|| metadata::no_partition(name))?, name, before));
    }
    // The tool sends its requests side by side, so a partition without a leader doesn't hold up the others.
    sort_by_key(&mut pending, |(id, ..)| waiting::leader(context.cluster(), *id).is_none());
    let deadline = context.cluster().now + API_TIMEOUT;
    context.stdout(HEADING);
    for (id, name, before) in pending {
        let time_left = deadline.since(context.cluster().now).0;
        context.wait_until(time_left, &mut |host| waiting::leader(host.cluster(), id).is_some())?;
        let output = match waiting::leader(context.cluster(), id) {
            // The first `?` passes on Highwater's rejection, the second the tool's own failure.
            Some(leader) => context.request(&format!("request delete-records {leader} {name}{before}"))??,
            None => timed_out(context.cluster(), name),
        };
        context.stdout(output.strip_prefix(HEADING).unwrap_or(&output));
    }
    Ok(())
}
