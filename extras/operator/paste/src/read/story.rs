//! Reads the story that Highwater generates from a pasted cluster, so that a saved or shared one can be pasted again.
//! Its lines look like `cluster ids=1,2,3 racks=a,b,c`, `given partition t-0 leader=1 replicas=1,2 isr=1` and `restore
//! down=2`.

use super::{Reader, settings, values};
use crate::basis::Fact;
use crate::clients::Library;
use crate::facts::{EXCERPT, FLAWED, FROM_A_FILE, FROM_THE_PASTE, IDEMPOTENCE, Quorum, Row, Source};

impl Reader {
    /// Returns whether the line is one of the story commands that describe a cluster.
    pub(super) fn story_line(&mut self, text: &str) -> bool {
        let value = |key: &str| text.split(' ').find_map(|word| word.strip_prefix(key)).unwrap_or_default();
        let ids = |key: &str| values::ids(value(key)).unwrap_or_default();
        if text.starts_with("cluster ids=") {
            self.facts.listing.is_story = true;
            let mut racks = value("racks=").split(',');
            for id in ids("ids=") {
                self.live_broker(id);
                let broker = self.facts.broker(id);
                broker.rack = racks.next().filter(|rack| !rack.is_empty()).map(String::from);
                broker.shows_rack = true;
            }
            for (name, value) in settings::pairs(text).into_iter().filter(|(name, _)| name != "process.roles") {
                self.facts.set_default(Source::Static, name, value, self.line);
            }
            self.facts.kafka = Some(value("kafka=").to_string()).filter(|version| !version.is_empty());
            let [leader, epoch] = ["active=", "quorum-epoch="].map(|key| values::number(value(key)));
            let voters = ids("controller-ids=");
            let line = self.line;
            self.facts.quorums.push(Quorum { line, voters, leader, epoch, lists_fetches: true, ..Quorum::default() });
        } else if let Some((id, quorum)) = text.strip_prefix("crash c").zip(self.facts.quorums.last_mut()) {
            // `crash c3` crashes controller 3. `silent` lists the voters that do not fetch.
            quorum.silent.extend(values::number::<i32>(id));
        } else if let Some(name) = text.strip_prefix("given topic ").and_then(values::name) {
            for (setting, value) in settings::pairs(text) {
                self.facts.set_for_topic(name, setting, value, self.line);
            }
        } else if text.starts_with("producer ") && self.facts.listing.is_story {
            self.facts.libraries.extend(Library::named(value("client=")).map(|library| (library, self.line)));
            self.read_delivery(text, None);
            for (fact, name) in [(Fact::Acks, "acks"), (Fact::Idempotence, IDEMPOTENCE)] {
                let stated = fact.parse(value(&format!("{name}=")));
                stated.into_iter().for_each(|stated| self.facts.state(fact, stated, self.line));
            }
        } else if let Some(rest) = text.strip_prefix("given partition ") {
            self.listing_line(&format!("partition={rest}"));
        } else if text.starts_with("restore down=") {
            ids("down=").into_iter().for_each(|id| self.facts.broker(id).alive = Some(false));
        } else if let Some(moves) = text.strip_prefix("reassign plan ") {
            self.end_row();
            for (name, target) in moves.split(' ').filter_map(|word| word.split_once('=')) {
                let Some((topic, partition)) = values::partition_name(name) else { continue };
                self.facts.add_row(topic, partition, Row { target: values::ids(target), ..Row::default() });
            }
        } else {
            return matches!(text, "restore" | "begin" | "settle")
                || self.facts.listing.is_story && text.starts_with("say ");
        }
        true
    }

    /// Reads the comment with what the story's commands cannot say. Returns whether the line is that.
    pub(super) fn story_comment(&mut self, text: &str) -> bool {
        self.facts.listing.is_excerpt |= text.starts_with(EXCERPT);
        let Some(words) = text.strip_prefix(FROM_THE_PASTE) else { return false };
        for word in words.split_whitespace() {
            let (flag, value) = word.split_once('=').unwrap_or((word, ""));
            match (Fact::CHOOSABLE.into_iter().find(|fact| fact.flag() == flag), value) {
                (Some(fact), "assumed") => drop(self.facts.assumed.insert(fact)),
                (Some(fact), FROM_A_FILE) => drop(self.facts.imported_from_files.insert(fact)),
                (Some(fact), _) => match fact.parse(value) {
                    Some(value) => self.facts.state(fact, value, self.line),
                    None => self.unsettle(fact, flag),
                },
                (None, _) if flag == Fact::UnreadLines.flag() => drop(self.facts.assumed.insert(Fact::UnreadLines)),
                (None, _) if flag == FLAWED => {
                    self.unreadable_because(self.line, "this story was generated from input that had errors")
                }
                (None, _) => self.unreadable(self.line, word),
            }
        }
        true
    }
}
