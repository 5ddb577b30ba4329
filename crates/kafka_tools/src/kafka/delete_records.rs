//! kafka-delete-records: one request to the leader of each partition. Source: DeleteRecordsCommand.

use printed::delete_records::HEADING;
use printed::text::duplicates;
use printed::topics;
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

    // Look up every leader before the first request, so that a rejection deletes nothing.
    let (cluster, mut lines) = (context.cluster(), Vec::new());
    for (name, offset) in &wanted {
        let registration = metadata::registration(cluster, name).ok_or_else(|| metadata::no_partition(name))?;
        let leader = cluster.metadata().and_then(|image| topics::leader(image, registration)).ok_or_else(|| {
            Failure::rejection(format!("{name} has no leader. Kafka’s tool would time out. Nothing was deleted."))
        })?;
        let before = match *offset {
            ALL_COMMITTED => String::new(),
            // A story line has no negative offsets. The largest is just as out of range.
            ..0 => format!(" before={}", i64::MAX),
            _ => format!(" before={offset}"),
        };
        lines.push(format!("request delete-records {leader} {name}{before}"));
    }
    for (index, line) in lines.iter().enumerate() {
        // The first `?` passes on Highwater's rejection, the second the tool's own failure.
        let output = context.request(line)??;
        // Each request prints the heading; keep only the first.
        context.stdout(output.strip_prefix(HEADING).filter(|_| index > 0).unwrap_or(&output));
    }
    Ok(())
}
