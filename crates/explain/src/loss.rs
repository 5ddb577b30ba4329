//! Why a record is lost, and which settings would have kept it. Shared by the ledger and the answers to "Why?".

use serde::Serialize;
use view::ledger::{LossCause, ProcessEnd, SettingValue};

use crate::Message;

pub fn cause(cause: &LossCause) -> Message {
    let then_elected = |cause: Message, leader: &Option<i32>, epoch: &Option<i32>| match leader {
        Some(_) => message!("loss-then-elected", cause, leader, epoch),
        None => cause,
    };
    match cause {
        // `read_by` is the broker that read the Produce request, not a consumer.
        LossCause::NeverAppended { sent_to, read_by: None, .. } => message!("loss-request-reached-nobody", sent_to),
        LossCause::NeverAppended { read_by, led, .. } => message!("loss-not-appended", broker = read_by, led),
        LossCause::NotCopied { appended_by: broker, ended, leader, epoch } => {
            let ending = match ended {
                None => message!("loss-leader-replaced", broker),
                Some(ProcessEnd::Stopped) => message!("loss-leader-stopped", broker),
                Some(ProcessEnd::Crashed) => message!("loss-leader-crashed", broker),
                Some(ProcessEnd::PowerLost) => message!("loss-leader-lost-power", broker),
                Some(ProcessEnd::DiskLost) => message!("loss-leader-lost-disk", broker),
                Some(ProcessEnd::Halted) => message!("loss-leader-halted", broker),
            };
            message!("loss-not-copied", ending, leader, epoch)
        }
        LossCause::HandedOver { appended_by, leader, epoch } => {
            message!("loss-handed-over", broker = appended_by, leader, epoch)
        }
        LossCause::DeposedLeader { appended_by, leader, epoch } => {
            message!("loss-deposed-leader", broker = appended_by, leader, epoch)
        }
        LossCause::UncleanElection { leader, epoch, asked } => message!("loss-unclean-election", leader, epoch, asked),
        LossCause::LastKnownLeader { leader, epoch } => message!("loss-last-known-leader", leader, epoch),
        LossCause::Unflushed { brokers, leader, epoch } => {
            then_elected(message!("loss-unflushed", brokers), leader, epoch)
        }
        LossCause::DiskLost { brokers, leader, epoch } => {
            then_elected(message!("loss-disk-lost", brokers), leader, epoch)
        }
        LossCause::RuleOff { leader, epoch } => message!("loss-rule-off", leader, epoch),
        LossCause::MetadataLost => message!("loss-metadata-lost"),
        LossCause::TopicDeleted => message!("loss-topic-deleted"),
        LossCause::CancelledReassignment => message!("loss-cancelled-reassignment"),
        LossCause::FormerReplica { leader, epoch } => message!("loss-former-replica", leader, epoch),
        LossCause::LeaderWithout { leader, epoch } => message!("loss-leader-without", leader, epoch),
    }
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Remedies {
    /// Introduces them, or says that there is none.
    pub title: Message,
    /// Alternatives: any one is enough.
    pub remedies: Vec<Remedy>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Remedy {
    /// These are needed together.
    pub settings: Vec<Message>,
    pub reason: Message,
}

/// Each of `ways` is a combination of settings that would have prevented the harm; a setting without a value is a
/// safety rule of Kafka that the run has switched off. `promised` says that the producer reported success.
pub fn remedies(ways: &[Vec<SettingValue>], promised: bool) -> Remedies {
    let title = match ways.len() {
        0 if !promised => message!("remedies-not-needed"),
        count => message!("remedies-title", count),
    };
    let mut remedies = Vec::new();
    for way in ways {
        if let Some(reason) = way.last().and_then(reason) {
            remedies.push(Remedy { reason, settings: way.iter().map(setting).collect() });
        }
    }
    Remedies { title, remedies }
}

pub fn setting(SettingValue { name, value }: &SettingValue) -> Message {
    match value {
        Some(value) => message!("remedy-setting", name, value),
        None => message!("remedy-rule", name),
    }
}

/// Why a setting would have helped. `None` for a setting without such a sentence, whose remedy is then left out.
fn reason(SettingValue { name, value }: &SettingValue) -> Option<Message> {
    let Some(value) = value else { return Some(message!("remedy-rule-reason")) };
    Some(match name.as_str() {
        "acks" => message!("remedy-acks-all"),
        "min.insync.replicas" => message!("remedy-min-insync-replicas", value),
        "unclean.leader.election.enable" => message!("remedy-clean-election"),
        "replication.factor" => message!("remedy-replication-factor"),
        "flush.messages" => message!("remedy-flush"),
        "eligible.leader.replicas.version" => message!("remedy-elr"),
        "kafka" => message!("remedy-newest-version"),
        "enable.idempotence" => message!("remedy-idempotence"),
        _ => return None,
    })
}
