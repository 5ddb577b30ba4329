//! The enum of all process types, which dispatches each input to the right handler.

use crate::base::config::NodeConfig;
use crate::base::id::IncarnationId;
use crate::base::time::SimTime;
use crate::broker::Broker;
use crate::client::admin::Admin;
use crate::client::consumer::Consumer;
use crate::client::producer::Producer;
use crate::controller::Controller;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::outbox::Outbox;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(clippy::large_enum_variant, reason = "every node is already behind an Arc")]
pub enum Node {
    Broker(Broker),
    Controller(Controller),
    Producer(Producer),
    Consumer(Consumer),
    Admin(Admin),
}

impl Node {
    /// Tells a client which start of its process this is, so that it ignores responses meant for an earlier one.
    /// `dice` is a random number, from which it chooses among equally loaded brokers.
    pub fn set_client_incarnation(&mut self, incarnation: IncarnationId, dice: u64) {
        match self {
            Node::Producer(producer) => producer.client.set_incarnation(incarnation, dice),
            Node::Consumer(consumer) => consumer.client.set_incarnation(incarnation, dice),
            _ => {}
        }
    }

    /// Applies one input. It never fails: stale or invalid input gets the error response that Kafka would send.
    pub fn handle(&mut self, disk: &mut Disk, at: SimTime, config: &NodeConfig, input: Input<'_>, out: &mut Outbox) {
        match self {
            Node::Broker(broker) => broker.handle(disk, at, config, input, out),
            Node::Controller(controller) => controller.handle(disk, at, config, input, out),
            Node::Producer(producer) => producer.handle(at, config, input, out),
            Node::Consumer(consumer) => consumer.handle(at, config, input, out),
            Node::Admin(admin) => admin.handle(at, config, input, out),
        }
    }
}
