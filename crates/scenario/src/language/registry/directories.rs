//! The story commands about the single log directories of a broker.

use replication::base::config::normal_path;
use simulation::act::DirectoryAct;

use super::arguments::PARTITION_ARG;
use super::capacity::{BROKERS, brokers};
use super::requests::{REQUEST_NAME, request_command};
use crate::language::command::{Command, Group, Lab, RawRequest};
use crate::language::menu::{Menu, MenuTarget, Prefill, When, prefilled};
use crate::language::spec::{Arg, Args, BuildResult, Extra, Spec, required};
use crate::language::value::Kind;
use crate::language::version;

pub static COMMANDS: &[Spec] = &[FAIL_DISK, REPAIR_DISK, REPLACE_DISK, MOVE_REPLICA];

const DIRECTORY: Arg = required("dir", Kind::Text, "argument-dir");
const MENU: Menu = Menu::of(&[MenuTarget::Broker]).form(&[prefilled("dir", Prefill::LogDirectory)]);

const FAIL_DISK: Spec = Spec {
    name: "fail-disk",
    group: Group::Processes,
    positional: &[BROKERS, DIRECTORY],
    named: &[],
    extra: Extra::Nothing,
    example: "fail-disk b1 /tmp/kafka-logs",
    menu: MENU.when(&[When::SeveralDisks]),
    lab: Lab::Runs,
    build: |args| on_directory(args, DirectoryAct::Fail),
};

const REPAIR_DISK: Spec = Spec {
    name: "repair-disk",
    example: "repair-disk b1 /tmp/kafka-logs",
    menu: MENU.when(&[When::BrokenDisk]),
    build: |args| on_directory(args, DirectoryAct::Repair),
    ..FAIL_DISK
};

const REPLACE_DISK: Spec = Spec {
    name: "replace-disk",
    example: "replace-disk b1 /tmp/kafka-logs",
    build: |args| on_directory(args, DirectoryAct::Replace),
    ..FAIL_DISK
};

pub(super) fn on_directory(args: &mut Args<'_>, act: DirectoryAct) -> BuildResult {
    version::require_directories(args)?;
    Ok(Command::Directory { brokers: brokers(args), path: normal_path(&args.required_text("dir")).into(), act })
}

const MOVE_REPLICA: Spec = Spec {
    name: "move-replica",
    group: Group::Administration,
    positional: &[required("node", Kind::Broker, "argument-move-replica-node"), PARTITION_ARG, DIRECTORY],
    named: &[REQUEST_NAME],
    extra: Extra::Nothing,
    example: "move-replica b1 orders-0 /tmp/kafka-logs",
    menu: Menu::NONE,
    lab: Lab::Rejects("use kafka-reassign-partitions with a plan that has log_dirs instead"),
    build: |args| {
        version::require_directories(args)?;
        let path = args.required_text("dir");
        request_command(args, RawRequest::AlterReplicaLogDirs { path })
    },
};
