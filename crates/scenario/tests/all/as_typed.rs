//! The parser accepts stories as people type and save them (capitals, curly quotes, CRLF), and suggests a correction for
//! a mistyped word.

use kafka_tools::TOOLS;
use scenario::catalog::STORIES;
use scenario::language::command::Command;
use scenario::rebuild::{with_setting, without_expectations};
use scenario::story::Story;

const SET_UP: &str = "cluster brokers=3\ntopic orders replication-factor=3\nproducer shop\n";

fn commands(text: &str) -> Vec<Command> {
    let story = Story::parse(text, TOOLS).unwrap_or_else(|error| panic!("{error} in\n{text}"));
    story.lines.iter().map(|line| line.command.clone()).collect()
}

fn each_line(text: &str, change: impl Fn(&str) -> String) -> String {
    text.lines().map(|line| change(line) + "\n").collect()
}

/// Changes what stands before the first quote of each line: captions are the writer's own text.
fn outside_quotes(text: &str, change: impl Fn(&str) -> String) -> String {
    each_line(text, |line| {
        let (words, rest) = line.split_at(line.find('"').unwrap_or(line.len()));
        change(words) + rest
    })
}

fn each_word(text: &str, change: impl Fn(&str) -> String) -> String {
    outside_quotes(text, |words| words.split(' ').map(&change).collect::<Vec<_>>().join(" "))
}

/// Replaces straight quotes with opening and closing curly ones in turn. A line with an escape stays as it is.
fn with_curly_quotes(line: &str) -> String {
    let marks = ["", "“"].into_iter().chain(["”", "“"].into_iter().cycle());
    if line.contains('\\') { line.into() } else { marks.zip(line.split('"')).flat_map(<[&str; 2]>::from).collect() }
}

fn with_space_before_unit(word: &str) -> String {
    let number = word.strip_suffix("ms").or(word.strip_suffix('s'));
    let number = number.filter(|number| number.ends_with(|c: char| c.is_ascii_digit()));
    number.map_or(word.into(), |number| format!("{number} {}", &word[number.len()..]))
}

/// Replaces hyphens with en dashes, except in a line with free text, which the parser must not correct.
fn en_dashes(words: &str) -> String {
    let has_free_text = words.starts_with("produce ")
        || words.starts_with("kafka-transactions describe ")
        || ["key=", "value=", "producer=", "log=", "renamed-logs=", "transactional.id="]
            .iter()
            .any(|key| words.contains(key));
    if has_free_text { words.into() } else { words.replace('-', "–") }
}

#[test]
fn every_shipped_story_reads_the_same_in_every_saved_form() {
    for story in STORIES {
        let text = &format!("{}\n---\nrecorded output\n", story.text);
        let forms = [
            ("CRLF", text.replace('\n', "\r\n")),
            ("CR", text.replace('\n', "\r")),
            ("BOM", format!("\u{feff}{text}")),
            ("blanks at line ends", text.replace('\n', " \t\n")),
            ("indented", each_line(text, |line| format!("\t{line}"))),
            ("tabs", outside_quotes(text, |words| words.replace(' ', "\t"))),
            ("non-breaking blanks", outside_quotes(text, |words| words.replace(' ', "\u{a0}"))),
            ("curly quotes", each_line(text, with_curly_quotes)),
            ("en dashes", outside_quotes(text, en_dashes)),
            ("em dash for the separator", text.replace("\n---\n", "\n—\n")),
            ("5 s", each_word(text, with_space_before_unit)),
            ("blanks around =", outside_quotes(text, |words| words.replace('=', " = "))),
            (
                "keys in capitals",
                each_word(text, |word| {
                    word.split_once('=').map_or(word.into(), |(key, value)| format!("{}={value}", key.to_uppercase()))
                }),
            ),
            (
                "first letter capital",
                each_line(text, |line| {
                    line.split_at_checked(1).map_or(line.into(), |(first, rest)| first.to_uppercase() + rest)
                }),
            ),
            ("fence", format!("```highwater\n{}\n```\n", story.text)),
        ];
        let clean = commands(story.text);
        for (form, saved) in forms {
            assert!(commands(&saved) == clean, "{} with {form}", story.name);
        }
    }
}

#[test]
fn a_line_as_typed_means_the_clean_line() {
    for (typed, clean) in [
        ("CRASH B1", "crash b1"),
        ("Run Until orders–0 ISR=1, 2 max=5 S", "run until orders-0 isr=1,2 max=5s"),
        ("producer p ACKS=ALL enable.idempotence=True", "producer p acks=all enable.idempotence=true"),
        ("producer p acks= −1", "producer p acks=-1"),
        ("expect time at=30 s..45 s", "expect time at=30s..45s"),
        ("expect orders-0 elr=none adding=empty isr=[1, 2] leader=b1", "expect orders-0 elr= adding= isr=1,2 leader=1"),
        ("expect b1 state=Running", "expect b1 state=running"),
        ("say a „Leader elected.“ ‘It’s b2.’", "say a \"Leader elected.\" \"It’s b2.\""),
        ("say a \"Half curly.”", "say a \"Half curly.\""),
        ("say a “The “last” one.” “Next.”", "say a \"The “last” one.\" \"Next.\""),
        ("produce orders k value='{\"a\": 1}'", r#"produce orders k value="{\"a\": 1}""#),
        ("bandwidth b1 b2 1 Gbit/s", "bandwidth b1 b2 125MB/s"),
        ("Bandwidth b1 8 Mbps", "bandwidth b1 1MB/s"),
        ("reassign orders-0 replicas=1 throttle=8Mbit/s", "reassign orders-0 replicas=1 throttle=1MB/s"),
        // The page's forms quote a value that has a blank.
        ("produce orders k size=\"1 MB\"", "produce orders k size=1MB"),
        ("slow-disk b1 by=\"200 ms\"", "slow-disk b1 by=200ms"),
        ("topic u assignment=\"1, 2\"", "topic u assignment=1,2"),
        // Free text stays as it is.
        ("produce orders size=5 k", "produce orders key=k size=5"),
        ("produce orders It's value='Tis–so", "produce orders \"It's\" value=\"'Tis–so\""),
        ("produce orders value=5 s", "produce orders key=s value=5"),
        ("produce orders value= k", "produce orders key=k value=\"\""),
    ] {
        assert_eq!(commands(&format!("{SET_UP}{typed}")), commands(&format!("{SET_UP}{clean}")), "{typed}");
    }
}

#[test]
fn a_wrong_word_gets_the_nearest_right_one() {
    for (line, ending) in [
        ("kill b1", "unknown command kill; did you mean `crash`?"),
        ("carsh b1", "did you mean `crash`?"),
        ("config topik orders", "did you mean `config topic`?"),
        ("run untill orders-0 leader=2", "did you mean `run until`?"),
        ("topic t rf=3", "did you mean `replication-factor`?"),
        ("topic t min.insync.replica=2", "did you mean `min.insync.replicas`?"),
        ("produce ordres k", "did you mean `orders`?"),
        ("expect orders-0 hwm=1", "did you mean `hw`?"),
        ("expect b1 state=runing", "did you mean `running`?"),
        ("expect shop error=NOT_ENOUGH_REPLICA", "did you mean `NOT_ENOUGH_REPLICAS`?"),
        ("expect orders-0 leader=-1", "write none for no leader"),
        ("expect orders-0 isr=1,9", "unknown broker b9; this cluster has b1, b2, b3"),
        ("expect orders-0 hw=-2", "counts, offsets and epochs cannot be below -1"),
        ("xylophone", "see the story reference for the full list"),
    ] {
        let error = Story::parse(&format!("{SET_UP}{line}"), TOOLS).expect_err(line).to_string();
        assert!(error.ends_with(ending), "{line}: {error}");
    }
}

#[test]
fn a_setting_can_be_changed_in_a_story_as_typed() {
    let typed = "Cluster brokers=3\rProducer p ACKS = all # ours\rExpect b1 state=down";
    let changed = with_setting(&without_expectations(typed), "p", "acks", "1", TOOLS).unwrap();
    assert_eq!(changed, "Cluster brokers=3\nProducer p acks=1 # ours\n# Expect b1 state=down\n");
}
