//! Converts between acts (the operations in a recording of real Kafka) and runs of Kafka's command-line tools.
//!
//! Some tools only read. Others send the request of an act, and then both their effect and their output are compared.
//! The lab, which makes the recordings, runs a story's Kafka commands word for word. For its other lines it runs the
//! command line that the page's console shows, with plans and topic lists in files.

use kafka_tools::TOOLS;
use replication::base::config::ConfigResource;
use replication::base::id::BrokerId;
use replication::message::Request;
use replication::message::admin::{
    AlterConfigsRequest, CreatableTopic, CreatePartitionsRequest, CreateTopicsRequest, ElectLeadersRequest,
    ElectionType, NamedPartition, Placement, UnregisterBrokerRequest,
};
use replication::message::reassignment::{AlterPartitionReassignmentsRequest, ReassignablePartition};
use scenario::language::command::{AdminRequest, Command};
use scenario::language::declared::Declarations;
use scenario::language::value::PartitionName;
use scenario::printed::topics::{DescribeFilter, DescribeOptions};
use scenario::printed::{Tool as Printed, offsets, reassignment};
use serde_json::json;

use crate::act::{Act, Tool};

impl Tool {
    /// What the tool does, in the engine's types. `partitions` are those created so far, by name. `None` if a name or a
    /// line does not parse, or if an act has no request.
    pub fn invocation<'a>(&self, partitions: impl Iterator<Item = &'a String>) -> Option<Invocation> {
        Some(Invocation::Query(match self {
            Tool::Describe { topic, only, exclude_internal, from } => Printed::Describe(DescribeOptions {
                topic: topic.clone(),
                only: only.as_deref().and_then(DescribeFilter::named),
                exclude_internal: *exclude_internal,
                from: *from,
            }),
            Tool::GetOffsets { topic, partition, time, exclude_internal } => {
                Printed::GetOffsets(offsets::OffsetsQuery {
                    topic: topic.clone(),
                    partition: *partition,
                    time: time.as_deref().and_then(offsets::Time::read).unwrap_or_default(),
                    exclude_internal: *exclude_internal,
                })
            }
            Tool::ReassignList => Printed::ReassignmentList,
            Tool::ReassignVerify { plan } => {
                let name = |name: &String| {
                    let NamedPartition { topic, partition } = named(name)?;
                    Some(PartitionName { topic: topic.to_string(), partition })
                };
                let plan = plan.iter().filter_map(|(of, ids)| Some((name(of)?, ids.clone())));
                Printed::ReassignmentVerify(plan.collect())
            }
            Tool::ReassignGenerate { topics, brokers } => {
                Printed::ReassignmentGenerate { topics: topics.clone(), brokers: brokers.clone() }
            }
            Tool::Ask { act } => {
                let additional = !matches!(**act, Act::ReassignPlan { additional: false, .. });
                return Some(Invocation::Change { request: request(act)?, additional });
            }
            Tool::Typed { text, .. } => return Some(Invocation::Typed(text.clone())),
            Tool::Line { line, .. } => return Invocation::parse(line, partitions),
            Tool::ReassignWith { options, plan } => {
                let plan =
                    plan.iter().map(|(name, ids)| Some((named(name)?, brokers(ids)))).collect::<Option<Vec<_>>>()?;
                return Some(Invocation::Reassignment {
                    command: format!("kafka-reassign-partitions.sh {options} --reassignment-json-file plan.json"),
                    plan: reassignment::json(plan.iter().map(|(of, ids)| (&*of.topic, of.partition, &**ids))),
                });
            }
        }))
    }
}

/// One run of a tool, in the engine's types.
#[derive(Clone, Debug)]
pub enum Invocation {
    /// A command line as the story has it.
    Typed(String),
    /// A tool that only reads.
    Query(Printed),
    /// A tool that sends one request. `additional` is the `--additional` flag of a reassignment.
    Change { request: Request, additional: bool },
    /// A command line that may send several requests, and the content of its `plan.json`.
    Reassignment { command: String, plan: String },
}

impl Invocation {
    /// Parses a story line on its own. It was checked with its story when it was recorded, so the parser needs only the
    /// cluster and the topics to be declared.
    fn parse<'a>(line: &str, partitions: impl Iterator<Item = &'a String>) -> Option<Invocation> {
        let mut declared = Declarations::new(TOOLS);
        // `declare_despite_error` declares a name without a complete, valid line.
        declared.declare_despite_error("cluster");
        for partition in partitions {
            declared.declare_despite_error(&format!("topic {}", named(partition)?.topic));
        }
        match scenario::language::line(1, line, &mut declared).ok()??.command {
            Command::Print(tool) => Some(Invocation::Query(tool)),
            Command::Admin(AdminRequest { request, additional, .. }) => {
                Some(Invocation::Change { request, additional })
            }
            _ => None,
        }
    }

    /// Name and content of the file that the tool's command line refers to.
    pub fn file(&self) -> Option<(&'static str, String)> {
        match self {
            Invocation::Query(Printed::ReassignmentVerify(plan)) => {
                let plan: Vec<_> = plan.iter().map(|(name, ids)| (name, brokers(ids))).collect();
                Some(("plan.json", reassignment::json(plan.iter().map(|(of, ids)| (&*of.topic, of.partition, &**ids)))))
            }
            Invocation::Query(Printed::ReassignmentGenerate { topics, .. }) => {
                let topics: Vec<_> = topics.iter().map(|topic| json!({"topic": topic})).collect();
                Some(("topics.json", json!({"version": 1, "topics": topics}).to_string()))
            }
            Invocation::Reassignment { plan, .. } => Some(("plan.json", plan.clone())),
            // For a cancellation Kafka reads only the partitions, not their replicas.
            Invocation::Change { request: Request::AlterPartitionReassignments(plan), .. } => {
                let plan = plan.partitions.iter().map(|ReassignablePartition { partition, replicas }| {
                    (&*partition.topic, partition.partition, replicas.as_deref().unwrap_or_default())
                });
                Some(("plan.json", reassignment::json(plan)))
            }
            _ => None,
        }
    }
}

/// The topic to which a request adds partitions.
pub fn topic_gaining_partitions(request: &Request) -> Option<&str> {
    match request {
        Request::CreateTopics(request) => Some(&request.topics.first()?.name),
        Request::CreatePartitions(request) => Some(&request.topic),
        _ => None,
    }
}

/// The act that sends a request over Kafka's protocol: the inverse of `request`. `None` if no act has that request.
pub fn act_for(admin: &AdminRequest) -> Option<Act> {
    let ids = |brokers: &Vec<BrokerId>| brokers.iter().map(|id| id.0).collect::<Vec<_>>();
    let name = |of: &NamedPartition| format!("{}-{}", of.topic, of.partition);
    Some(match &admin.request {
        Request::CreateTopics(request) => {
            let topic = request.topics.first()?;
            let Placement::Assignment(assignment) = &topic.placement else { return None };
            Act::CreateTopic {
                topic: topic.name.to_string(),
                assignment: assignment.iter().map(ids).collect(),
                partitions: None,
                replication_factor: None,
                config: topic.configs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
            }
        }
        Request::CreatePartitions(request) => Act::CreatePartitions {
            topic: request.topic.to_string(),
            count: request.count,
            assignment: request.assignments.as_ref().map(|all| all.iter().map(ids).collect()),
        },
        Request::ElectLeaders(request) => Act::Elect {
            unclean: request.election == ElectionType::Unclean,
            partition: request.partitions.iter().flatten().next().map(name),
        },
        Request::AlterPartitionReassignments(request) => Act::ReassignPlan {
            plan: request.partitions.iter().map(|of| (name(&of.partition), of.replicas.as_ref().map(ids))).collect(),
            allow_replication_factor_change: request.allow_replication_factor_change,
            additional: admin.additional,
        },
        Request::AlterConfigs(AlterConfigsRequest { resource, configs }) => Act::Config {
            topic: match resource {
                ConfigResource::Topic(topic) => Some(topic.to_string()),
                _ => None,
            },
            broker: match resource {
                ConfigResource::Broker(id) => Some(id.0),
                _ => None,
            },
            set: configs.iter().map(|(name, value)| (name.to_string(), value.as_deref().map(String::from))).collect(),
        },
        Request::UnregisterBroker(request) => Act::Unregister { broker: request.broker.0 },
        _ => return None,
    })
}

/// Splits a name such as `orders.placed-0` into topic and partition number.
pub fn named(partition: &str) -> Option<NamedPartition> {
    let (topic, number) = partition.rsplit_once('-')?;
    Some(NamedPartition { topic: topic.into(), partition: number.parse().ok()? })
}

fn brokers(ids: &[i32]) -> Vec<BrokerId> {
    ids.iter().copied().map(BrokerId).collect()
}

/// The request to the controller that an act stands for, if any.
pub fn request(act: &Act) -> Option<Request> {
    Some(match act {
        Act::CreateTopic { topic, assignment, partitions, replication_factor, config } => {
            Request::CreateTopics(CreateTopicsRequest {
                topics: vec![CreatableTopic {
                    name: topic.as_str().into(),
                    placement: match assignment.is_empty() {
                        false => Placement::Assignment(assignment.iter().map(|ids| brokers(ids)).collect()),
                        true => Placement::Automatic {
                            // -1 asks for the cluster's default.
                            partitions: partitions.unwrap_or(-1),
                            replication_factor: replication_factor.unwrap_or(-1),
                        },
                    },
                    configs: config.iter().map(|(name, value)| (name.as_str().into(), value.as_str().into())).collect(),
                }],
            })
        }
        Act::CreatePartitions { topic, count, assignment } => Request::CreatePartitions(CreatePartitionsRequest {
            topic: topic.as_str().into(),
            count: *count,
            assignments: assignment.as_ref().map(|all| all.iter().map(|ids| brokers(ids)).collect()),
        }),
        Act::Elect { unclean, partition } => Request::ElectLeaders(ElectLeadersRequest {
            election: match unclean {
                true => ElectionType::Unclean,
                false => ElectionType::Preferred,
            },
            partitions: match partition {
                Some(name) => Some(vec![named(name)?]),
                None => None,
            },
        }),
        Act::Reassign { partition, replicas } => reassignment_request([(partition, replicas)], true)?,
        Act::ReassignPlan { plan, allow_replication_factor_change, .. } => {
            reassignment_request(plan, *allow_replication_factor_change)?
        }
        Act::Config { topic, broker, set } => Request::AlterConfigs(AlterConfigsRequest {
            resource: match (topic, broker) {
                (Some(topic), _) => ConfigResource::Topic(topic.as_str().into()),
                (None, Some(id)) => ConfigResource::Broker(BrokerId(*id)),
                (None, None) => ConfigResource::Cluster,
            },
            configs: set.iter().map(|(name, value)| (name.as_str().into(), value.as_deref().map(Into::into))).collect(),
        }),
        Act::Unregister { broker } => Request::UnregisterBroker(UnregisterBrokerRequest { broker: BrokerId(*broker) }),
        _ => return None,
    })
}

fn reassignment_request<'a>(
    plan: impl IntoIterator<Item = (&'a String, &'a Option<Vec<i32>>)>,
    allow_replication_factor_change: bool,
) -> Option<Request> {
    let mut partitions = Vec::new();
    for (name, replicas) in plan {
        partitions.push(ReassignablePartition { partition: named(name)?, replicas: replicas.as_deref().map(brokers) });
    }
    Some(Request::AlterPartitionReassignments(AlterPartitionReassignmentsRequest {
        allow_replication_factor_change,
        partitions,
    }))
}
