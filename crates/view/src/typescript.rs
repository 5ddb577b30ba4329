//! Generates the page's types, `web/types/view.ts`, and tests that they are current.
//! With `BLESS` set in the environment, the test first rewrites that file.

use simulation::observe::Change;
use ts_rs::{Config, TS};

use crate::event::rule::*;
use crate::session::console::*;
use crate::story::{command::*, config::*, outline::*, rule::*};
use crate::timeline::lane::*;
use crate::{board::*, event::*, ledger::*, story::*, timeline::*};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/types/view.ts");

fn declarations() -> String {
    let config = Config::new().with_large_int("number");
    let mut text =
        String::from("// The engine's view types. Written by `npm run bless` from crates/view; do not edit.\n");
    macro_rules! declare {
        ($($type:ty),* $(,)?) => { $(text.push_str(&format!("\nexport {}\n", <$type>::decl(&config)));)* };
    }
    declare!(
        Board,
        ProblemView,
        ProblemKind,
        crate::remedy::verdict::RemedyVerdict,
        crate::remedy::verdict::JudgedRecord,
        ControllerView,
        QuorumView,
        BandwidthView,
        ResourceView,
        DiskView,
        crate::board::storage::LogDirView,
        crate::board::storage::ReplicaStorage,
        crate::board::storage::CompactionView,
        RecoveryView,
        ThrottleView,
        BacklogView,
        Outlook,
        Bottleneck,
        BottleneckKind,
        TransferView,
        RackView,
        RackState,
        Control,
        FreePlayView,
        SendingView,
        LeadersKnowledge,
        TopicControls,
        Stepper,
        StepperKind,
        StepperAction,
        SettingSwitch,
        LinkControls,
        SplitView,
        QuorumMemberView,
        MetadataBatchView,
        MetadataChange,
        GroupView,
        MemberView,
        GroupOffsetView,
        TransactionView,
        CoordinatorTxnView,
        HolderView,
        RecordNature,
        ProcessState,
        BrokerView,
        TopicView,
        PartitionView,
        ReplicaRole,
        RoleStatus,
        IsrMembership,
        ReplicaView,
        EpochView,
        RecordView,
        RecordMark,
        SendResult,
        SentRecordView,
        RawClientView,
        ReadView,
        LostRecordView,
        Safety,
        Tally,
        RecordStates,
        extent::LogExtent,
        tape::Tapes,
        tape::Tape,
        tape::Rise,
        tape::TapeRun,
        tape::RecordState,
        tape::TapeReplica,
        tape::LogEnd,
        tape::TapeTruncation,
        isr_exit::IsrExit,
        ack_time::AckTime,
        ProducerTally,
        RefusalView,
        HeaderView,
        ProducerView,
        ConsumerView,
        ConsumerPositionView,
        MessageKind,
        MessageView,
        MessagePartView,
        FieldView,
        ParkedKind,
        ParkedView,
        ParkedPartView,
        LinkView,
        LinkState,
        TimedEvent,
        FetchProgress,
        OutOfSyncView,
        Ledger,
        LedgerCounts,
        LedgerRow,
        LedgerFailure,
        Fate,
        ProducerResult,
        LedgerPlace,
        LedgerCopy,
        RemovalCause,
        LedgerRemoval,
        LedgerLoss,
        LossCause,
        ProcessEnd,
        SettingValue,
        Costs,
        LatencyView,
        BrokerCost,
        ReplicaCost,
        ConsoleReply,
        ConsoleMove,
        ConsoleDeferred,
        ConsoleEntry,
        ConsoleText,
        ConsoleEditor,
        ConsoleJob,
        Completion,
        Candidate,
        EventRule,
        RuleListing,
        TimelinePart,
        LessonKind,
        PartitionId,
        crate::timeline::client::ClientName,
        crate::timeline::client::ClientRole,
        crate::timeline::named::ActMoment,
        NamedSend,
        PartitionMoment,
        PartitionChange,
        crate::timeline::steady::SteadySending,
        crate::timeline::steady::WaitingPeriod,
        crate::timeline::steady::Period,
        crate::timeline::steady::SteadyStart,
        Place,
        MomentKindView,
        FindingMark,
        RunExtension,
        ScheduledEvent,
        Lanes,
        Lane,
        Band,
        LaneOffsets,
        ClientMark,
        Caption,
        crate::timeline::subjects::Subjects,
        crate::timeline::subjects::Term,
        crate::story::editing::StoryCompletion,
        ActView,
        crate::action::Target,
        crate::action::Connection,
        crate::action::Direction,
        crate::action::MenuView,
        crate::action::MenuSection,
        crate::action::MenuEntry,
        crate::action::FormFieldView,
        crate::action::LineTemplate,
        crate::action::Action,
        crate::action::RecordsToSend,
        CommandListing,
        ArgKind,
        ConfigScope,
        ConfigKind,
        ConfigListing,
        OtherConfig,
        ConfigView,
        ConfigValueView,
        StoryListing,
        StoryOutline,
        FigureKind,
        StoryText,
        StoryTextKind,
        StoryError,
        crate::board::viewport::Viewport,
        crate::why::Question,
        crate::why::Concern,
        crate::event::message_trace::MessageTrace,
        crate::board::metric::MetricView,
        crate::story::playable::PlayablePart,
        crate::story::playable::FailedLine,
        crate::session::lesson::Ask,
        crate::session::lesson::AskAnswer,
        crate::session::lesson::Challenge,
        crate::session::lesson::SolutionStep,
        crate::session::lesson::ChallengeMove,
        crate::session::lesson::Mistake,
        crate::session::lesson::Verdict,
        crate::session::lesson::GoalState,
        crate::verbs::VerbOutline,
        crate::verbs::VerbText,
        crate::verbs::ChoiceView,
        crate::verbs::OptionView,
        crate::verbs::DesignView,
        crate::verbs::VerbRun,
    );
    let signs = scenario::language::sign::Sign::ALL.map(|(_, name)| format!("{name:?}"));
    text.push_str(&format!("\nexport type SignName = {};\n", signs.join(" | ")));
    let layers = Vec::from_iter(scenario::language::layer::LAYERS.iter().map(|name| format!("{name:?}")));
    text.push_str(&format!("\nexport type LayerName = {};\n", layers.join(" | ")));
    text + &events(&config)
}

/// The TypeScript union of all events: the variants of `Event`, and the simulation's changes that are passed on as is.
fn events(config: &Config) -> String {
    let plain = Change::field_types().map(|event| {
        let fields = event.fields.iter().map(|(name, typescript)| format!(" {name}: {typescript},"));
        format!("\n| {{ \"kind\": {:?},{} }}", event.kind, fields.collect::<String>())
    });
    format!("\nexport {}{};\n", Event::decl(config).trim_end_matches(';'), plain.collect::<String>())
}

#[test]
fn the_typescript_types_are_those_of_the_view() {
    let expected = declarations();
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(PATH, &expected).expect("web/types/view.ts can be written");
    }
    let found = std::fs::read_to_string(PATH).unwrap_or_default();
    assert!(found == expected, "web/types/view.ts is not what crates/view says; `npm run bless` writes it anew");
}
