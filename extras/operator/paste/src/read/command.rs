//! Pasted command lines. They tell how the user calls Kafka's tools, and what the output after them covers.

use super::{Filter, Reader, settings};
use crate::facts::{Command, Source};
use crate::shell::Word;

/// Stand in for values that cannot be copied. Unlike `localhost:9092`, they cannot reach another cluster.
const SERVER_VARIABLE: &str = "BOOTSTRAP_SERVER";
const CONFIG_VARIABLE: &str = "COMMAND_CONFIG";

pub(super) fn is_command(text: &str) -> bool {
    const SIGNS: [&str; 12] = [
        "--throttle",
        "--describe",
        "--bootstrap-",
        "--command-config",
        "--zookeeper",
        "--topic",
        "kafka-topics",
        "kcat -",
        "kafkacat -",
        "topic describe ",
        "kafkactl ",
        "topicctl ",
    ];
    phrases!(SIGNS).any_in(text)
}

impl Reader {
    /// The command that printed what follows. It gives the address for the commands we suggest, and perhaps the topic.
    pub(super) fn command_line(&mut self, text: &str) -> bool {
        if !is_command(text) {
            return false;
        }
        self.end_row();
        self.scope = settings::Scope::default();
        self.note_call(text);
        if let Some(found) = regex!(r"--throttle[ =]+(\d+)").captures(text) {
            self.facts.set_throttle(Source::Command, &found[1]);
        }
        let topic = regex!(r"(?:--topic| -t|topic describe|describe topic|get partitions)[ =]+(\w[\w.-]*)");
        self.topic = topic.captures(text).map(|found| found[1].into());
        self.listing_options(text);
        true
    }

    /// How the user calls Kafka's tools.
    pub(super) fn note_call(&mut self, text: &str) {
        self.facts.commands.push(Command { line: self.line, ..Command::default() });
        self.read_server(text);
        self.read_command_config(text);
        if let Some(found) = regex!(r"\bkafka-[a-z-]+(\.sh|\.bat)? (?:.* )?--bootstrap-server").captures(text) {
            self.facts.tools.lack_suffix = found.get(1).is_none() && !text.contains(".sh ");
        }
    }

    fn read_server(&mut self, command: &str) {
        let flag = regex!(r"(?:--bootstrap-servers?|--broker-list|--brokers|-X brokers|cat (?:.* )?(-b))[ =]+");
        let Some(found) = flag.captures(command) else { return };
        let value = command[found.get(0).map_or(0, |flag| flag.end())..].trim_end_matches(['.', ',']);
        let mut word = Word::parse(value).map(|(word, _)| word);
        // kcat has a default port. Kafka's tools have none.
        let lacks_port = |word: &Word| word.literal().is_some_and(|text| !regex!(r":\d+\b").is_match(text));
        if let Some(word) = word.as_mut().filter(|word| found.get(1).is_some() && lacks_port(word)) {
            word.append(":9092");
        }
        match word.filter(|word| !lacks_port(word)).map(|word| word.for_shell()) {
            Some(server) => {
                self.facts.commands.last_mut().into_iter().for_each(|last| last.server = Some(server.clone()));
                self.facts.tools.bootstrap_server = Some(server);
            }
            None if self.facts.tools.bootstrap_server.is_some() => {}
            None => self.facts.tools.bootstrap_server = Some(self.stand_in("address", SERVER_VARIABLE)),
        }
    }

    fn read_command_config(&mut self, command: &str) {
        let Some(flag) = regex!(r"--(?:command-config|admin\.config)[ =]+").find(command) else { return };
        match Word::parse(&command[flag.end()..]) {
            Some((mut path, rest)) => {
                // A script that echoes its command prints a path with blanks without the quotes.
                let remainder = regex!(r"^(?: [^\s|>-]\S*)+?\.(?:properties|conf|config|cfg)\b").find(rest);
                path.append(remainder.map_or("", |found| found.as_str()));
                self.facts.tools.command_config = Some(path.for_shell());
            }
            None if self.facts.tools.command_config.is_some() => {}
            None => self.facts.tools.command_config = Some(self.stand_in("path", CONFIG_VARIABLE)),
        }
    }

    /// Reports a value that cannot be copied, and returns the shell word that takes its place.
    fn stand_in(&mut self, value: &str, variable: &str) -> String {
        let message = format!(
            "the {value} in this command cannot be copied. Set ${variable} before you run the suggested commands."
        );
        self.facts
            .unread
            .entry(self.line)
            .and_modify(|known| *known += &format!(" Set ${variable} too."))
            .or_insert(message);
        format!("\"${variable}\"")
    }

    /// Which partitions a command lists. Source: TopicCommand.DescribeOptions.
    fn listing_options(&mut self, command: &str) {
        let has = |words: &[&str]| words.iter().any(|word| command.contains(word));
        let filters =
            [("--at-min-isr-partitions", Filter::AtMinIsr), ("--under-min-isr-partitions", Filter::UnderMinIsr)];
        self.filter = filters.into_iter().find(|(option, _)| has(&[option])).map(|(_, filter)| filter);
        if has(&["--zookeeper"]) {
            self.facts.note_zookeeper_era_output();
        }
        let listing = &mut self.facts.listing;
        if self.filter.is_some() || has(&["--under-replicated-partitions", "--unavailable-partitions"]) {
            listing.is_filtered = true;
        } else if has(&["kafka-topics"]) && has(&["--describe"]) || has(&["cat "]) && has(&[" -L"]) {
            // "cat " matches both kcat and kafkacat. A pipe, as into grep, may have removed lines.
            let is_partial = has(&["--topic", " -t ", "--exclude-internal", "|"]);
            listing.has_named_topics |= is_partial;
            listing.has_all_topics |= !is_partial;
            self.facts.commands.last_mut().into_iter().for_each(|last| last.lists_all_topics = !is_partial);
        } else if has(&["topic describe", "describe topic"]) {
            listing.has_named_topics = true;
        }
    }
}
