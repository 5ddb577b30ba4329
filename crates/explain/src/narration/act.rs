//! The caption of an act (something that the story or the user does to the cluster): what was done, and what to watch.
//! A caption is a headline, a text and signs, which are the details to highlight in the page's picture of the cluster.
//! A "move" is a partition reassignment.

use replication::base::config::ConfigResource;
use replication::base::set::Set;
use replication::message::admin::ElectionType;
use replication::message::application::{Answer, Command as ClientCommand};
use replication::message::{Request, Response};
use scenario::language::command::{AdminRequest, Command};
use scenario::language::group::GroupCommand;
use scenario::language::raft::QuorumCommand;
use scenario::language::sign::Sign::{Controller, Disks, Isr, Preferred, SavedOffsets};
use scenario::language::txn::TxnCommand;
use simulation::act::DirectoryAct;
use simulation::act::{Operation, StepInput};
use simulation::observe::MomentKind;
use view::event::consequence::Kind;
use view::name;

use super::caption::{Caption, Rank, sentences_in};
use super::narrated_acts::last_operation;
use super::partition::under_min_isr_sentence;
use super::situation::Situation;
use super::{placement, rack};
use crate::event::act::{altered_settings, configured_settings, device, link, on_directory};
use crate::message::acks_arg;
use crate::{Arg, Message, Subject, ToArg, amount};

/// A caption of the lowest rank, which any consequence of the act replaces.
fn caption_of(headline: Message, text: Message) -> Caption {
    Caption::new(Rank::Act, headline, text, &[])
}

/// Describes the act, or the rejection of its request.
pub fn caption(situation: &Situation<'_>) -> Caption {
    if let Some(caption) = throttle_not_set(situation) {
        return caption;
    }
    let answer = match last_operation(situation.session, situation.act) {
        Some(Operation::Command { command: ClientCommand::Request { tag, .. }, .. }) => {
            situation.session.history().track().answer(*tag, situation.board.position)
        }
        _ => None,
    };
    // A rejection of the act's request returns its own caption at once.
    let is_accepted = match answer {
        Some(Answer::Response(response)) if has_changed_a_move(response) => true,
        Some(Answer::Response(response)) => match response.errors().first() {
            Some((error, Some(detail))) if error.is_error() => {
                return refused(message!("narration-error-detail", error = error.name(), detail));
            }
            Some((error, None)) if error.is_error() => {
                return refused(message!("narration-error", error = error.name()));
            }
            _ => true,
        },
        // A disconnection is final only once the act is over: until then, the administrator's tool tries again.
        Some(Answer::Disconnected) if situation.board.position >= situation.act.to.position => {
            let (headline, text) = (message!("narration-unanswered"), message!("narration-unanswered-text"));
            return Caption::new(Rank::Done, headline, text, &[Controller]);
        }
        Some(Answer::Disconnected | Answer::NotExpected) | None => false,
    };
    if let Some((outcome, printed)) = tool_error(situation) {
        let mut caption = Caption::new(Rank::Rejected, outcome, message!("narration-tool-printed", printed), &[]);
        if printed.starts_with("Broker-level min.insync.replicas") {
            caption.text.push(message!("narration-min-isr-not-per-broker"));
        }
        return caption;
    }
    let mut caption = match situation.command() {
        Command::Admin(admin) => of_request(situation, &admin.request, is_accepted).map(|mut caption| {
            let throttle = admin.throttle.filter(|_| caption.rank == Rank::Act);
            caption.text.extend(throttle.map(|rate| message!("narration-move-throttle", rate = amount::rate(rate))));
            // The tool remarks on a plan that names directories.
            let mut printed = situation.act.printed.iter().flat_map(|text| text.lines());
            if printed.any(|line| line.starts_with('#') && line.contains("log_dirs")) {
                caption.text.push(message!("narration-log-dirs-ignored"));
            }
            caption
        }),
        command => of_process(situation, command)
            .or_else(|| of_link(situation, command))
            .or_else(|| of_client(situation, command)),
    }
    .unwrap_or_else(|| of_cluster(situation));
    caption.subjects.processes.clone_from(&situation.processes);
    caption
}

/// The page shows the user's restart only once it is over, so the caption of its outcome also says what was done.
pub fn add_restart(caption: &mut Caption, situation: &Situation<'_>) {
    let is_users = matches!(situation.command(), Command::Roll { .. }) && situation.act.is_user_action;
    let is_over = situation.board.position >= situation.act.to.position;
    let is_outcome = (Rank::JoinedIsr..=Rank::Elected).contains(&caption.rank);
    if is_users && is_over && is_outcome && caption.headline.iter().map(sentences_in).sum::<usize>() == 1 {
        caption.headline.insert(0, message!("narration-roll", nodes = rack::targets(situation, false)));
    }
}

/// That the act's tool has rejected the command or failed, and its error. `None` if it has not, or is still running.
pub fn tool_error<'a>(situation: &Situation<'a>) -> Option<(Message, &'a str)> {
    let act = situation.act;
    let printed = act.tool_error.as_deref().filter(|_| situation.board.position >= act.to.position)?;
    let has_done_nothing = act.from.position == act.to.position;
    Some((
        if has_done_nothing { message!("narration-tool-refused") } else { message!("narration-tool-failed") },
        printed,
    ))
}

/// The caption of a throttled reassignment that never started. The tool sets the throttles before it asks for the move,
/// and gives up if a broker does not answer (KAFKA-13392).
fn throttle_not_set(situation: &Situation<'_>) -> Option<Caption> {
    let (act, history) = (situation.act, situation.session.history());
    let Command::Admin(AdminRequest { throttle: Some(_), request: Request::AlterPartitionReassignments(plan), .. }) =
        &act.line.command
    else {
        return None;
    };
    // The tool can have given up only if the act is over and took time.
    if situation.board.position < act.to.position || act.from.time == act.to.time {
        return None;
    }
    // Start with every broker of the move, then remove each that has answered the request for its throttle.
    let mut unanswered = Set::new();
    for entry in &plan.partitions {
        let cluster = situation.cluster();
        let current =
            cluster.registration(cluster.partition_named(&entry.partition.topic, entry.partition.partition)?)?;
        for broker in current.replicas.iter().chain(entry.replicas.as_deref().unwrap_or_default()) {
            unanswered.insert(*broker);
        }
    }
    for (_, choice) in history.choices().range(act.from.position..act.to.position) {
        let StepInput::Operate(Operation::Command { command: ClientCommand::Request { tag, request, .. }, .. }) =
            &choice.act
        else {
            continue;
        };
        // Any other request means that the tool got past the throttles.
        let Request::AlterConfigs(request) = &**request else { return None };
        if let (ConfigResource::Broker(broker), Some(Answer::Response(_))) =
            (&request.resource, history.track().answer(*tag, act.to.position))
        {
            unanswered.remove(broker);
        }
    }
    let text = message!("narration-throttle-not-set-why", brokers = name::numbers(&unanswered));
    (!unanswered.is_empty()).then(|| Caption::new(Rank::Rejected, message!("narration-throttle-not-set"), text, &[]))
}

/// Whether the controller accepted at least one partition of a reassignment. It decides on each separately.
fn has_changed_a_move(response: &Response) -> bool {
    let Response::AlterPartitionReassignments(response) = response else { return false };
    response.partitions.iter().any(|(_, error, _)| !error.is_error())
}

fn refused(text: Message) -> Caption {
    Caption::new(Rank::Rejected, message!("narration-request-refused"), text, &[])
}

/// The caption of an act on processes, such as a crash. `None` for other commands, as in `of_link` and `of_client`.
fn of_process(situation: &Situation<'_>, command: &Command) -> Option<Caption> {
    // `nodes` lists every process. `targets`, for headlines, has "rack a" in place of the brokers of a named rack.
    let (nodes, targets) = (&situation.processes, rack::targets(situation, /* starts_sentence */ false));
    let capitalised_targets = || rack::targets(situation, /* starts_sentence */ true);
    let kinds = Vec::from_iter(situation.processes.iter().map(|node| Subject::process(node)));
    let is_broker = kinds.iter().any(|kind| matches!(kind, Subject::Broker { .. }));
    let is_client = kinds.iter().all(|kind| matches!(kind, Subject::Client { .. }));
    let (headline, broker_text, signs): (_, _, &[_]) = match command {
        Command::Crash(_) => {
            (message!("narration-crash", nodes = targets), message!("narration-crash-text", nodes), &[Controller])
        }
        Command::Stop(_) if is_client => (message!("narration-close", nodes), message!("narration-client-text"), &[]),
        Command::Stop(_) => {
            (message!("narration-stop", nodes = targets), message!("narration-stop-text", nodes), &[Controller])
        }
        Command::Start(_) => {
            (message!("narration-start", nodes = targets), message!("narration-start-text", nodes), &[])
        }
        Command::Roll { .. } => {
            (message!("narration-roll", nodes = targets), message!("narration-roll-text", nodes), &[])
        }
        Command::Pause(_) => {
            (message!("narration-pause", nodes = targets), message!("narration-pause-text", nodes), &[Controller])
        }
        Command::Resume(_) => {
            (message!("narration-resume", nodes = targets), message!("narration-resume-text", nodes), &[])
        }
        Command::PowerLoss(_) => (
            message!("narration-power-loss", nodes = capitalised_targets()),
            match had_ended_before(situation) {
                true => message!("narration-power-loss-when-down-text"),
                false => message!("narration-power-loss-text"),
            },
            &[Disks],
        ),
        Command::LoseDisk(_) => (
            message!("narration-lose-disk", nodes = capitalised_targets()),
            message!("narration-lose-disk-text", nodes),
            &[],
        ),
        Command::Isolate(_) => {
            (message!("narration-isolate", nodes = targets), message!("narration-isolate-text", nodes), &[Controller])
        }
        Command::SlowDisk { per_append: by, .. } => {
            (message!("narration-slow-disk", nodes = targets, by), message!("narration-slow-text", by), &[])
        }
        Command::Bandwidth { rate, network, disk, .. } => {
            let (device, rate) = (device(*network, *disk), rate.map(amount::rate));
            (
                message!("narration-bandwidth", nodes = targets, device, rate),
                message!("narration-bandwidth-text", rate),
                &[],
            )
        }
        Command::Capacity { bytes, .. } => {
            let size = bytes.map(amount::bytes);
            (message!("narration-capacity", nodes = targets, size), message!("narration-capacity-text", size), &[])
        }
        Command::Directory { path, act, .. } => {
            let text = match act {
                DirectoryAct::Fail | DirectoryAct::Resize(_) => message!("narration-directory-text"),
                DirectoryAct::Repair => message!("narration-repair-disk-text"),
                DirectoryAct::Replace => message!("narration-replace-disk-text"),
            };
            (on_directory(nodes, path, *act), text, &[])
        }
        Command::Split(sides) => return Some(rack::split(situation, sides)),
        _ => return None,
    };
    let ends_producer = matches!(command, Command::Crash(_))
        && situation.board.producers.iter().any(|producer| nodes.contains(&producer.node));
    Some(match (is_broker, is_client) {
        (true, _) => caption_of(headline, broker_text).with_signs(signs),
        (_, true) if ends_producer => caption_of(headline, message!("narration-crash-producer-text")),
        (_, true) => caption_of(headline, message!("narration-client-text")),
        _ => caption_of(headline, message!("narration-controller-text")).with_signs(&[Controller]),
    })
}

/// Whether the processes of a power loss were down already, so that it has left no connection open.
fn had_ended_before(situation: &Situation<'_>) -> bool {
    let cluster = situation.cluster();
    let mut named = cluster.slots.keys().filter(|id| situation.processes.contains(&name::node(cluster, **id)));
    named.all(|id| cluster.node(*id).is_none() && !cluster.has_no_power(*id))
}

fn of_link(situation: &Situation<'_>, command: &Command) -> Option<Caption> {
    let link = link(&situation.act.line, &situation.processes, &|ends| {
        rack::with_racks(situation, ends, /* starts_sentence */ false).to_arg()
    })?;
    Some(match command {
        Command::Cut(_) => caption_of(message!("narration-cut", link), message!("narration-cut-text")),
        Command::Heal(_) => caption_of(message!("narration-heal", link), message!("narration-goes-on")),
        Command::Slow { by, .. } => {
            caption_of(message!("narration-slow", link, by), message!("narration-slow-text", by))
        }
        Command::Release(_) => caption_of(message!("narration-release", link), message!("narration-goes-on")),
        Command::Step { count, .. } => {
            caption_of(message!("narration-step", link, count), message!("narration-step-text"))
        }
        Command::Lose(_) => caption_of(message!("narration-lose", link), message!("narration-reset-text")),
        Command::Reset(_) => caption_of(message!("narration-reset", link), message!("narration-reset-text")),
        _ => caption_of(message!("narration-hold", link), message!("narration-hold-text")),
    })
}

fn of_client(situation: &Situation<'_>, command: &Command) -> Option<Caption> {
    let node = situation.processes.first();
    let acks_of = |acks| acks_arg(&name::acks(acks));
    let stopped = || caption_of(message!("narration-steady-stopped"), message!("narration-steady-stopped-text"));
    // Steady sending can reach its record limit while the line that started it is still the last act.
    let has_run_out = || view::steady::has_run_out(situation.session);
    Some(match command {
        Command::Producer { config, .. } => {
            // `linger` is in ms, and sentences take durations in µs.
            let text = message!("narration-add-producer-text", linger = config.linger.0 * 1000);
            caption_of(message!("narration-add-producer", node, acks = acks_of(config.acks)), text)
        }
        Command::Consumer { .. } => {
            caption_of(message!("narration-add-consumer", node), message!("narration-add-consumer-text"))
        }
        Command::Produce(produce) if produce.is_endless && has_run_out() => stopped(),
        Command::Produce(produce) => {
            let sender = situation.board.producers.iter().find(|producer| Some(&producer.node) == node);
            let acks = sender.map_or_else(|| acks_of(produce.config.acks), |sender| acks_arg(&sender.acks));
            let (topic, count, every) = (&produce.topic, produce.records.count, produce.every);
            let text = match acks != Arg::Number(0) && placement::is_unreplicated(situation, topic) {
                true => message!("narration-produce-unreplicated", topic),
                false => message!("narration-produce-text", acks),
            };
            if produce.is_endless {
                return Some(caption_of(message!("narration-rate", node, every), text));
            }
            caption_of(message!("narration-produce", topic, count, every, acks), text)
        }
        Command::Rate { every: None, .. } if view::steady::is_live(situation.session) => stopped(),
        Command::Rate { every: Some(_), .. } if has_run_out() => stopped(),
        Command::Rate { every, .. } => {
            caption_of(message!("narration-rate", node, every), message!("narration-rate-text", every))
        }
        Command::Consume { partition, .. } => caption_of(
            message!("narration-consume", node, name = partition.to_string()),
            message!("narration-consume-text"),
        ),
        Command::Commit { .. } | Command::Group(GroupCommand::Commit { .. }) => {
            caption_of(message!("narration-commit", node), message!("narration-commit-text"))
                .with_signs(&[SavedOffsets])
        }
        Command::Group(GroupCommand::ResetOffsets(reset)) => {
            caption_of(message!("narration-reset-offsets", group = reset.group), message!("narration-empty-group-text"))
        }
        Command::Group(GroupCommand::Delete { group }) => {
            caption_of(message!("narration-delete-group", group), message!("narration-empty-group-text"))
        }
        Command::Txn(TxnCommand::AbortHanging { .. } | TxnCommand::ForceTerminate { .. }) => {
            caption_of(message!("narration-abort-by-tool"), message!("narration-abort-by-tool-text"))
        }
        _ => return None,
    })
}

/// The caption of an administrator's request. `done` is true once the controller has accepted it.
fn of_request(situation: &Situation<'_>, request: &Request, done: bool) -> Option<Caption> {
    Some(match request {
        Request::CreateTopics(request) => {
            let topic = &*request.topics.first()?.name;
            let mut caption =
                caption_of(message!("narration-topic", topic, done), message!("narration-topic-text", done));
            caption.text.extend(placement::on_fenced_brokers(situation, topic).filter(|_| done));
            caption
        }
        Request::CreatePartitions(request) => {
            let headline = message!("narration-add-partitions", topic = &*request.topic, count = request.count, done);
            caption_of(headline, message!("narration-add-partitions-text"))
        }
        Request::DeleteTopics(request) => caption_of(
            message!("narration-delete-topic", topic = &*request.topic, done),
            message!("narration-delete-topic-text"),
        ),
        Request::UnregisterBroker(request) => caption_of(
            message!("narration-unregister", broker = request.broker.0, done),
            message!("narration-unregister-text"),
        ),
        Request::ElectLeaders(request) => {
            let unclean = request.election == ElectionType::Unclean;
            let has_no_effect = done && situation.consequences.iter().all(|one| one.kind != Kind::Elected);
            let text = if has_no_effect {
                message!("narration-elect-in-vain")
            } else {
                message!("narration-elect-text", unclean)
            };
            caption_of(message!("narration-elect", unclean), text).with_signs(if unclean { &[] } else { &[Preferred] })
        }
        Request::AlterConfigs(request) if matches!(request.resource, ConfigResource::Broker(_)) => {
            let (settings, nodes) = (altered_settings(request), rack::targets(situation, /* starts_sentence */ false));
            let text = match request.configs.iter().any(|(name, _)| name.ends_with(".throttled.rate")) {
                true => message!("narration-config-broker-text"),
                false => message!("narration-config-text"),
            };
            caption_of(message!("narration-config-broker", nodes, settings), text)
        }
        Request::AlterConfigs(request) => {
            let topic = if let ConfigResource::Topic(topic) = &request.resource { Some(&**topic) } else { None };
            let (settings, is_topic) = (altered_settings(request), topic.is_some());
            let headline = message!("narration-config", topic, is_topic, settings, done);
            let is_min_isr = request.configs.iter().any(|(name, _)| &**name == "min.insync.replicas");
            let mut affected = situation.user_partitions().filter(|it| topic.is_none_or(|topic| it.topic == topic));
            match affected.find(|partition| done && is_min_isr && partition.under_min_isr) {
                Some(partition) => Caption {
                    partition: Some(partition.name.clone()),
                    ..caption_of(headline, under_min_isr_sentence(situation, partition))
                }
                .with_signs(&[Isr]),
                None if is_min_isr => {
                    let holds_high_watermark = situation.min_isr_holds_high_watermark();
                    caption_of(headline, message!("narration-min-isr-text", holds_high_watermark))
                }
                None => caption_of(headline, message!("narration-config-text")),
            }
        }
        Request::AlterPartitionReassignments(request) => match &request.partitions[..] {
            [one] => {
                let name = one.partition.to_string();
                let Some(target) = &one.replicas else {
                    return Some(caption_of(
                        message!("narration-cancel-move", name),
                        message!("narration-cancel-move-text"),
                    ));
                };
                let brokers = name::numbers(target);
                let has_moved = (done || moves_directory(situation))
                    && situation.partition(&name).is_some_and(|it| {
                        it.assigned == brokers && it.replicas.iter().all(|it| !it.adding && !it.removing)
                    });
                match has_moved {
                    true => moved(situation, &name, &brokers),
                    false => caption_of(message!("narration-move", name, brokers), message!("narration-move-text")),
                }
            }
            all if all.iter().all(|one| one.replicas.is_none()) => caption_of(
                message!("narration-cancel-several", count = all.len()),
                message!("narration-cancel-move-text"),
            ),
            all => caption_of(message!("narration-move-several", count = all.len()), message!("narration-move-text")),
        },
        _ => return None,
    })
}

/// Whether a broker has accepted the tool's request to move a log between its directories.
fn moves_directory(situation: &Situation<'_>) -> bool {
    situation.act.printed.iter().any(|text| text.contains("Successfully started moving log directory"))
}

/// The caption of a partition that has the replicas that the act asked for.
fn moved(situation: &Situation<'_>, name: &str, brokers: &[i32]) -> Caption {
    let (history, act) = (situation.session.history(), situation.act);
    let id = situation.partition(name).and_then(|partition| situation.partition_id(partition));
    let has_happened = |kind| {
        let since_act = history.track().moments_from(act.from.position + 1);
        since_act.take_while(|it| it.position <= history.position()).any(|it| it.partition == id && it.kind == kind)
    };
    let mut disks = situation.cluster().brokers().map(|(_, slot)| &slot.disk);
    let is_copied = id.is_some_and(|id| disks.any(|disk| disk.future_logs.contains_key(&id)));
    // A move that had begun before may end without a change of the replicas, when its last one joins the ISR.
    let (headline, text) = if is_copied {
        (message!("narration-same-brokers", name, brokers), message!("narration-directory-copying"))
    } else if has_happened(MomentKind::ReplicasChanged) || has_happened(MomentKind::IsrChanged) {
        (message!("narration-moved", name, brokers), message!("narration-moved-text"))
    } else if moves_directory(situation) {
        (message!("narration-same-brokers", name, brokers), message!("narration-directory-moved"))
    } else {
        (message!("narration-not-moved", name, brokers), message!("narration-nothing-moved"))
    };
    Caption::new(Rank::Done, headline, text, &[])
}

/// The caption of any act that the other `of_` functions do not cover.
fn of_cluster(situation: &Situation<'_>) -> Caption {
    let starts_sentence = matches!(situation.command(), Command::HoldReplica { .. });
    let node = rack::targets(situation, starts_sentence);
    match situation.command() {
        Command::AddBroker { .. } => {
            caption_of(message!("narration-add-broker", node), message!("narration-add-broker-text"))
        }
        Command::Quorum(QuorumCommand::AddController { .. }) => {
            caption_of(message!("narration-add-broker", node), message!("narration-add-controller-text"))
        }
        Command::Quorum(QuorumCommand::ChangeVoter { add, .. }) => {
            caption_of(message!("narration-change-voter", node, add), message!("narration-change-voter-text"))
        }
        Command::Quorum(QuorumCommand::Alias { name, .. }) => {
            caption_of(message!("narration-alias", node, name), message!("narration-alias-text"))
        }
        Command::HoldReplica { partition, held, .. } => {
            let name = partition.as_ref().map(ToString::to_string);
            caption_of(
                message!("narration-hold-replica", node, name, held),
                message!("narration-hold-replica-text", held),
            )
        }
        Command::Retention { partition, below, .. } => {
            let headline = message!("narration-retention", node, name = partition.to_string(), below);
            caption_of(headline, message!("narration-retention-text"))
        }
        Command::Configure { settings, .. } => {
            let settings = configured_settings(settings);
            caption_of(message!("narration-configure", node, settings), message!("narration-configure-text"))
        }
        Command::Rule { rule, on } => {
            caption_of(message!("narration-rule", rule = rule.name(), on), message!("narration-rule-text", on))
        }
        Command::Request { .. } => caption_of(message!("narration-request", node), message!("narration-request-text")),
        Command::VerifyReassignment { preserve_throttles, .. } => {
            caption_of(message!("narration-verify"), message!("narration-verify-text", preserve_throttles))
        }
        Command::KafkaTool => {
            let program = situation.act.line.tool.as_ref().map(|tool| tool.program());
            caption_of(message!("narration-tool", program), message!("narration-tool-text"))
        }
        // Lines that only a story has, and those of groups and transactions, which have captions of their own.
        _ => caption_of(message!("narration-other"), message!("narration-other-text")),
    }
}
