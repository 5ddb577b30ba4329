//! Forwards a change of this broker's own settings to the controller, in a story that declares no quorum and so has a
//! single one.
//!
//! Such a request must pass through the broker that it concerns, so it times out while that broker is down. With a
//! quorum, `raft/channel.rs` forwards it like every other admin request.
//!
//! Source: ConfigAdminManager.preprocess, ForwardingManager.

use super::{Broker, Context};
use crate::base::id::CorrelationId;
use crate::message::{Envelope, Purpose, Request, Response};

impl Broker {
    pub(super) fn forward(&mut self, context: &mut Context<'_>, envelope: &Envelope, request: &Request) {
        let correlation = self.send_to_controller(context, Purpose::Forwarding, request.clone());
        self.forwarded.push((correlation, envelope.connection, envelope.correlation));
    }

    /// Relays the controller's response to the client.
    pub(super) fn return_forwarded(
        &mut self,
        context: &mut Context<'_>,
        forwarded_correlation: CorrelationId,
        response: &Response,
    ) {
        if let Some(index) = self.forwarded.iter().position(|(correlation, ..)| *correlation == forwarded_correlation) {
            let (_, client, correlation) = self.forwarded.remove(index);
            context.out.reply(client, correlation, response.clone());
        }
    }

    /// The connection to the controller was lost. Closing the clients' connections makes them try again.
    pub(super) fn forwarding_failed(&mut self, context: &mut Context<'_>) {
        for (_, client, _) in std::mem::take(&mut self.forwarded) {
            context.out.disconnect(client);
        }
    }
}
