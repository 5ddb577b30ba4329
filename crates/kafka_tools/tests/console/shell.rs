//! Pipes, files, story lines at the prompt, and completion.

use kafka_tools::TOOLS;
use kafka_tools::complete::complete;
use kafka_tools::shell::needs_more;
use scenario::session::Session;
use scenario::session::user_actions::OpenOptions;

use crate::terminal::{READ, STORY, Terminal, ok};

#[test]
fn command_lines_print_what_a_shell_would() {
    let start = Terminal::open(STORY);
    for (text, output) in [
        (r#"kafka-topics --describe | grep -c "Leader: 1\|Leader: 3""#, "2\n"),
        ("kafka-topics --list | grep -v ord | wc -l", "1\n"),
        ("seq 8 11 | sort -nr | head -n 3 | tail -2", "10\n9\n"),
        ("seq 4 | tail -n +3", "3\n4\n"),
        ("echo a > f; echo b >> dir/f; cat f; ls", "a\nb\nf\n"),
        ("kafka-topics --create --topic orders &>/dev/null && echo made || echo refused", "refused\n"),
        ("kafka-topics --create --topic orders 2>&1 | grep -c 'already exists'", "1\n"),
        ("kafka-topics --create --topic t && kafka-get-offsets --topic t", "Created topic t.\nt:0:0\n"),
        (
            "kafka-server-stop.sh --node-id=1; kafka-server-start.sh -daemon config/server.properties; sleep 20; \
             kafka-topics --describe | grep -c \"orders.*Leader: 2.*Isr: .,.,.\"",
            "1\n",
        ),
        ("kafka-get-offsets.sh | wc -l", "3\n"),
        ("hold b2>b1:fetch; ls; get-offsets orders", "orders:0:0\n"),
        ("kafka-get-offsets.sh --topic payments | cut -d: -f2-", "0:0\n1:0\n"),
        (r"printf 'a\tb\tc\nplain\n' | cut -f 3,1", "a\tc\nplain\n"),
        (r"printf 'a:b\nplain\n' | cut -s -d : -f2 | cut -c-1", "b\n"),
        (
            "kafka-topics.sh --describe | grep -o 'Leader: [0-9]*' | sort | uniq -c",
            "      1 Leader: 1\n      1 Leader: 2\n      1 Leader: 3\n",
        ),
        (r"printf '%s\n' a a b a > f; uniq f; uniq -d f; uniq -u f", "a\nb\na\na\nb\na\n"),
        (r"kafka-topics --describe | grep -c 'Leader: \([0-9]\).Replicas: \1'", "3\n"),
        (r"kafka-topics --describe --topic orders | grep -oP '(?<=Leader: )\d+'", "1\n"),
        (r"kafka-topics --list --topic '.*(?<!ments)'; kafka-topics --list --topic '.(.)..\1.'", "orders\norders\n"),
        ("echo a1b22 | grep -o '[0-9]*'", "1\n22\n"),
        ("echo ab b | grep -owi B; echo x | grep -q x && echo found", "b\nfound\n"),
    ] {
        assert_eq!(start.clone().enter(text), ok(output), "{text}");
    }
}

#[test]
fn story_lines_mean_at_the_prompt_what_they_mean_in_a_file() {
    for (typed, kept) in [
        ("produce orders k acks = 1", "produce orders k acks=1"),
        ("produce orders value='a b' key=\"\"", "produce orders value=\"a b\" key=\"\""),
        ("cut b3-b1", "cut b3-b1"),
        ("cut b2>b1:fetch; ls", "cut b2>b1:fetch"),
    ] {
        let mut terminal = Terminal::open(STORY);
        assert_eq!(terminal.enter(typed), ok(""), "{typed}");
        assert_eq!(terminal.session.user_actions().lines().last(), Some(kept));
    }
}

#[test]
fn the_run_is_the_same_when_its_story_is_opened_again() {
    let mut terminal = Terminal::open(STORY);
    terminal.enter(&format!(
        "kafka-topics --create --topic orders\nkafka-topics --delete --topic payments\nseq 3 | kafka-console-producer --topic orders\n{READ}"
    ));
    let user_actions = terminal.session.user_actions();
    let mut again =
        Session::open_with(STORY, OpenOptions { user_actions: &user_actions, ..OpenOptions::default() }, TOOLS)
            .unwrap();
    // The consumer has taken a moment to leave its group since the last action.
    again.extend_by(scenario::tools::SECOND);
    again.history_mut().seek(terminal.position());
    assert_eq!(again.print(&again.printing("get-offsets orders").unwrap()).output, "orders:0:3\n");
    assert_eq!(again.history().world().state_digest(), terminal.session.history().world().state_digest());
}

#[test]
fn enter_continues_an_incomplete_line() {
    let texts = ["ls \\", "ls |", "echo 'a", "$ cat <<EOF\na", "ls", "ls |\n", "echo $(", "cat <<EOF\na\nEOF"];
    assert_eq!(texts.map(needs_more), [true, true, true, true, false, false, false, false]);
}

#[test]
fn the_word_before_the_cursor_is_completed() {
    let mut terminal = Terminal::open(STORY);
    // The text before the cursor, the part of it that a candidate replaces, and the candidates.
    for (before, typed, candidates) in [
        ("kafka-to", "kafka-to", "kafka-topics"),
        ("docker exec k bin/kafka-conso", "kafka-conso", "kafka-console-producer kafka-console-consumer"),
        ("leader", "leader", "kafka-leader-election"),
        ("kafka-topics.sh --under-r", "--under-r", "--under-replicated-partitions"),
        ("kafka-topics --describe --topic=p", "p", "payments"),
        ("kafka-configs --entity-type topics --entity-name o", "o", "orders"),
        ("kafka-configs --add-config flush.messages=1,min.i", "min.i", "min.insync.replicas="),
        ("kafka-configs --broker-defaults --delete-config mess", "mess", "message.max.bytes"),
        ("seq 3 | kafka-console-producer --producer-property acks=a", "acks=a", "acks=all"),
        ("kafka-cluster ", "", "cluster-id unregister list-endpoints"),
        ("kcat -L -t ", "", "orders payments"),
        ("crash ", "", "b1 b2 b3 b4"),
    ] {
        let found = terminal.with_host(|shell, host| complete(before, shell, host));
        let texts = Vec::from_iter(found.candidates.into_iter().map(|candidate| candidate.text));
        assert_eq!((&*found.typed, &*texts.join(" ")), (typed, candidates));
    }
}
