//! Dynamic voters (KIP-853): formats the first ones, starts further controllers, and adds and removes voters with Kafka's tool.

use std::fs;

use scenario::printed::topics::uuid_text;
use serde_json::Value;

use super::Cluster;
use crate::disk;
use crate::error::{Context, LabError, LabResult};
use crate::kafka::CLUSTER_ID;
use crate::spec::FEATURES;

impl Cluster {
    /// Formats the controllers with kafka-storage, for stories whose feature levels differ from those
    /// in the `bootstrap.checkpoint` files that `kafka.rs` has cached.
    pub(crate) async fn format_controllers(&mut self) -> LabResult<()> {
        let spec = self.processes.spec.clone();
        let mut command = format!("kafka-storage.sh format -t {CLUSTER_ID}");
        for (feature, level) in spec.properties.iter().filter(|(name, _)| FEATURES.contains(&name.as_str())) {
            command += &format!(" --feature {feature}={level}");
        }
        if spec.has_dynamic_voters() {
            let voters = spec.controllers.iter().map(|id| {
                // Any directory id will do that differs by controller and is not one of Kafka's reserved low values.
                let directory = uuid_text((1 << 100) + *id as u128);
                format!("{}@127.0.0.1:{}:{directory}", spec.process(*id), self.processes.proxy_port(*id))
            });
            command += &format!(" --initial-controllers {}", Vec::from_iter(voters).join(","));
        }
        for controller in spec.controllers {
            fs::remove_dir_all(self.processes.data(controller)).context("a controller's folder")?;
            self.copy_controller_properties(controller)?;
            let result = self.run_command(&format!("{command} -c controller.properties")).await?;
            if result["exit"] != 0 {
                return Err(LabError(format!("kafka-storage could not format: {}", result["printed"])));
            }
        }
        Ok(())
    }

    /// Puts a controller's properties where a tool finds them as `controller.properties`.
    fn copy_controller_properties(&self, controller: i32) -> LabResult<()> {
        let own = self.processes.node_folder(controller).join("server.properties");
        fs::copy(own, self.processes.folder.join("controller.properties")).map(drop).context("controller.properties")
    }

    /// Starts a controller with an empty disk, as an observer.
    pub(crate) async fn add_controller(&mut self, node: i32) -> LabResult<()> {
        self.processes.spec.controllers.push(node);
        self.processes.format(node)?;
        self.proxy.listen(&self.processes, node).await?;
        self.processes.start(node)
    }

    /// Adds a controller to the voters, or removes it if `add` is false. Returns the tool's command and output.
    pub(crate) async fn change_voter(&mut self, node: i32, add: bool) -> LabResult<Value> {
        if add {
            self.copy_controller_properties(node)?;
            return self
                .run_command("kafka-metadata-quorum.sh --command-config controller.properties add-controller")
                .await;
        }
        let no_directory = || LabError("this controller is not a voter, and its disk has no directory id yet".into());
        // For a controller that is not a voter, an operator has only the id on its disk.
        let directory = match self.voter_directory(node).await {
            Some(directory) => uuid_text(directory),
            None => disk::directory_id(&self.processes.data(node)).ok_or_else(no_directory)?,
        };
        let id = self.processes.spec.process(node);
        let arguments = format!("--controller-id {id} --controller-directory-id {directory}");
        self.run_command(&format!("kafka-metadata-quorum.sh remove-controller {arguments}")).await
    }
}
