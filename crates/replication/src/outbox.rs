//! The effects that a process asks for while it handles one input: a list that the simulation applies afterwards.

use crate::base::id::{CorrelationId, NodeId};
use crate::base::time::{Micros, Millis};
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::message::application::Completion;
use crate::message::{Body, Connection, Envelope, Purpose, Request, Response};

/// How long a timer runs. The simulation draws a value from a range, because handlers have no source of randomness.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Delay {
    Exactly(Micros),
    Between(Micros, Micros),
}

impl From<Millis> for Delay {
    fn from(length: Millis) -> Self {
        Delay::Exactly(length.micros())
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Effect {
    Send(Envelope),
    /// Starts the timer, or restarts it if an equal `Timer` is running.
    SetTimer {
        timer: Timer,
        delay: Delay,
    },
    CancelTimer(Timer),
    /// Closes a connection. Messages in flight on it are lost, and the peer is notified.
    Disconnect(Connection),
    /// A client reports the result of a call to its application.
    Complete(Completion),
    /// Tells the user why something happened, was rejected or has to wait. No process sees it.
    Explain(Why),
    /// The process exits.
    Exit,
    /// The process ends without a clean shutdown, like `Runtime.halt`.
    Halt,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Outbox {
    effects: Vec<Effect>,
}

impl Outbox {
    pub fn send(&mut self, from: NodeId, to: NodeId, purpose: Purpose, correlation: CorrelationId, request: Request) {
        let connection = Connection { from, to, purpose };
        self.effects.push(Effect::Send(Envelope { connection, correlation, body: Body::Request(request) }));
    }

    /// Sends a response on the connection of its request.
    pub fn reply(&mut self, connection: Connection, correlation: CorrelationId, response: Response) {
        self.effects.push(Effect::Send(Envelope { connection, correlation, body: Body::Response(response) }));
    }

    pub fn set_timer(&mut self, timer: Timer, delay: impl Into<Delay>) {
        self.effects.push(Effect::SetTimer { timer, delay: delay.into() });
    }

    pub fn cancel_timer(&mut self, timer: Timer) {
        self.effects.push(Effect::CancelTimer(timer));
    }

    pub fn disconnect(&mut self, connection: Connection) {
        self.effects.push(Effect::Disconnect(connection));
    }

    pub fn complete(&mut self, completion: Completion) {
        self.effects.push(Effect::Complete(completion));
    }

    pub fn explain(&mut self, why: Why) {
        self.effects.push(Effect::Explain(why));
    }

    pub fn exit(&mut self) {
        self.effects.push(Effect::Exit);
    }

    pub fn halt(&mut self) {
        self.effects.push(Effect::Halt);
    }

    /// An outbox that reuses a list's allocation.
    pub fn reusing(mut effects: Vec<Effect>) -> Self {
        effects.clear();
        Outbox { effects }
    }

    /// The effects, in the order in which the simulation applies them.
    pub fn into_effects(self) -> Vec<Effect> {
        self.effects
    }
}
