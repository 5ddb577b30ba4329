//! How the page offers a command: in which menus, in which states, with which defaults, and whether it has a button.
//!
//! This is part of a command's `Spec`, and only data. `view::action` evaluates it against the cluster. The *subject* of
//! an entry is the process, partition or group that its command acts on.

/// The kind of subject whose menu offers a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MenuTarget {
    /// A controller's menu also has the commands of `Broker` that accept a controller.
    Controller,
    Broker,
    Rack,
    Connection,
    Partition,
    Topic,
    Producer,
    Consumer,
    Group,
    Cluster,
}

impl MenuTarget {
    pub fn name(self) -> &'static str {
        match self {
            MenuTarget::Controller => "controller",
            MenuTarget::Broker => "broker",
            MenuTarget::Rack => "rack",
            MenuTarget::Connection => "connection",
            MenuTarget::Partition => "partition",
            MenuTarget::Topic => "topic",
            MenuTarget::Producer => "producer",
            MenuTarget::Consumer => "consumer",
            MenuTarget::Group => "group",
            MenuTarget::Cluster => "cluster",
        }
    }
}

/// A state of the subject that a command needs. A rack meets it if one of its brokers does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum When {
    /// The process is not down. It may be paused.
    Up,
    Down,
    Paused,
    NotPaused,
    /// A single controller, without a quorum, has no disk in the model.
    HasDisk,
    /// The broker has several log directories.
    SeveralDisks,
    /// One of the broker's disks is broken.
    BrokenDisk,
    /// The producer is transactional, and has no open transaction.
    ReadyForTransaction,
    InTransaction,
    /// The producer has an open transaction, which may have failed.
    CanAbort,
    ClusterHasGroups,
    /// The consumer has a `group.id`.
    HasGroup,
    /// The group's coordinator counts the consumer as a member.
    ListedInGroup,
    Polling,
    NotPolling,
    /// The group has no members. Only then does Kafka let a tool change its offsets or delete it.
    GroupIsEmpty,
    /// The controller belongs to a quorum that can change its voters (KIP-853).
    InDynamicQuorum,
    Voter,
    NotVoter,
}

/// A field that a form shows at once, with its default.
#[derive(Clone, Copy, Debug)]
pub struct FormField {
    /// The name of an argument or a setting.
    pub name: &'static str,
    pub prefill: Prefill,
    /// The field is left out of the line once one of these is filled in.
    pub replaced_by: &'static [&'static str],
}

/// What a field holds at first, and the values that it offers as buttons (its presets).
#[derive(Clone, Copy, Debug)]
pub enum Prefill {
    /// The path of a broken disk of the broker, or else of its last one.
    LogDirectory,
    /// An empty `initial` leaves the argument out.
    Fixed {
        initial: &'static str,
        presets: &'static [&'static str],
    },
    UnusedTopicName,
    /// The command's name with a number, such as `producer-1`.
    UnusedClientName,
    FirstBroker,
    AllButFirstBroker,
    /// Three, or fewer in a smaller cluster.
    ReplicationFactor,
    /// Empty, with presets up to the default replication factor.
    MinInsyncReplicas,
    /// One more than the topic has.
    MorePartitions,
    AssignedReplicas,
    /// The highest that one of the partition's replicas knows.
    HighWatermark,
    /// The leader, if the partition has no other replica.
    FirstFollower,
    /// A member of a group commits all its partitions, so for it the field is collapsed.
    ConsumedPartition,
}

/// A field whose default depends on the cluster.
pub const fn prefilled(name: &'static str, prefill: Prefill) -> FormField {
    FormField { name, prefill, replaced_by: &[] }
}

/// A field with a constant default and presets.
pub const fn field(name: &'static str, initial: &'static str, presets: &'static [&'static str]) -> FormField {
    prefilled(name, Prefill::Fixed { initial, presets })
}

impl FormField {
    pub const fn replaced_by(self, replaced_by: &'static [&'static str]) -> FormField {
        FormField { replaced_by, ..self }
    }
}

/// How the page offers one command.
#[derive(Clone, Copy, Debug)]
pub struct Menu {
    /// The menus that have it.
    pub targets: &'static [MenuTarget],
    /// It is offered only while all of these hold. The runner still checks the line.
    pub conditions: &'static [When],
    /// The form collapses the optional arguments that are not listed here. Without any field to show, the entry runs at
    /// once.
    pub form: &'static [FormField],
    /// It is kept under *More actions*.
    pub is_rare: bool,
    /// For a command with one entry for each value of an argument: the values whose entries are rare.
    pub rare_choices: &'static [&'static str],
    /// The subjects that have a button for it on the stage, and what the button needs besides `conditions`.
    pub button: Option<(MenuTarget, &'static [When])>,
}

impl Menu {
    /// For a command that only stories and the console use.
    pub const NONE: Menu = Menu::of(&[]);

    pub const fn of(targets: &'static [MenuTarget]) -> Menu {
        Menu { targets, conditions: &[], form: &[], is_rare: false, rare_choices: &[], button: None }
    }

    pub const fn when(self, conditions: &'static [When]) -> Menu {
        Menu { conditions, ..self }
    }

    pub const fn form(self, form: &'static [FormField]) -> Menu {
        Menu { form, ..self }
    }

    pub const fn rare(self) -> Menu {
        Menu { is_rare: true, ..self }
    }

    pub const fn rare_choices(self, rare_choices: &'static [&'static str]) -> Menu {
        Menu { rare_choices, ..self }
    }

    /// The stage has buttons for brokers, which controllers share, and for transactional producers. A button runs the
    /// command with the defaults of its form.
    pub const fn button(self, target: MenuTarget, conditions: &'static [When]) -> Menu {
        Menu { button: Some((target, conditions)), ..self }
    }
}
