//! Completion, renaming and the other edits of a story. Renaming replaces the names that were pasted from a real
//! cluster with neutral ones.

use view::story::editing::{complete, has_pasted_names, summary, with_controllers, with_replaced_names};

#[test]
fn completion_proposes_commands_keys_values_and_the_names_declared_above() {
    let above = "cluster brokers=3\r\ntopic orders partitions=2\r\nproducer shop\r\ntopic broken nonsense\r\n";
    let proposed = |line: &str| complete(&format!("{above}{line}")).proposals.join(" ");
    for (line, expected) in [
        ("config c", "config cluster config consumer"),
        ("CRAS", "crash"),
        ("crash ", "b1 b2 b3 c1 shop"),
        ("Crash b1 b", "b1 b2 b3"),
        ("cut ", "b1-b2 b1-b3 b2-b3"),
        ("elect ", "preferred unclean as="),
        ("elect unclean o", "orders-0 orders-1"),
        ("describe b", "broken"),
        ("config topic orders unclean.leader.election.enable=t", "true"),
        ("produce orders acks=", "0 1 all"),
        ("produce orders value=\"a b\" ac", "acks="),
        ("produce orders acks=1 ac", ""),
        ("produce orders value=\"a ac", ""),
        ("focus b1 ep", "epochs"),
        ("# cra", ""),
        ("crash b1 # b", ""),
    ] {
        assert_eq!(proposed(line), expected, "{line}");
    }
    assert_eq!(complete("run until x").command, Some("run until"));
    assert_eq!(complete("  crash b").typed, "b");
    assert_eq!(complete("produce orders acks=a").typed, "a");
}

/// Checks that `names` are replaced with neutral ones. `texts` makes a story, and the commands that a user adds to it,
/// from the names of two topics, a rack and a group.
fn assert_renamed(texts: impl Fn([&str; 4]) -> (String, String), names: [&str; 4]) {
    let (story, user_acts) = texts(names);
    let (renamed, renamed_acts) = with_replaced_names(&format!("# Missing: {}\n{story}", names[0]), &user_acts);
    let (_, without_first_line) = renamed.split_once('\n').unwrap();
    assert_eq!((without_first_line.to_string(), renamed_acts), texts(["topic1", "topic2", "r1", "group1"]));
    assert_eq!([&story, &renamed].map(|text| has_pasted_names(text)), [true, false]);
}

#[test]
fn names_are_replaced_even_where_they_are_words_of_the_language() {
    let texts = |[one, other, rack, group]: [&str; 4]| {
        let story = format!(
            "cluster ids=1,2 racks={rack},\ngiven topic {one}\ngiven partition {one}-1 replicas=1,2\n\
             given partition {other}-0 replicas=1\nrestore\ngiven offsets {group} {one}-1@0\n\
             say answer \"What if rack {rack} crashes?\" \"1 partition: {other}-0.\"\nreassign plan {one}-1=2,1\n"
        );
        let user_acts = format!(
            "produce {one} partition=1\nexpect b1.{other}-0 leo=3\nconsumer m group.id={group} client.rack={rack}\n\
             subscribe {one} {other} by=m\ngroups reset-offsets {group} {one},{other}-0 to=0\nget-offsets {other}\n\
             describe-configs topics {one}\nkafka-topics.sh --bootstrap-server b:9092 --describe --topic='{other}'\n\
             kafka-consumer-groups.sh --bootstrap-server b:9092 --describe --group {group}"
        );
        (story, user_acts)
    };
    assert_renamed(texts, ["partition", "a.b-2", "1", "to"]);
    assert_renamed(texts, ["Payments", "ship_ments", "eu-west-1a", "billing.v2"]);
}

#[test]
fn names_are_replaced_in_a_story_as_people_type_it() {
    let typed = "cluster brokers=2 RACKS = east, west\r\nGiven Topic “secret” # secret\r\ngiven partition secret-0 replicas=1\r\nrestore";
    let (story, _) = with_replaced_names(typed, "");
    assert!(has_pasted_names(typed) && !["secret", "east", "west"].iter().any(|name| story.contains(name)), "{story}");
    assert_eq!(view::session::find_errors(&story), []);
}

#[test]
fn the_number_of_controllers_is_changed_on_the_cluster_line() {
    let combined = with_controllers("# A cluster.\nCluster brokers=3 # three\ntopic t", 3, true).unwrap();
    let keys = "controllers=3 kraft.version=1 process.roles=broker,controller";
    assert_eq!(combined, format!("# A cluster.\nCluster brokers=3 {keys} # three\ntopic t\n"));
    assert_eq!(with_controllers(&combined, 1, false).unwrap(), "# A cluster.\nCluster brokers=3 # three\ntopic t\n");
    assert_eq!([summary(&combined), summary("cluster brokers=3\n# Later.")], ["A cluster.", ""]);
}
