//! The TypeScript declarations of what the planner takes and gives, kept in `web/src/engine/plan.ts`.

use paste::basis::{Basis, Fact, Origin};
use paste::choices::{CaughtUp, Choices, Controllers, NewTopic};
use paste::layout::{Broker, Note, NoteKind};
use ts_rs::{Config, TS};

use crate::answer::{Answer, Fault, Finding, Hint, Outcome, Question, Step, StepKind, Target, Tone};
use crate::loss::check::{AttackAct, AttackRun, AttackStep, CheckReport, Fix, LossCause, RecordState, SettingChange};
use crate::loss::{FaultKind, InjectedFault, LossCase, LossOutcome, LossReport, LossRequest, LossSource};
use crate::overview::{BrokerRow, ControllerRow, GroupTable, LagRow, Overview, TopicRow};
use crate::report::{Report, Request};
use crate::view::{AnswerView, Column, Columns, Role};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../web/src/engine/plan.ts");

#[test]
fn the_typescript_types_are_those_of_the_planner() {
    let declarations = [
        Choices::decl,
        CaughtUp::decl,
        NewTopic::decl,
        Controllers::decl,
        Overview::decl,
        ControllerRow::decl,
        GroupTable::decl,
        LagRow::decl,
        Note::decl,
        NoteKind::decl,
        BrokerRow::decl,
        Broker::decl,
        TopicRow::decl,
        AnswerView::decl,
        Columns::decl,
        Column::decl,
        Role::decl,
        Question::decl,
        Target::decl,
        Fault::decl,
        Answer::decl,
        Basis::decl,
        Fact::decl,
        Origin::decl,
        Outcome::decl,
        Tone::decl,
        Finding::decl,
        Step::decl,
        StepKind::decl,
        Hint::decl,
        Request::decl,
        Report::decl,
        LossRequest::decl,
        LossSource::decl,
        FaultKind::decl,
        LossReport::decl,
        LossCase::decl,
        LossOutcome::decl,
        InjectedFault::decl,
        CheckReport::decl,
        AttackRun::decl,
        AttackStep::decl,
        AttackAct::decl,
        RecordState::decl,
        LossCause::decl,
        Fix::decl,
        SettingChange::decl,
    ];
    let types = declarations.map(|declare| format!("\nexport {}\n", declare(&Config::new()))).concat();
    let expected = format!(
        "// The planner's types. Written by `npm run bless` from crates/operator/planner; do not edit.\n{types}"
    );
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(PATH, &expected).unwrap();
    }
    assert!(std::fs::read_to_string(PATH).is_ok_and(|found| found == expected), "`npm run bless` updates {PATH}");
}
