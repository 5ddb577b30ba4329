//! Generates the page's types, `web/src/engine/explain.ts`, and tests that they are current.

use ts_rs::{Config, TS};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/src/engine/explain.ts");

/// The start of the generated file. `Message` and `Arg` are declared by hand, as they do not derive `TS`.
/// A field of type `Message` is declared as a `Sentence`.
const HEAD: &str =
    "// The types of the engine's explanations. Written by `npm run bless` from crates/explain; do not edit.

export type Message = { id: string, args?: Record<string, Arg>, subjects?: Array<Subject> };

export type Arg = null | boolean | number | string | Message | Array<Arg>;

/** A message, or its text: a reel holds messages already formatted. */
export type Sentence = Message | string;

/** A board with what the stage shows of it. `stage` is absent if the viewport asks for no records. */
export type DescribedBoard = import('./view').Board & { stage?: Stage };
";

/// Makes generated types refer to a Rust type by a name that `HEAD` declares.
macro_rules! declared_in_head {
    ($type:ty, $name:literal) => {
        impl TS for $type {
            type WithoutGenerics = Self;
            type OptionInnerType = Self;

            fn name(_: &Config) -> String {
                $name.to_string()
            }

            fn inline(config: &Config) -> String {
                Self::name(config)
            }
        }
    };
}
declared_in_head!(crate::Message, "Sentence");
declared_in_head!(crate::Arg, "Arg");

fn declarations() -> String {
    let config = Config::new().with_large_int("number");
    let mut text = HEAD.to_string();
    macro_rules! declare {
        ($($type:ty),* $(,)?) => { $(text.push_str(&format!("\nexport {}\n", <$type>::decl(&config)));)* };
    }
    declare!(
        crate::Subject,
        crate::narration::Narration,
        crate::narration::SentId,
        crate::narration::Suggestion,
        crate::narration::Action,
        crate::event::LogLine,
        crate::export::DiagramLine,
        crate::figure::FigureMark,
        crate::figure::FigureStory,
        crate::compare::WhatIf,
        crate::compare::WhatIfSetting,
        crate::compare::WhatIfReport,
        crate::compare::WhatIfSide,
        crate::compare::WhatIfAct,
        crate::sweep::SweepReport,
        crate::sweep::SweepBar,
        crate::sweep::SweepStretch,
        crate::console::Printed,
        crate::console::OutputSpan,
        crate::why::Answer,
        crate::why::Fix,
        crate::why::Step,
        crate::why::SuggestedQuestion,
        crate::inspector::Selection,
        crate::inspector::InspectorContent,
        crate::inspector::Inspection,
        crate::inspector::Section,
        crate::inspector::Field,
        crate::ledger::ExplainedLedger,
        crate::ledger::History,
        crate::ledger::Problem,
        crate::loss::Remedies,
        crate::loss::Remedy,
        crate::metric::ExplainedMetric,
        crate::timer::NextTimer,
        crate::lesson::TryOutlook,
        crate::lesson::TryOutlookKind,
        crate::lesson::GoalQuestion,
        crate::lesson::Phase,
        crate::lesson::Reason,
        crate::lesson::ReasonSentence,
        crate::stage::Stage,
        crate::stage::Note,
        crate::stage::Look,
        crate::stage::Detail,
        crate::stage::Chip,
        crate::stage::BarPart,
        crate::stage::Countdown,
        crate::stage::Stress,
        crate::stage::BrokerNotes,
        crate::stage::DiskNotes,
        crate::stage::PartitionNotes,
        crate::stage::Isr,
        crate::stage::IsrToken,
        crate::stage::Water,
        crate::stage::Lag,
        crate::stage::Mark,
        crate::stage::MarkKind,
        crate::stage::ReplicaNotes,
        crate::stage::RecordRun,
        crate::stage::Truncation,
        crate::stage::ClientCard,
        crate::stage::ClientKind,
        crate::stage::Destination,
        crate::stage::ListedRecord,
        crate::stage::GroupCard,
        crate::stage::MemberNotes,
        crate::stage::VoterNotes,
        crate::stage::Speech,
        crate::stage::Wait,
        crate::stage::Hole,
        crate::stage::Fetch,
        crate::stage::FetchPhase,
    );
    text
}

#[test]
fn the_typescript_types_are_current() {
    let expected = declarations();
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(PATH, &expected).expect("web/src/engine/explain.ts can be written");
    }
    let found = std::fs::read_to_string(PATH).unwrap_or_default();
    assert!(found == expected, "web/src/engine/explain.ts is out of date; `npm run bless` writes it");
}
