//! Finds the files that Compose, Helm or Kustomize would merge. Their rules aren't modelled, so the answer is "Unknown",
//! and asks for the merged file.

use std::collections::{BTreeMap, BTreeSet};

use super::Reader;
use super::compose::source_and_target;
use super::container::Container;
use super::document::Document;
use super::yaml::Node;
use super::zookeeper::is_zookeeper_image;
use crate::basis::SAFE_COPIES;

/// The keys of a service that decide what it runs, with which settings, and where its logs are.
const DECIDING_KEYS: &str =
    "image build environment envfile extends command entrypoint volumes volumesfrom tmpfs configs secrets";

#[derive(Default)]
pub(super) struct Merges {
    /// The services that aren't read, because the text doesn't show what the merge makes of them.
    pub services: BTreeSet<String>,
    /// For each resource or chart: how often it is defined, and a line that gives it too few nodes.
    workloads: BTreeMap<String, (usize, Option<usize>)>,
    /// The clusters that the workloads belong to, as far as their kinds and names tell, and the first such line of any.
    clusters: BTreeSet<String>,
    low_count: Option<usize>,
}

/// The entries under this key of a Compose file. Two files that were pasted in a row have the key twice.
fn section<'a>(root: &'a Node, name: &'a str) -> impl Iterator<Item = (&'a Node, &'a Node)> {
    let sections = root.entries().iter().filter(move |(key, _)| key.text() == name);
    sections.flat_map(|(_, section)| section.entries()).map(|(key, value)| (&**key, &**value))
}

fn is_node(service: &Node) -> bool {
    Container::of(service).is_some() || is_zookeeper_image(service.text_at("image"))
}

/// Each host of a cluster may have a file of its own, with the same name for its service.
fn are_different_nodes(definitions: &[&Node]) -> bool {
    let ids = definitions.iter().filter_map(|service| Container::of(service)?.id());
    BTreeSet::from_iter(ids).len() == definitions.len()
}

/// The line of a volume that one file makes special, while a node in another file mounts it.
fn redefined_volume(roots: &[&Node]) -> Option<usize> {
    let special = roots.iter().flat_map(|root| section(root, "volumes").map(|volume| (root.line, volume)));
    let mut special = special.filter(|(_, (_, volume))| volume.get("driveropts").is_some()).peekable();
    special.peek()?;
    let mut mounted = BTreeSet::new();
    for root in roots {
        let nodes = section(root, "services").filter(|(_, service)| is_node(service));
        let volumes = nodes.flat_map(|(_, service)| service.items_at("volumes"));
        mounted.extend(volumes.map(|volume| (source_and_target(volume).0, root.line)));
    }
    let is_mounted_elsewhere =
        |name, file| !mounted.contains(&(name, file)) && mounted.range((name, 0)..(name, usize::MAX)).next().is_some();
    special.find(|(file, (name, _))| is_mounted_elsewhere(name.text(), *file)).map(|(_, (name, _))| name.line)
}

impl Reader {
    pub(super) fn find_merged_services(&mut self, documents: &[Document]) {
        let roots = Vec::from_iter(documents.iter().map(|document| &*document.root));
        let deciding_keys = Vec::from_iter(DECIDING_KEYS.split(' '));
        let mut by_name = BTreeMap::<&str, Vec<&Node>>::new();
        for (name, service) in roots.iter().flat_map(|root| section(root, "services")) {
            by_name.entry(name.text()).or_default().extend(service.any_of(&deciding_keys).map(|_| service));
        }
        let is_merged =
            |all: &&Vec<&Node>| all.len() > 1 && all.iter().any(|it| is_node(it)) && !are_different_nodes(all);
        let repeated = by_name.values().filter(is_merged).map(|all| all[1].line).min();
        let Some(line) = repeated.or_else(|| redefined_volume(&roots)) else { return };
        // Without some of the nodes, the others would seem too few.
        by_name.retain(|_, all| all.iter().any(|service| is_node(service)));
        self.merges.services = by_name.into_keys().map(String::from).collect();
        self.facts.has_unread_services = true;
        self.facts.merge = Some((line, "docker compose config"));
    }

    /// For a service, a resource or a chart's values that run nodes. The nodes of all of them are added up, so a low count
    /// would get lost if another workload replaces it, or is no part of its cluster.
    pub(super) fn note_workload(&mut self, node: &Node, is_service: bool) {
        let has_combined_nodes =
            node.get("controller").is_some() && node.text_at("controller.controlleronly") != "true";
        let paths = ["spec.replicas", "spec.kafka.replicas", "replicacount", "replicas", "controller.replicacount"];
        let paths = paths.into_iter().chain((!has_combined_nodes).then_some("broker.replicacount"));
        let is_low = |count: &&Node| count.text().parse().is_ok_and(|count| (1..SAFE_COPIES).contains(&count));
        let low = paths.filter_map(|path| node.get(path)).find(is_low);
        let name = [node.text_at("kind"), node.text_at("metadata.namespace"), node.text_at("metadata.name")].join("/");
        let (definitions, line) = self.merges.workloads.entry(name).or_default();
        (*definitions, *line) = (*definitions + usize::from(!is_service), line.or(low.map(|count| count.line)));
        if let (2.., Some(line)) = (*definitions, *line) {
            let command = if node.get("kind").is_some() { "kubectl kustomize" } else { "helm get values" };
            self.facts.merge.get_or_insert((line, command));
        }
        let cluster = match node.text_at("kind") {
            _ if is_service => "Compose service",
            "" => "Helm chart",
            "Kafka" => node.text_at("metadata.name"),
            "KafkaNodePool" => self.shown.clusters.first().map_or("", String::as_str),
            _ => "plain pod",
        };
        self.merges.clusters.insert(cluster.into());
        self.merges.low_count = self.merges.low_count.or(low.map(|count| count.line));
        if let (2.., Some(line)) = (self.merges.clusters.len(), self.merges.low_count) {
            self.unreadable_because(line, "the input seems to deploy another cluster too. Paste one at a time.");
        }
    }
}
