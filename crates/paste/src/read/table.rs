//! Tables with a row of titles, separated by bars or blanks: rpk, kafkactl, kaf, topicctl, Confluent's CLI, Markdown,
//! `kafka-cluster list-endpoints` and `kafka-metadata-quorum describe --replication`.

use super::Reader;
use super::fields::{Key, key_named};
use crate::facts::{Form, Quorum};

pub(super) struct Table {
    form: Form,
    /// In lower case.
    titles: Vec<String>,
}

impl Reader {
    pub(super) fn table_line(&mut self, text: &str) -> bool {
        if let Some(table) = Table::titled(text) {
            self.end_row();
            self.facts.forms.insert(table.form);
            if table.form == Form::Quorum {
                self.facts.quorums.push(Quorum { observers: Some(Vec::new()), ..Quorum::default() });
            }
            self.table = Some(table);
            return true;
        }
        let Some(table) = self.table.take() else { return false };
        let is_row = !text.contains(": ") && self.table_row(&table, &cells(text)).is_some();
        // Titles may take a second line.
        if is_row || text.contains('|') {
            self.table = Some(table);
        }
        is_row
    }

    fn table_row(&mut self, table: &Table, cells: &[&str]) -> Option<()> {
        let cell = |titles: &[&str]| cells.get(table.column(titles)?).copied();
        let id: i32 = cell(ID_TITLES)?.trim_end_matches('*').parse().ok().filter(|id| *id >= 0)?;
        match table.form {
            Form::Brokers => {
                let broker = self.facts.broker(id);
                broker.alive = Some(!cells.contains(&"fenced"));
                let rack = cell(&["rack"]).filter(|rack| !matches!(*rack, "" | "-" | "null" | "fenced" | "unfenced"));
                broker.rack = rack.map(String::from).or(broker.rack.take());
            }
            Form::Quorum => {
                let quorum = self.facts.quorums.last_mut()?;
                // With --human-readable, times are several words, and the status is still the last.
                match *cells.last().filter(|status| ["Leader", "Follower", "Observer"].contains(status))? {
                    "Observer" => quorum.observers.get_or_insert_default().push(id),
                    status => {
                        quorum.voters.push(id);
                        let lag = cell(&["lag"]).and_then(|lag| lag.parse::<i64>().ok());
                        quorum
                            .silent
                            .extend((lag >= Some(SILENT_LAG) || cell(&["logendoffset"]) == Some("-1")).then_some(id));
                        quorum.leader = quorum.leader.or((status == "Leader").then_some(id));
                    }
                }
            }
            Form::Partitions => {
                if let Some(topic) = cell(&["topic", "topic name", "name"]).filter(|topic| !topic.is_empty()) {
                    self.field(Key::Topic, topic);
                }
                self.field(Key::Partition, &id.to_string());
                // An empty ISR in the last column leaves no cell.
                for (title, value) in table.titles.iter().zip(cells.iter().chain([&""])) {
                    if let Some(key) = key_named(title).filter(|key| !matches!(key, Key::Topic | Key::Partition)) {
                        self.field(key, value);
                    }
                }
                let racks = cell(&["racks"]).unwrap_or_default().split(['[', ']', ' ', ',']);
                for (id, rack) in self.row.replicas.iter().flatten().zip(racks.filter(|rack| !rack.is_empty())) {
                    self.facts.broker(*id).rack = Some(rack.into());
                }
                self.end_row();
            }
            _ => return None,
        }
        Some(())
    }
}

/// An idle metadata log grows by two records a second, so a voter that lacks this many has missed ten fetch time-outs.
const SILENT_LAG: i64 = 40;

const ID_TITLES: &[&str] = &["partition", "partition id", "id", "nodeid", "node-id", "broker", "broker id"];

impl Table {
    fn titled(text: &str) -> Option<Table> {
        if text.contains(|c: char| c.is_ascii_digit() || matches!(c, ':' | '=' | '.')) {
            return None;
        }
        let text = text.to_lowercase();
        let text = ["high watermark", "in sync replicas", "in-sync replicas"]
            .iter()
            .fold(text, |text, title| text.replace(title, &title.replace(' ', "-")));
        let table = Table { form: Form::Partitions, titles: cells(&text).into_iter().map(String::from).collect() };
        table.column(ID_TITLES)?;
        let forms: [(&[&str], Form); 4] = [
            // `group` has taken the tables that it understands. The HOST of any other must not make it a list of brokers.
            (&["current-offset"], Form::ConsumerGroups),
            (&["lastfetchtimestamp"], Form::Quorum),
            (&["replicas"], Form::Partitions),
            (&["host", "rack", "address"], Form::Brokers),
        ];
        let (_, form) = forms.into_iter().find(|(titles, _)| table.column(titles).is_some())?;
        let is_prose = table.column(&["the", "a", "is", "are", "of", "and"]).is_some();
        (!is_prose).then_some(Table { form, ..table })
    }

    /// The column of the first of these titles that the table has.
    fn column(&self, titles: &[&str]) -> Option<usize> {
        titles.iter().find_map(|wanted| self.titles.iter().position(|title| title == wanted))
    }
}

/// Without bars or tabs, blanks separate cells, except inside brackets and after a comma.
fn cells(text: &str) -> Vec<&str> {
    if text.contains('|') {
        return text.trim_matches('|').split('|').map(str::trim).collect();
    }
    if text.contains('\t') {
        return text.split('\t').map(str::trim).filter(|cell| !cell.is_empty()).collect();
    }
    let (mut in_brackets, mut previous) = (false, ' ');
    let separates = |c: char| {
        in_brackets = matches!(c, '[' | '(') || in_brackets && !matches!(c, ']' | ')');
        std::mem::replace(&mut previous, c) != ',' && c == ' ' && !in_brackets
    };
    text.split(separates).filter(|cell| !cell.is_empty()).collect()
}
