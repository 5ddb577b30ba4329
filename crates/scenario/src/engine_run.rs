//! A run of the engine (the simulator of Kafka) that keeps no history and checks no invariants. Cloning is cheap,
//! because clones share what they have not changed.

use replication::base::error_code::ErrorCode;
use replication::base::id::NodeId;
use replication::base::time::Micros;
use replication::message::Request;
use replication::message::application::{Answer, Command, Completion};
use simulation::act::{Operation, StepInput};
use simulation::chooser::{Question, by_seed};
use simulation::cluster::Cluster;
use simulation::event::Step;
use simulation::restore::WRITER;
use simulation::settle::is_settled;
use simulation::world::World;

/// The default seed of stories (the scripts that the playground plays), so that both run alike.
const SEED: u64 = 1;
/// How long to run between two checks whether the cluster has settled.
const CHECK_INTERVAL: Micros = Micros(100_000);
/// Ten minutes: twice as long as a broker tries to shut down in a controlled way.
const SETTLE_TIMEOUT: Micros = Micros(600_000_000);

/// A `World` is a cluster with an account of what became of each record. Only the cluster is kept up to date here.
#[derive(Clone, Debug)]
pub struct EngineRun(World);

impl Default for EngineRun {
    fn default() -> EngineRun {
        EngineRun(World::new(SEED))
    }
}

impl EngineRun {
    pub fn cluster(&self) -> &Cluster {
        &self.0.cluster
    }

    fn act(&mut self, input: &StepInput) -> Step {
        self.0.cluster.apply(input, &mut by_seed(SEED))
    }

    pub fn operate(&mut self, operation: Operation) {
        self.act(&StepInput::Operate(operation));
    }

    /// Takes the next step that is due. `choose` may decide its random numbers.
    pub fn step(&mut self, choose: impl Fn(&Question) -> Option<u64>) -> Step {
        let mut otherwise = by_seed(SEED);
        self.0.cluster.apply(&StepInput::Due, &mut |question| choose(question).unwrap_or_else(|| otherwise(question)))
    }

    pub fn run_for(&mut self, duration: Micros) {
        let end = self.0.cluster.now + duration;
        while self.0.cluster.next_due_at().is_some_and(|due| due <= end) {
            self.act(&StepInput::Due);
        }
        self.act(&StepInput::Wait(end));
    }

    /// Runs until the cluster has settled, that is, finished reacting to what was done to it. Fails after
    /// `SETTLE_TIMEOUT` of model time.
    pub fn settle(&mut self) -> Result<(), String> {
        let deadline = self.0.cluster.now + SETTLE_TIMEOUT;
        while !is_settled(&self.0) {
            if self.0.cluster.now > deadline {
                return Err("The simulated cluster did not settle. Check the timeouts in your input.".into());
            }
            self.run_for(CHECK_INTERVAL);
        }
        Ok(())
    }

    /// Sends a tool's request to the controller, through the client that wrote the restored partitions' records. Fails
    /// if the tool would: on an error or a time-out.
    pub fn request(&mut self, request: Request) -> Result<(), String> {
        let client = self.0.cluster.client_named(WRITER).expect("a restored cluster has its writer");
        let controller = self.0.cluster.controllers().next().expect("a cluster has a controller");
        let command = Command::Request { to: NodeId::Controller(controller), request: Box::new(request), tag: 0 };
        self.operate(Operation::Command { client, command });
        // The admin client answers by its time-out at the latest.
        loop {
            let Some(Completion::Answered { answer, .. }) = self.act(&StepInput::Due).completed.pop() else { continue };
            let Answer::Response(response) = answer else { return Err("No controller responded.".into()) };
            let mut errors = response.errors().into_iter();
            return match errors.find(|(error, _)| error.is_error() && *error != ErrorCode::ElectionNotNeeded) {
                Some((error, message)) => Err(message.unwrap_or(error.message()).into()),
                None => Ok(()),
            };
        }
    }
}
