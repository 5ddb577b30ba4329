//! Settings: server.properties, kafka-configs output, the environment of a container, YAML, a broker's start-up log.

use super::{Reader, values};
use crate::facts::{Form, Quorum};

/// Whose settings are being listed.
#[derive(Default)]
pub(super) enum Scope {
    #[default]
    Cluster,
    Topic(String),
}

/// What one server.properties says about its own process. Several files may follow each other.
#[derive(Default)]
pub(super) struct BrokerFile {
    id: Option<i32>,
    rack: Option<String>,
    roles: Option<String>,
}

impl Reader {
    pub(super) fn settings_line(&mut self, text: &str) -> bool {
        // kafka-configs repeats overridden values after `sensitive=`, as synonyms.
        let text = text.split(" sensitive=").next().unwrap_or(text);
        let heading = text
            .contains("onfigs for ")
            .then(|| regex!(r"onfigs for (topic|broker)s?[ :]'?([\w.-]+)'?.*? are:?(.*)").captures(text));
        let settings = if let Some(heading) = heading.flatten() {
            self.scope = if &heading[1] == "topic" { Scope::Topic(heading[2].into()) } else { Scope::Cluster };
            if let ("broker", Some(id)) = (&heading[1], values::number(&heading[2])) {
                self.end_broker_file();
                self.properties.id = Some(id);
            }
            pairs(&heading[3])
        } else if let Some((name, value)) = setting(text) {
            match pairs(text) {
                several if several.len() > 1 => several,
                _ => vec![(name, value)],
            }
        } else {
            return false;
        };
        self.facts.forms.insert(Form::Settings);
        settings.into_iter().for_each(|(name, value)| self.set(name, value));
        true
    }

    fn set(&mut self, name: String, value: String) {
        let id = values::number(&value);
        let file = &self.properties;
        let begins_another_file = match name.as_str() {
            "broker.id" | "node.id" => file.id.is_some() && id.is_some() && file.id != id,
            "broker.rack" => file.rack.is_some(),
            "process.roles" => file.roles.is_some(),
            _ => false,
        };
        if begins_another_file {
            self.end_broker_file();
        }
        match (name.as_str(), &self.scope) {
            (_, _) if value == "null" => {}
            ("broker.id" | "node.id", _) => {
                self.properties.id = id.or(self.properties.id);
                self.scope = Scope::Cluster;
            }
            ("broker.rack", _) => self.properties.rack = Some(value),
            ("process.roles", _) => self.properties.roles = Some(value),
            ("controller.quorum.voters", _) => {
                let voters = value.trim_start_matches('[').split(',').filter_map(values::number).collect();
                if self.facts.quorums.is_empty() {
                    self.facts.quorums.push(Quorum { voters, ..Quorum::default() });
                }
            }
            (_, Scope::Topic(topic)) => drop(self.facts.topic(topic).settings.insert(name, value)),
            (_, Scope::Cluster) => drop(self.facts.settings.insert(name, value)),
        }
    }

    pub(super) fn end_broker_file(&mut self) {
        let BrokerFile { id, rack, roles } = std::mem::take(&mut self.properties);
        if let Some(id) = id.filter(|_| roles.is_none_or(|roles| roles.trim_matches(['[', ']']) != "controller")) {
            let broker = self.facts.broker(id);
            broker.rack = rack.or(broker.rack.take());
        }
    }
}

/// `a.b=1`, `a.b: "1"`, `a.b 1` or `- KAFKA_CFG_A_B=1`.
fn setting(text: &str) -> Option<(String, String)> {
    let text = ["- ", "-e ", "export "].iter().find_map(|sign| text.strip_prefix(sign)).unwrap_or(text);
    let (written, rest) = text.split_at(text.find(['=', ':', ' ', '\t'])?);
    let written = written.trim_matches(['"', '\'']);
    let name = match written.strip_prefix("KAFKA_CFG_").or(written.strip_prefix("KAFKA_")) {
        Some(variable) => variable.replace('_', "."),
        None if is_setting_name(written) && !written.ends_with("Exception") || written == "listeners" => written.into(),
        None => return None,
    };
    let value = match rest.trim_start().strip_prefix(['=', ':']) {
        Some(value) => value.split(" #").next()?,
        None => {
            rest.split_whitespace().next().filter(|word| word.parse::<i64>().is_ok() || word.parse::<bool>().is_ok())?
        }
    };
    Some((name.to_lowercase(), value.trim_matches([' ', '\t', '"', '\'', ',', '\\']).into()))
}

fn is_setting_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
        && word.trim_end_matches('.').contains('.')
        && word.chars().all(values::is_name_character)
}

/// The settings in `a.b=1,c.d=2`. Of a value that is a list only the first item is kept; the model reads none of those.
pub(super) fn pairs(text: &str) -> Vec<(String, String)> {
    let pairs = text.split([',', ' ', '\t']).filter_map(|pair| pair.split_once('='));
    pairs
        .filter(|(name, _)| is_setting_name(name))
        .map(|(name, value)| (name.to_lowercase(), values::name(value).unwrap_or_default().into()))
        .collect()
}
