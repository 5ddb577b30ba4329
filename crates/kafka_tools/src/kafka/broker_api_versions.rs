//! kafka-broker-api-versions, which runbooks use to list the brokers that are up.
//!
//! Not modelled: API versions, so each broker's list of APIs is empty. Brokers are sorted by id, where Kafka has hash order.
//!
//! Source: BrokerApiVersionsCommand, Node.toString.

use printed::waiting;
use scenario::tools::Effect;

use super::metadata;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::{BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, KafkaTool, Options, VERSION};

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-broker-api-versions",
    summary: "list the brokers that are not fenced, with their racks",
    runs_without_arguments: true,
    flags: &[BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, VERSION],
    report: |exception, _| exception.message_and_trace() + "\n",
    run,
    ..KafkaTool::DEFAULT
};

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    context.announce(Effect::Query(None))?;
    let cluster = context.cluster();
    let Some(image) = cluster.metadata().filter(|_| waiting::any_broker(cluster).is_some()) else {
        let address = options.get("bootstrap-server").unwrap_or("localhost:9092");
        let message = format!("Request METADATA failed on brokers [{address} (id: -1 rack: null isFenced: false)]");
        return Err(Failure::exception("java.lang.RuntimeException", &message));
    };
    let mut text = String::new();
    for (id, broker) in image.brokers.iter().filter(|(_, broker)| !broker.fenced) {
        let is_answering = waiting::responds(cluster, *id);
        let result = if is_answering { "(\n)" } else { "ERROR: org.apache.kafka.common.errors.DisconnectException" };
        let rack = broker.rack.as_deref().unwrap_or("null");
        text += &format!("{} (id: {} rack: {rack} isFenced: false) -> {result}\n", metadata::address(*id), id.0);
    }
    context.stdout(&text);
    context.note("API versions are not modelled, so their rows are left out.");
    Ok(())
}
