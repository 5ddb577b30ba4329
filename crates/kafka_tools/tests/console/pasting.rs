//! Commands as people paste them, and commands that are rejected.

use kafka_tools::complete::complete;

use crate::terminal::{PLAN, READ, STORY, Terminal, assert_contains, ok};

const FLAGS: &str = "--bootstrap-server localhost:9092 --list --topic orders";

fn assert_lists_orders(pastes: impl IntoIterator<Item = String>) {
    let mut terminal = Terminal::open(STORY);
    for paste in pastes {
        assert_eq!(terminal.enter(&paste), ok("orders\n"), "{paste:?}");
    }
}

#[test]
fn a_tool_may_have_a_path_and_an_extension() {
    let programs = [
        "bin/kafka-topics.sh",
        "./kafka-topics",
        "$KAFKA_HOME/bin/kafka-topics.sh",
        r".\bin\windows\kafka-topics.bat",
        r#""C:\Program Files\kafka\kafka-topics.bat""#,
        "Kafka-topics",
    ];
    assert_lists_orders(programs.map(|program| format!("{program} {FLAGS}")));
}

#[test]
fn prompts_and_wrappers_are_skipped() {
    let prefixes = [
        "$ ",
        "> ",
        "# ",
        "% ",
        "me@host:~/kafka$ ",
        "[appuser@broker ~]$ ",
        "[root@k1 bin]# ",
        "bash-5.1$ ",
        "me@mac kafka % ",
        r"C:\kafka>",
        r"PS C:\kafka> ",
        "3f2a:/opt/kafka$ ",
        "\u{feff}",
        "docker exec -it kafka-1 ",
        "docker compose exec kafka-cluster /opt/kafka/bin/",
        "kubectl -n kafka-cluster exec kafka-0 -c kafka -- bin/",
        "sudo -u kafka ",
        "KAFKA_OPTS=\"-Da=b -Dc\" ",
        "cd /opt/kafka && ",
    ];
    assert_lists_orders(prefixes.map(|prefix| format!("{prefix}kafka-topics.sh {FLAGS}")));
}

#[test]
fn lines_may_be_continued() {
    let gaps = [" \\\n  ", " \\ \r\n\t", " \\\n> ", " ^\r\n", " `\n", " \\ ", "\n  ", "\u{a0}"];
    assert_lists_orders(gaps.map(|gap| format!("kafka-topics{gap}--list{gap}--topic orders")));
}

#[test]
fn a_value_may_be_quoted_and_followed_by_other_syntax() {
    let topics = [
        "\"orders\"",
        "'orders'",
        "“orders”",
        "‘orders’",
        "$'orders'",
        "${UNSET:-orders}",
        "ord.*",
        "'orders|x'",
        "'(?!pay).*'",
        "orders,x",
        "orders # a comment",
        "orders;",
        "orders 2>&1",
    ];
    assert_lists_orders(topics.map(|topic| format!("kafka-topics --list --topic={topic}")));
}

#[test]
fn scripts_fences_dashes_and_placeholders_are_read() {
    assert_lists_orders([
        format!("docker exec kafka bash -c \"kafka-topics {FLAGS}\""),
        format!("ssh k1 '/opt/kafka/bin/kafka-topics.sh {FLAGS}'"),
        format!("```bash\r\nkafka-topics {FLAGS}\r\n```\r\n"),
        format!("`kafka-topics {FLAGS}`"),
        "kafka-topics –list —topic orders".into(),
        "kafka-topics --bootstrap-server <host:port> --list --topic orders".into(),
        "export T=orders\nkafka-topics --bootstrap-server $UNSET --list --topic \"$T\"".into(),
        format!("# kafka-topics --delete --topic orders\nkafka-topics {FLAGS}"),
        format!("sleep 1\n# kafka-topics --delete --topic orders\nkafka-topics {FLAGS}"),
    ]);
}

#[test]
fn copied_output_is_skipped_and_a_producer_gets_its_lines() {
    let session = format!(
        "$ kafka-topics --list --topic pay.*\npayments\n$ kafka-console-producer --topic orders\n>it's one\n>two\n>^C\n$ {READ}\nold output"
    );
    let printed = Terminal::open(STORY).enter(&session);
    assert_eq!((&*printed.output, printed.failed), ("payments\nit's one\ntwo\n", false));
}

#[test]
fn a_rejection_gives_its_reason_and_changes_nothing() {
    let mut terminal = Terminal::open(STORY);
    for (text, reason) in [
        ("kafka-topics --list --topic \"orders", "A quote is not closed: \"orders"),
        ("cat <<EOF\nx", "last line EOF"),
        ("echo $(date)", "command substitution"),
        ("for i in 1 2; do crash b1; done", "no loops"),
        ("kafka-topic --list", "Did you mean kafka-topics?"),
        ("kafka-topics --decsribe", "Did you mean --describe?"),
        ("kafka-topics --zookeeper z:2181 --list", "Use --bootstrap-server."),
        ("kafka-topics --list --topic '[a-z&&[^x]]+'", "Not modelled: unions and intersections"),
        ("docker exec k kafka-share-groups.sh --list", "kafka-share-groups is not modelled"),
        ("kcat -C -b localhost -t orders -o beginning", "Not modelled: kcat other than -L"),
        ("docker stop kafka-1", "stop b1"),
        ("kafka-configs --describe --entity-type users", "Not modelled: settings of users"),
        ("kafka-configs --alter --topic orders --add-config flush.ms=1", "effect here: flush.ms."),
        ("kafka-configs --alter --broker 1 --add-config unclean.leader.election.enable=true", "single broker"),
        ("kafka-server-stop.sh", "Say which broker: stop b1, stop b2"),
        ("crash b9", "this cluster has b1"),
        ("seq 99999999", "at most 100000"),
        ("X='bash -c \"$X\"'; bash -c \"$X\"", "nested shells"),
        (&format!("X=abcdefgh; {}", "X=$X$X; ".repeat(20)), "at most 8000000 bytes"),
        (&format!("seq 99999 > f; {}", "cat f f >> f; ".repeat(3)), "at most 8000000 bytes"),
        ("kafka-console-consumer --topic orders --command-config f", "at most 10000 lines of settings"),
        (&format!("kafka-get-offsets --partitions {}1", "1,".repeat(10_000)), "at most 10000 arguments"),
        (&String::from_iter((0..1_001).map(|n| format!("rm f;V{n}=;"))), "at most 1000 variables"),
        (&String::from_iter((0..1_001).map(|n| format!("cd >{n};"))), "at most 1000 files"),
        (&"x".repeat(1_000_001), "at most 1000000 characters"),
    ] {
        let printed = terminal.enter(text);
        assert!(printed.failed, "{text}");
        assert_contains(&printed.notes, reason);
        assert_eq!(terminal.session.user_actions(), "");
    }
}

/// Each tool gets flags from its own help, with values that do not fit them.
#[test]
fn mangled_commands_never_panic() {
    let mut seed = 1u64;
    let mut pick = |items: &[String]| {
        // A Lehmer random number generator (MINSTD), so that every run tries the same commands.
        seed = seed * 48271 % 2147483647;
        items[seed as usize % items.len()].clone()
    };
    let pieces =
        format!("orders nope 0 1 -1 1:2 a=b as=x '' \" \\ | > < && ( “ é $ ${{ <<é [ {{}} 99999999999 '{PLAN}'");
    let pieces = Vec::from_iter(pieces.split(' ').map(String::from));
    let start = Terminal::open(STORY);
    // The first word of each row that a help text indents by two spaces: a tool or a flag.
    let terms = |command: &str| {
        let help = start.clone().enter(command).output;
        let rows = help.lines().filter_map(|line| line.strip_prefix("  ").filter(|term| !term.starts_with(' ')));
        Vec::from_iter(rows.map(|term| term.split(' ').next().unwrap().to_string()))
    };
    let tools = terms("help");
    assert_eq!(tools.len(), 17);
    let filters = ["grep", "cut", "sort", "uniq", "head", "tail", "printf", "echo", "sleep"].map(String::from);
    let letters = ["-o", "-d", "-f", "-c", "-n", "-E", ""].map(String::from);
    for program in tools.iter().chain(&filters) {
        let is_filter = filters.contains(program);
        let flags = if is_filter { letters.to_vec() } else { terms(&format!("{program} --help")) };
        let mut terminal = start.clone();
        for round in 0..60 {
            // One to three pairs of a flag (from the first 11) and a value.
            let arguments =
                (0..=round % 3).map(|_| format!(" {} {}", pick(&flags[..flags.len().min(11)]), pick(&pieces)));
            let text =
                format!("{}{program}{}", if is_filter { "echo é:1 | " } else { "" }, String::from_iter(arguments));
            terminal.with_host(|shell, host| complete(&text, shell, host));
            terminal.enter(&text);
            terminal.stop();
        }
    }
}
