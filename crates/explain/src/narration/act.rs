//! The act itself, which is something that the story or the user does to the cluster: what was done, and what to watch.
//! A "move" is a partition reassignment.

use replication::base::config::ConfigResource;
use replication::base::id::BrokerId;
use replication::base::set::Set;
use replication::message::admin::ElectionType;
use replication::message::application::{Answer, Command as ClientCommand};
use replication::message::{Request, Response};
use scenario::language::command::{AdminRequest, Command};
use scenario::language::group::GroupCommand;
use scenario::language::raft::QuorumCommand;
use scenario::language::sign::Sign::{Controller, Disks, Preferred, SavedOffsets};
use scenario::language::txn::TxnCommand;
use simulation::act::DirectoryAct;
use simulation::act::{Operation, StepInput};
use simulation::observe::MomentKind;
use view::event::consequence::Kind;
use view::name;
use view::problem::ProblemKind;

use super::claim::{Act, Claim, Removal, Shared, Statement};
use super::fact::{Fact, Role};
use super::narrated_acts::last_operation;
use super::situation::{Audience, Situation};
use super::{outage, placement, rack};
use crate::event::act::{altered_settings, configured_settings, device, link, on_directory};
use crate::message::{acks_arg, acks_of};
use crate::{Arg, Subject, ToArg, amount};

/// The response to the act's request, once it has one.
fn response<'a>(situation: &Situation<'a>) -> Option<&'a Answer> {
    let Operation::Command { command: ClientCommand::Request { tag, .. }, .. } =
        last_operation(situation.session, situation.act)?
    else {
        return None;
    };
    situation.session.history().track().answer(*tag, situation.board.position)
}

/// That the act's request or its tool has been rejected, or has got no response.
pub fn rejection(situation: &Situation<'_>) -> Option<Fact> {
    let errors = match response(situation) {
        Some(Answer::Response(response)) if !has_changed_a_move(response) => response.errors(),
        _ => Vec::new(),
    };
    let of_request = errors.first().filter(|(error, _)| error.is_error()).map(|(error, detail)| {
        Fact::outcome(say!(Act::RequestRefused)).because([match detail {
            Some(detail) => say!(Act::ErrorDetail, error = error.name(), detail),
            None => say!(Act::RejectedWith, error = error.name()),
        }])
    });
    // A disconnection is final only once the act is over: until then, the administrator's tool tries again.
    let is_over = situation.board.position >= situation.act.to.position;
    let unanswered = (is_over && matches!(response(situation), Some(Answer::Disconnected)))
        .then(|| Fact::with_text(say!(Act::Unanswered), say!(Act::UnansweredText)).with_signs(&[Controller]));
    let fact = throttle_not_set(situation).or(of_request).or(unanswered).or_else(|| {
        let (outcome, printed) = tool_error(situation)?;
        let is_per_broker = printed.starts_with("Broker-level min.insync.replicas");
        let fact = Fact::outcome(outcome).because([say!(Act::ToolPrinted, printed)]);
        Some(fact.because(is_per_broker.then(|| say!(Rule::MinIsrNotPerBroker))))
    });
    Some(Fact { is_event: true, keeps_text: true, ..fact? })
}

/// That the act has crashed a broker which the controller still takes for a leader.
pub fn crashed_leader(situation: &Situation<'_>) -> Option<Fact> {
    let Command::Crash(_) = situation.command() else { return None };
    let is_named = |leader: BrokerId| situation.names_broker(leader.0) && situation.is_down(leader.0);
    let mut led = situation.user_partitions().into_iter().filter(|(_, it)| it.leader.is_some_and(is_named));
    let name = situation.partition_name(led.next()?.0);
    let says = match situation.processes.len() + led.count() {
        1 => say!(Act::CrashedLeader, partition = situation.name_if_needed(&name)),
        _ => say!(Act::Crash, nodes = rack::targets(situation, /* starts_sentence */ false)),
    };
    let why = (!situation.has_controller()).then(|| say!(Partition::NoController));
    Some(done(situation, Fact::outcome(says)).because(why).in_partition(&name))
}

/// Confirms the act. After a few seconds, it gives way to a problem that has another cause.
pub fn confirmation(situation: &Situation<'_>, harms: &[Fact]) -> Option<Fact> {
    let is_accepted = matches!(response(situation), Some(Answer::Response(_)));
    if harms.iter().any(|harm| speaks_for_act(situation, harm)) {
        return None;
    }
    let fact = match situation.command() {
        Command::Admin(admin) => of_request(situation, admin, is_accepted),
        command => of_process(situation, command)
            .or_else(|| of_link(situation, command))
            .or_else(|| of_client(situation, command)),
    };
    let fact = done(situation, fact.unwrap_or_else(|| of_cluster(situation)));
    let role = if outage::outlasts_act(situation) { Role::Aside } else { Role::Outcome };
    Some(Fact { role, keeps_text: situation.is_just_after_act(), ..fact })
}

/// Whether the act has come to this harm, which then says more than a confirmation.
fn speaks_for_act(situation: &Situation<'_>, harm: &Fact) -> bool {
    let is_wipe = matches!(situation.command(), Command::PowerLoss(_) | Command::LoseDisk(_));
    match harm.says.claim {
        Claim::Record(_) => situation.just_sent().is_some(),
        Claim::Removal(Removal::Wiped) => is_wipe,
        Claim::Loss(_) | Claim::Problem(ProblemKind::Lost) => is_wipe || situation.just_sent().is_some(),
        _ => false,
    }
}

/// The fact as an event of the act's processes. A figure's reader hasn't done what the stage has buttons for.
fn done(situation: &Situation<'_>, mut fact: Fact) -> Fact {
    let [nodes, node, link, partition] = ["nodes", "node", "link", "partition"].map(|name| fact.says.message.arg(name));
    let message = match fact.says.claim {
        _ if situation.audience != Audience::Figure => None,
        Claim::Act(Act::CrashedLeader) => Some(message!("figure-crashed-leader", partition)),
        Claim::Act(Act::Crash) => Some(message!("figure-crash", nodes)),
        Claim::Act(Act::Stop) => Some(message!("figure-stop", nodes)),
        Claim::Act(Act::Start) => Some(message!("figure-started", nodes)),
        Claim::Act(Act::Pause) => Some(message!("figure-pause", nodes)),
        Claim::Act(Act::Resume) => Some(message!("figure-resume", nodes)),
        Claim::Act(Act::Isolate) => Some(message!("figure-isolate", nodes)),
        Claim::Act(Act::Cut) => Some(message!("figure-cut", link)),
        Claim::Act(Act::Heal) => Some(message!("figure-heal", link)),
        Claim::Act(Act::AddBroker) => Some(message!("figure-add-broker", node)),
        _ => None,
    };
    fact.says.message = message.unwrap_or(fact.says.message);
    fact.subjects.processes.clone_from(&situation.processes);
    Fact { is_event: true, ..fact }
}

/// That the act's tool has rejected the command or failed, and its error. `None` if it has not, or is still running.
pub fn tool_error<'a>(situation: &Situation<'a>) -> Option<(Statement, &'a str)> {
    let act = situation.act;
    let printed = act.tool_error.as_deref().filter(|_| situation.board.position >= act.to.position)?;
    let has_done_nothing = act.from.position == act.to.position;
    Some((if has_done_nothing { say!(Act::ToolRefused) } else { say!(Act::ToolFailed) }, printed))
}

/// The fact of a throttled reassignment that never started. The tool sets the throttles before it asks for the move,
/// and gives up if a broker does not answer (KAFKA-13392).
fn throttle_not_set(situation: &Situation<'_>) -> Option<Fact> {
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
        unanswered.extend(current.replicas.iter().chain(entry.replicas.as_deref().unwrap_or_default()).copied());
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
    let why = [say!(Act::ThrottleNotSetWhy, brokers = name::numbers(&unanswered)), say!(Rule::WithoutThrottle)];
    (!unanswered.is_empty()).then(|| Fact::outcome(say!(Act::ThrottleNotSet)).because(why))
}

/// Whether the controller accepted at least one partition of a reassignment. It decides on each separately.
fn has_changed_a_move(response: &Response) -> bool {
    let Response::AlterPartitionReassignments(response) = response else { return false };
    response.partitions.iter().any(|(_, error, _)| !error.is_error())
}

/// The fact of an act on processes, such as a crash. `None` for other commands, as in `of_link` and `of_client`.
fn of_process(situation: &Situation<'_>, command: &Command) -> Option<Fact> {
    // `nodes` lists every process. `targets`, for headlines, has "rack a" in place of the brokers of a named rack.
    let (nodes, targets) = (&situation.processes, rack::targets(situation, /* starts_sentence */ false));
    let capitalised_targets = || rack::targets(situation, /* starts_sentence */ true);
    let kinds = Vec::from_iter(situation.processes.iter().map(|node| Subject::process(node)));
    let is_broker = kinds.iter().any(|kind| matches!(kind, Subject::Broker { .. }));
    let is_client = kinds.iter().all(|kind| matches!(kind, Subject::Client { .. }));
    let (headline, broker_text, signs): (_, _, &[_]) = match command {
        Command::Crash(_) => (say!(Act::Crash, nodes = targets), say!(Rule::CrashText, nodes), &[Controller]),
        Command::Stop(_) if is_client => (say!(Act::Close, nodes), say!(Rule::ClientText), &[]),
        Command::Stop(_) => (say!(Act::Stop, nodes = targets), say!(Rule::StopText, nodes), &[Controller]),
        Command::Start(_) => (say!(Act::Start, nodes = targets), say!(Rule::StartText, nodes), &[]),
        Command::Roll { .. } => (say!(Act::Roll, nodes = targets), say!(Rule::RollText, nodes), &[]),
        Command::Pause(_) => (say!(Act::Pause, nodes = targets), say!(Rule::PauseText, nodes), &[Controller]),
        Command::Resume(_) => (say!(Act::Resume, nodes = targets), say!(Rule::ResumeText, nodes), &[]),
        Command::PowerLoss(_) => (
            say!(Act::PowerLoss, nodes = capitalised_targets()),
            match had_ended_before(situation) {
                true => say!(Rule::PowerLossWhenDownText),
                false => say!(Rule::PowerLossText),
            },
            &[Disks],
        ),
        Command::LoseDisk(_) => {
            (say!(Act::LoseDisk, nodes = capitalised_targets()), say!(Rule::LoseDiskText, nodes), &[])
        }
        Command::Isolate(_) => (say!(Act::Isolate, nodes = targets), of_isolation(situation), &[Controller]),
        Command::SlowDisk { per_append: by, .. } => {
            (say!(Act::SlowDisk, nodes = targets, by), say!(Rule::SlowText, by), &[])
        }
        Command::Bandwidth { rate, network, disk, .. } => {
            let (device, rate) = (device(*network, *disk), rate.map(amount::rate));
            (say!(Act::Bandwidth, nodes = targets, device, rate), say!(Act::BandwidthText, rate), &[])
        }
        Command::Capacity { bytes, .. } => {
            let size = bytes.map(amount::bytes);
            (say!(Act::Capacity, nodes = targets, size), say!(Act::CapacityText, size), &[])
        }
        Command::Directory { path, act, .. } => {
            let text = match act {
                DirectoryAct::Fail | DirectoryAct::Resize(_) => say!(Rule::DirectoryText),
                DirectoryAct::Repair => say!(Rule::RepairDiskText),
                DirectoryAct::Replace => say!(Rule::ReplaceDiskText),
            };
            (Statement::new(Shared::Directory, on_directory(nodes, path, *act)), text, &[])
        }
        Command::Split(sides) => return Some(rack::split(situation, sides)),
        _ => return None,
    };
    // A crash's outage counts these partitions, and an act on a rack gets its own sentence about the placement.
    let takes_away = matches!(
        command,
        Command::Stop(_) | Command::Roll { .. } | Command::Pause(_) | Command::PowerLoss(_) | Command::LoseDisk(_)
    );
    let named = Vec::from_iter(situation.named_brokers().map(|id| id.0));
    let single_copies = (takes_away && situation.act.line.racks.is_empty())
        .then(|| placement::single_copies(situation, &named))
        .flatten();
    let ends_producer = matches!(command, Command::Crash(_))
        && situation.board.producers.iter().any(|producer| nodes.contains(&producer.node));
    let is_fenced = |id: &i32| {
        situation.cluster().metadata().and_then(|it| it.brokers.get(&BrokerId(*id))).is_some_and(|it| it.fenced)
    };
    // The texts of these acts foretell a fencing or a handover.
    let is_moot = matches!(command, Command::Crash(_) | Command::Stop(_) | Command::Pause(_))
        && named.len() == nodes.len()
        && named.iter().all(is_fenced);
    Some(match (is_broker, is_client) {
        (true, _) if is_moot => Fact::with_text(headline, say!(Act::FencedText, nodes)).because(single_copies),
        (true, _) => Fact::with_text(headline, broker_text).because(single_copies).with_signs(signs),
        (_, true) if ends_producer => Fact::with_text(headline, say!(Rule::CrashProducerText)),
        (_, true) => Fact::with_text(headline, say!(Rule::ClientText)),
        _ => Fact::with_text(headline, say!(Rule::ControllerText)).with_signs(&[Controller]),
    })
}

/// What isolation does depends on whether the brokers are running, and on whether they lead.
fn of_isolation(situation: &Situation<'_>) -> Statement {
    let running = || situation.named_brokers().filter(|id| !situation.is_down(id.0));
    let is_led = |partition| running().any(|id| situation.cluster().leading(id, partition).is_some());
    let leads = situation.user_partitions().into_iter().any(|(id, _)| is_led(id));
    say!(Act::IsolateText, nodes = situation.processes, is_running = running().next().is_some(), leads)
}

/// Whether the processes of a power loss were down already, so that it has left no connection open.
fn had_ended_before(situation: &Situation<'_>) -> bool {
    let cluster = situation.cluster();
    let mut named = cluster.slots.keys().filter(|id| situation.processes.contains(&name::node(cluster, **id)));
    named.all(|id| cluster.node(*id).is_none() && !cluster.has_no_power(*id))
}

fn of_link(situation: &Situation<'_>, command: &Command) -> Option<Fact> {
    let link = link(&situation.act.line, &situation.processes, &|ends| {
        rack::with_racks(situation, ends, /* starts_sentence */ false).to_arg()
    })?;
    Some(match command {
        Command::Cut(_) => Fact::with_text(say!(Act::Cut, link), say!(Rule::CutText)),
        Command::Heal(_) => Fact::with_text(say!(Act::Heal, link), say!(Rule::HealText)),
        Command::Slow { by, .. } => Fact::with_text(say!(Act::Slow, link, by), say!(Rule::SlowText, by)),
        Command::Release(_) => Fact::with_text(say!(Act::Release, link), say!(Rule::GoesOn)),
        Command::Step { count, .. } => Fact::with_text(say!(Act::Step, link, count), say!(Rule::StepText)),
        Command::Lose(_) => Fact::with_text(say!(Act::Lose, link), say!(Rule::ResetText)),
        Command::Reset(_) => Fact::with_text(say!(Act::Reset, link), say!(Rule::ResetText)),
        _ => Fact::with_text(say!(Act::Hold, link), say!(Rule::HoldText)),
    })
}

fn of_client(situation: &Situation<'_>, command: &Command) -> Option<Fact> {
    let node = situation.processes.first();
    let rule = situation.board.tally.filter(|it| it.states.waiting > 0).map(|_| say!(Rule::SteadyStoppedText));
    let stopped = || Fact { rule, ..Fact::outcome(say!(Act::SteadyStopped)) };
    // Steady sending can reach its record limit while the line that started it is still the last act.
    let has_run_out = || view::steady::has_run_out(situation.session);
    Some(match command {
        Command::Producer { config, .. } => {
            // `linger` is in ms, and sentences take durations in µs.
            let text = say!(Act::AddProducerText, linger = config.linger.0 * 1000);
            Fact::with_text(say!(Act::AddProducer, node, acks = acks_of(config.acks)), text)
        }
        Command::Consumer { .. } => Fact::with_text(say!(Act::AddConsumer, node), say!(Rule::AddConsumerText)),
        Command::Produce(produce) if produce.is_endless && has_run_out() => stopped(),
        Command::Produce(produce) => {
            let sender = situation.board.producers.iter().find(|producer| Some(&producer.node) == node);
            let acks = sender.map_or_else(|| acks_of(produce.config.acks), |sender| acks_arg(&sender.acks));
            let (topic, count, every) = (&produce.topic, produce.records.count, produce.every);
            let text = match acks != Arg::Number(0) && placement::is_unreplicated(situation, topic) {
                true => say!(Act::ProduceUnreplicated, topic),
                false => say!(Act::ProduceText, acks),
            };
            if produce.is_endless {
                return Some(Fact::with_text(say!(Act::Rate, node, every), text));
            }
            Fact::with_text(say!(Act::Produce, topic, count, every, acks), text)
        }
        Command::Rate { every: None, .. } if view::steady::is_live(situation.session) => stopped(),
        Command::Rate { every: Some(_), .. } if has_run_out() => stopped(),
        Command::Rate { every, .. } => Fact::with_text(say!(Act::Rate, node, every), say!(Act::RateText, every)),
        Command::Consume { partition, .. } => {
            Fact::with_text(say!(Act::Consume, node, name = partition.to_string()), say!(Rule::ConsumeText))
        }
        Command::Commit { .. } | Command::Group(GroupCommand::Commit { .. }) => {
            Fact::with_text(say!(Act::Commit, node), say!(Rule::CommitText)).with_signs(&[SavedOffsets])
        }
        Command::Group(GroupCommand::ResetOffsets(reset)) => {
            Fact::with_text(say!(Act::ResetOffsets, group = reset.group), say!(Rule::EmptyGroupText))
        }
        Command::Group(GroupCommand::Delete { group }) => {
            Fact::with_text(say!(Act::DeleteGroup, group), say!(Rule::EmptyGroupText))
        }
        Command::Txn(TxnCommand::AbortHanging { .. } | TxnCommand::ForceTerminate { .. }) => {
            Fact::with_text(say!(Act::AbortByTool), say!(Rule::AbortByToolText))
        }
        _ => return None,
    })
}

/// The fact of an administrator's request. `done` is true once the controller has accepted it.
fn of_request(situation: &Situation<'_>, admin: &AdminRequest, done: bool) -> Option<Fact> {
    let throttle = admin.throttle.map(|rate| say!(Act::MoveThrottle, rate = amount::rate(rate)));
    let fact = match &admin.request {
        Request::CreateTopics(request) => {
            let topic = &*request.topics.first()?.name;
            Fact::with_text(say!(Act::Topic, topic, done), say!(Rule::TopicText, done))
                .because(placement::on_fenced_brokers(situation, topic).filter(|_| done))
        }
        Request::CreatePartitions(request) => {
            let headline = say!(Act::AddPartitions, topic = &*request.topic, count = request.count, done);
            Fact::with_text(headline, say!(Rule::AddPartitionsText))
        }
        Request::DeleteTopics(request) => {
            Fact::with_text(say!(Act::DeleteTopic, topic = &*request.topic, done), say!(Rule::DeleteTopicText))
        }
        Request::UnregisterBroker(request) => {
            Fact::with_text(say!(Act::Unregister, broker = request.broker.0, done), say!(Rule::UnregisterText))
        }
        Request::ElectLeaders(request) => {
            let unclean = request.election == ElectionType::Unclean;
            let has_no_effect = done && situation.consequences.iter().all(|one| one.kind != Kind::Elected);
            let text = if has_no_effect { say!(Act::ElectInVain) } else { say!(Rule::ElectText, unclean) };
            Fact::with_text(say!(Act::Elect, unclean), text).with_signs(if unclean { &[] } else { &[Preferred] })
        }
        Request::AlterConfigs(request) if matches!(request.resource, ConfigResource::Broker(_)) => {
            let (settings, nodes) = (altered_settings(request), rack::targets(situation, /* starts_sentence */ false));
            let text = match request.configs.iter().any(|(name, _)| name.ends_with(".throttled.rate")) {
                true => say!(Rule::ConfigBrokerText),
                false => say!(Rule::ConfigText),
            };
            Fact::with_text(say!(Act::ConfigBroker, nodes, settings), text)
        }
        Request::AlterConfigs(request) => {
            let topic = if let ConfigResource::Topic(topic) = &request.resource { Some(&**topic) } else { None };
            let (settings, is_topic) = (altered_settings(request), topic.is_some());
            let headline = say!(Act::Config, topic, is_topic, settings, done);
            let is_min_isr = request.configs.iter().any(|(name, _)| &**name == "min.insync.replicas");
            let holds_high_watermark = situation.min_isr_holds_high_watermark();
            match is_min_isr {
                true => Fact::with_text(headline, say!(Rule::MinIsrText, holds_high_watermark)),
                false => Fact::with_text(headline, say!(Rule::ConfigText)),
            }
        }
        Request::AlterPartitionReassignments(request) => match &request.partitions[..] {
            [one] => {
                let name = one.partition.to_string();
                let Some(target) = &one.replicas else {
                    return Some(Fact::with_text(say!(Act::CancelMove, name), say!(Rule::CancelMoveText)));
                };
                let brokers = name::numbers(target);
                let has_moved = (done || moves_directory(situation))
                    && situation.partition(&name).is_some_and(|it| {
                        it.assigned == brokers && it.replicas.iter().all(|it| !it.adding && !it.removing)
                    });
                match has_moved {
                    true => moved(situation, &name, &brokers),
                    false => Fact::with_text(say!(Act::Move, name, brokers), say!(Rule::MoveText)).because(throttle),
                }
            }
            all if all.iter().all(|one| one.replicas.is_none()) => {
                Fact::with_text(say!(Act::CancelSeveral, count = all.len()), say!(Rule::CancelMoveText))
            }
            all => Fact::with_text(say!(Act::MoveSeveral, count = all.len()), say!(Rule::MoveText)).because(throttle),
        },
        _ => return None,
    };
    // The tool remarks on a plan that names directories.
    let mut printed = situation.act.printed.iter().flat_map(|text| text.lines());
    let ignores_directories = printed.any(|line| line.starts_with('#') && line.contains("log_dirs"));
    Some(fact.because(ignores_directories.then(|| say!(Rule::LogDirsIgnored))))
}

/// Whether a broker has accepted the tool's request to move a log between its directories.
fn moves_directory(situation: &Situation<'_>) -> bool {
    situation.act.printed.iter().any(|text| text.contains("Successfully started moving log directory"))
}

/// The fact of a partition that has the replicas that the act asked for.
fn moved(situation: &Situation<'_>, name: &str, brokers: &[i32]) -> Fact {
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
        (say!(Act::SameBrokers, name, brokers), say!(Act::DirectoryCopying))
    } else if has_happened(MomentKind::ReplicasChanged) || has_happened(MomentKind::IsrChanged) {
        (say!(Act::Moved, name, brokers), say!(Rule::MovedText))
    } else if moves_directory(situation) {
        (say!(Act::SameBrokers, name, brokers), say!(Act::DirectoryMoved))
    } else {
        return Fact::outcome(say!(Act::NotMoved, name, brokers)).because([say!(Rule::NothingMoved)]);
    };
    Fact::with_text(headline, text)
}

/// The fact of any act that the other `of_` functions do not cover.
fn of_cluster(situation: &Situation<'_>) -> Fact {
    let starts_sentence = matches!(situation.command(), Command::HoldReplica { .. });
    let node = rack::targets(situation, starts_sentence);
    match situation.command() {
        Command::AddBroker { .. } => Fact::with_text(say!(Act::AddBroker, node), say!(Rule::AddBrokerText)),
        Command::Quorum(QuorumCommand::AddController { .. }) => {
            Fact::with_text(say!(Act::AddBroker, node), say!(Rule::AddControllerText))
        }
        Command::Quorum(QuorumCommand::ChangeVoter { add, .. }) => {
            Fact::with_text(say!(Act::ChangeVoter, node, add), say!(Rule::ChangeVoterText))
        }
        Command::Quorum(QuorumCommand::Alias { name, .. }) => {
            Fact::with_text(say!(Act::Alias, node, name), say!(Rule::AliasText))
        }
        Command::HoldReplica { partition, held, .. } => {
            let name = partition.as_ref().map(ToString::to_string);
            Fact::with_text(say!(Act::HoldReplica, node, name, held), say!(Rule::HoldReplicaText, held))
        }
        Command::Retention { partition, below, .. } => {
            let headline = say!(Act::Retention, node, name = partition.to_string(), below);
            Fact::with_text(headline, say!(Rule::RetentionText))
        }
        Command::Configure { settings, .. } => {
            let settings = configured_settings(settings);
            Fact::with_text(say!(Act::Configure, node, settings), say!(Rule::ConfigureText))
        }
        Command::Rule { rule, on } => {
            Fact::with_text(say!(Act::Rule, rule = rule.name(), on), say!(Rule::RuleText, on))
        }
        Command::Request { .. } => Fact::with_text(say!(Act::Request, node), say!(Rule::RequestText)),
        Command::VerifyReassignment { preserve_throttles, .. } => {
            Fact::with_text(say!(Act::Verify), say!(Rule::VerifyText, preserve_throttles))
        }
        Command::KafkaTool => {
            let program = situation.act.line.tool.as_ref().map(|tool| tool.program());
            Fact::with_text(say!(Act::Tool, program), say!(Rule::ToolText))
        }
        // Lines that only a story has, and those of groups and transactions, which have facts of their own.
        _ => Fact::with_text(say!(Act::Other), say!(Rule::OtherText)),
    }
}
