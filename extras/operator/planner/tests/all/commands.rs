//! Tests the shell commands that the planner advises, and the script with which a user collects a paste (the output of
//! Kafka's tools on a cluster).

use std::collections::BTreeMap;

use kafka_tools::TOOLS;
use paste::layout::NoteKind;
use planner::answer::{Fault, Outcome, Question};
use scenario::story::Story;

use crate::{planner, setup, what_if};

const SCRIPT: &str = include_str!("../../../../../web/features/your_cluster/collect.sh");

fn texts_in(folder: &str) -> Vec<String> {
    let entries = std::fs::read_dir(format!("{}/tests/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let paths = entries
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "txt"));
    paths.map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

/// `sound.rs` runs the commands that change a cluster. This test only parses commands, so it can also cover those that
/// ask for output or are about a group.
#[test]
fn the_tools_accept_the_arguments_of_every_command() {
    // Rows of kafka-consumer-groups. The numbers are committed offset, log end offset and lag.
    let lags = ["8 9 1", "8 - -", "144 200 56"].map(|numbers| format!("g t 0 {numbers} m /10.0.0.1 c\n"));
    let hanging_transaction = format!("{}Topic Partition ProducerId StartOffset\nt 0 7 144", lags[2]);
    // Each command line, with the story that builds a cluster for which it was advised.
    let mut lines = BTreeMap::new();
    for text in [texts_in("advice"), lags.into(), vec![hanging_transaction, "g t 0 5 9 4 - - -".into()]].concat() {
        let pasted = planner(&text);
        let story = setup(&pasted);
        let answers = Vec::from_iter(pasted.questions().iter().map(|question| pasted.answer(question).unwrap()));
        let of_notes = answers.iter().flat_map(|answer| &answer.notes).map(|note| &note.command);
        for command in answers.iter().flat_map(|answer| &answer.steps).flat_map(|step| &step.command).chain(of_notes) {
            lines.extend(command.lines().map(|line| (line.split(" | ").next().unwrap().to_string(), story.clone())));
        }
    }
    // These act on a machine, or are tools that the model lacks. extras/conformance/kafka/real_plans runs them on a real Kafka.
    // Commands with a JSON file are left out too, because `sound.rs` runs them.
    let skipped = ["echo ", "kubectl ", "kafka-server-", "kafka-storage.sh", "kafka-features.sh"];
    lines.retain(|line, _| !skipped.iter().any(|start| line.starts_with(start)) && !line.contains("json-file"));
    assert!(lines.len() > 20, "{:?}", lines.keys());
    for (line, story) in lines {
        assert_eq!(Story::parse(&format!("{story}{line}"), TOOLS).err(), None, "{line}");
    }
    assert!(Story::parse("cluster brokers=1\nkafka-topics.sh --describe --at-min-partitions", TOOLS).is_err());
}

/// `tests/collected` has what the script wrote on Kafka 4.3.1, recorded by extras/conformance/kafka/real_plans.
#[test]
fn the_script_collects_all_that_an_answer_needs() {
    let collected = texts_in("collected");
    assert!(!collected.is_empty());
    for text in collected {
        let pasted = planner(&text);
        assert!(
            pasted.layout().notes.iter().all(|note| matches!(note.kind, NoteKind::Read | NoteKind::Assumed)),
            "{text}"
        );
        assert_eq!(pasted.overview().unwrap().suggested == Question::Health, !text.contains("Adding Replicas"));
        let answer = what_if(&pasted, 1, Fault::Stop);
        assert_ne!(answer.outcome, Outcome::Unknown, "{answer}");
        assert!(!(answer.setup + &answer.play).contains("127.0.0.1"));
    }
}

/// Runs the script with stand-ins for the tools, which print their arguments one to a line.
#[cfg(unix)]
#[test]
fn the_script_finds_the_tools_with_or_without_their_suffix_or_says_that_there_are_none() {
    use std::os::unix::fs::PermissionsExt;

    for (case, tool) in [Some("kafka-topics.sh"), Some("kafka-topics"), None].into_iter().enumerate() {
        let folder = format!("{}/collect-{case}", env!("CARGO_TARGET_TMPDIR"));
        std::fs::create_dir_all(&folder).unwrap();
        if let Some(path) = tool.map(|tool| format!("{folder}/{tool}")) {
            std::fs::write(&path, "#!/bin/sh\nprintf '%s\\n' \"$@\"").unwrap();
            std::fs::set_permissions(path, PermissionsExt::from_mode(0o755)).unwrap();
        }
        let script = SCRIPT.replace("config=\n", "config='my client.properties'\n");
        let mut shell = std::process::Command::new("sh");
        shell
            .args(["-c", &script])
            .current_dir(&folder)
            .env("PATH", format!("{folder}:/usr/bin:/bin"))
            .output()
            .unwrap();
        let collected = std::fs::read_to_string(format!("{folder}/cluster.txt")).unwrap();
        let facts = paste::read(&collected).unwrap();
        assert_eq!(facts.tool_failures.is_empty(), tool.is_some(), "{collected}");
        if let Some(tool) = tool {
            assert!(collected.contains("\n--command-config\nmy client.properties\n--describe\n"), "{collected}");
            assert_eq!(facts.tools.lack_suffix, !tool.ends_with(".sh"));
            assert_eq!(facts.tools.command_config.as_deref(), Some("'my client.properties'"));
        }
    }
}

#[test]
fn the_manual_has_the_script_of_the_page() {
    assert!(include_str!("../../../../../docs/your-cluster.md").contains(SCRIPT));
}
