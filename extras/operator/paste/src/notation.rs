//! Where and how a text writes its settings, so that a change can be given in the same form.
//!
//! A line is offered only if its key is known to work: the text has that key already, or it is the documented key of the
//! text's framework, image or client. Otherwise there is no `Edit`, and the answer says that the key isn't known.

use serde::Serialize;

use crate::clients::{Library, constant_for_acks_all};
use crate::delivery::DELIVERY_TIMEOUT;
use crate::facts::{ACKS, IDEMPOTENCE};
use crate::files::{FileLine, Files};

/// What in the text gives a topic its settings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Definition {
    /// Settings that don't say where they are made, or that belong to one topic.
    #[default]
    Settings,
    /// A tool has listed the topic, so it exists.
    Listing,
    /// Strimzi's KafkaTopic.
    Resource,
    /// The topic is an example of those that are created with the brokers' defaults.
    BrokerDefaults,
}

/// Something to write, and where it goes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Edit {
    pub text: String,
    pub position: EditPosition,
    /// Where the position's line is, if the input has several files.
    #[serde(rename = "inFile", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub in_file: Option<FileLine>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum EditPosition {
    /// In place of the setting that this line of the text has.
    InLine { line: usize },
    /// On a new line before this one, with the same indentation.
    AboveLine { line: usize },
    /// Among a container's variables.
    Environment,
    /// Under `spec.kafka.config` in Strimzi's Kafka resource.
    KafkaResource,
    /// Where source code creates the producer.
    Code,
    /// Among the other settings of the broker, topic or producer.
    Anywhere,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Syntax {
    #[default]
    Property,
    Yaml,
    Json,
    /// An item of a container's `env`.
    Kubernetes,
}

/// A line of the text, or the part of it that has one setting, without its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Template {
    pub before: String,
    pub after: String,
    /// A word that isn't quoted would be the name of a variable.
    pub is_code: bool,
}

/// How the settings of the brokers are written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Notation {
    /// How their names begin, if they are environment variables.
    pub variable_prefix: Option<&'static str>,
    pub syntax: Syntax,
    pub position: EditPosition,
}

/// Whose setting an assignment is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Holder {
    Brokers,
    Topic,
    /// A topic that a command or a call creates, with its name if that is known.
    NewTopic(Option<String>),
    Producer,
    /// It is a topic's setting, but the text doesn't say which topic's.
    Unknown,
}

/// A line that someone has written, and that gives a setting a valid value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Assignment {
    /// Its name on a broker or in the Java producer.
    pub setting: &'static str,
    pub holder: Holder,
    pub line: usize,
    /// In its usual spelling, and as the line has it.
    pub value: String,
    pub written: String,
    /// `None` if the value can't be replaced by itself.
    pub template: Option<Template>,
}

/// A line that a framework's file lacks, so that some producer has the default for a setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Omission {
    pub setting: &'static str,
    pub template: Template,
    pub above_line: usize,
}

/// All that is known about the keys of one text. The default is for settings that came without a text.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Notations {
    pub(crate) assignments: Vec<Assignment>,
    pub(crate) omissions: Vec<Omission>,
    /// `None` if it isn't known which keys reach the brokers, as in a chart or an unknown image.
    pub(crate) brokers: Option<Notation>,
    /// A framework or an application stands between the text and the producer, so the client's own keys may not work.
    pub(crate) is_producer_wrapped: bool,
    pub(crate) files: Files,
}

impl Syntax {
    pub fn template(self, key: &str) -> Template {
        let (before, after) = match self {
            Syntax::Property => (format!("{key}="), ""),
            Syntax::Yaml => (format!("{key}: "), ""),
            Syntax::Json => (format!("\"{key}\": \""), "\""),
            Syntax::Kubernetes => (format!("{{name: {key}, value: \""), "\"}"),
        };
        Template { before, after: after.into(), is_code: false }
    }
}

impl Template {
    /// The same key with nothing around its value, as a properties file needs it.
    pub fn plain(&self) -> Template {
        Template { before: self.before.trim_end_matches(['"', '\'']).into(), after: String::new(), is_code: false }
    }

    /// An entry for another setting, if this is one of a map in source code that has Kafka's names, as `'acks': 1` is.
    /// The value is a string, because each language spells a boolean in its own way.
    fn entry_beside(&self, setting: &str, value: &str) -> Option<String> {
        let quote = self.before.chars().next().filter(|first| self.is_code && matches!(first, '"' | '\''))?;
        let (_, sign) = self.before[1..].split_once(quote).filter(|(key, _)| !key.contains(char::is_uppercase))?;
        Some(format!("{quote}{setting}{quote}{}{quote}{value}{quote}", sign.trim_end_matches(['"', '\''])))
    }

    fn with(&self, value: &str) -> String {
        let Template { before, after, .. } = self;
        // Some versions of Compose reject a boolean as the value of a variable.
        let is_yaml_variable = before.ends_with(": ") && !before.contains(char::is_lowercase);
        match is_yaml_variable && value.parse::<bool>().is_ok() {
            true => format!("{before}\"{value}\"{after}"),
            false => format!("{before}{value}{after}"),
        }
    }
}

impl Notation {
    /// The notation of a setting with this name.
    pub fn of(name: &str, syntax: Syntax, position: EditPosition) -> Notation {
        let variable_prefix = ["KAFKA_CFG_", "KAFKA_"].into_iter().find(|prefix| name.starts_with(prefix));
        Notation { variable_prefix, syntax, position }
    }

    /// The line that gives one of Kafka's settings this value.
    pub fn line(self, setting: &str, value: &str) -> String {
        self.syntax.template(&self.variable_prefix.map_or(setting.into(), |it| variable(it, setting))).with(value)
    }
}

/// The environment variable by which an image with this prefix sets one of Kafka's settings.
pub(crate) fn variable(prefix: &str, setting: &str) -> String {
    prefix.to_string() + &setting.to_uppercase().replace('.', "_")
}

impl Assignment {
    /// The producer's line with another value, which is spelt like the present one.
    fn rewritten(&self, value: &str, library: &Library) -> Option<String> {
        let template = self.template.as_ref()?;
        let is_capitalised = self.written.starts_with(char::is_uppercase);
        let spelt = match self.setting {
            ACKS if self.written.contains(|c: char| c.is_ascii_digit()) => {
                // -1 works wherever 1 does. `all` is clearer, but Beats' `required_acks` and most Go clients reject it.
                let takes_word = (!template.is_code || template.before.ends_with(['"', '\'']))
                    && !template.before.to_ascii_lowercase().contains("required");
                if takes_word && library.is_simulated() { value.into() } else { "-1".into() }
            }
            // .NET's constant, as its configuration files have it.
            ACKS if self.written == "Leader" => "All".into(),
            ACKS => constant_for_acks_all(&self.written)?,
            IDEMPOTENCE if is_capitalised => self.written.replace("False", "True").replace("FALSE", "TRUE"),
            _ => value.to_string(),
        };
        Some(template.with(&spelt))
    }
}

impl Notations {
    fn edit(&self, text: String, position: EditPosition) -> Edit {
        let in_file = match position {
            EditPosition::InLine { line } | EditPosition::AboveLine { line } => self.files.locate(line),
            _ => None,
        };
        Edit { text, position, in_file }
    }

    fn replacement(&self, assignment: &Assignment, text: String) -> Edit {
        self.edit(text, EditPosition::InLine { line: assignment.line })
    }

    fn of<'a>(&'a self, setting: &'a str) -> impl Iterator<Item = &'a Assignment> {
        self.assignments.iter().filter(move |assignment| assignment.setting == setting)
    }

    /// What changes a default of the brokers from `given` to `value`. Empty if its key isn't known.
    ///
    /// The text's own key comes first, because Bitnami's image prefers an alias to the variable that it stands for.
    pub fn for_brokers(&self, setting: &str, given: &str, value: &str) -> Vec<Edit> {
        let applies =
            |it: &&Assignment| it.holder == Holder::Brokers || it.holder == Holder::Unknown && it.value == given;
        let own = Vec::from_iter(self.of(setting).filter(applies));
        let mut texts = Vec::from_iter(own.iter().filter_map(|it| Some(it.template.as_ref()?.with(value))));
        texts.sort();
        texts.dedup();
        let position = match (&own[..], self.brokers) {
            ([only], _) if only.value != value && !texts.is_empty() => EditPosition::InLine { line: only.line },
            (_, Some(notation)) if texts.is_empty() || notation.position == EditPosition::Environment => {
                notation.position
            }
            _ => EditPosition::Anywhere,
        };
        if texts.is_empty() {
            texts.extend(self.brokers.map(|notation| notation.line(setting, value)));
        }
        texts.into_iter().map(|text| self.edit(text, position)).collect()
    }

    /// The same for the topics whose own lines have the value `given`. `None` if there is no such line, and empty if one
    /// of them can't be rewritten.
    pub fn for_topics(&self, setting: &str, given: &str, value: &str) -> Option<Vec<Edit>> {
        let mut own = self.of(setting).filter(|it| it.holder != Holder::Brokers && it.value == given).peekable();
        own.peek()?;
        let edits = own.map(|it| Some(self.replacement(it, it.template.as_ref()?.with(value))));
        Some(edits.collect::<Option<_>>().unwrap_or_default())
    }

    /// What gives every producer in the text this value, or for a limit at least this one. Empty if a key isn't known.
    pub fn for_producers(&self, setting: &str, value: &str, library: &Library) -> Vec<Edit> {
        let number = |text: &str| text.parse::<i64>().ok();
        let is_weak =
            |it: &&Assignment| it.value != value && number(value).is_none_or(|_| number(&it.value) < number(value));
        let client_line = || library.line(setting, value).filter(|_| !self.is_producer_wrapped);
        let rewrite = |it: &Assignment| Some(self.replacement(it, it.rewritten(value, library).or_else(client_line)?));
        let Some(mut edits) = self.of(setting).filter(is_weak).map(rewrite).collect::<Option<Vec<_>>>() else {
            return Vec::new();
        };
        let is_default_weak = match setting {
            ACKS => library.acks != value,
            IDEMPOTENCE => !library.is_idempotent,
            DELIVERY_TIMEOUT => number(value) > Some(library.delivery_timeout_ms()),
            _ => false,
        };
        if is_default_weak || edits.is_empty() {
            edits.extend(
                self.omissions
                    .iter()
                    .filter(|it| it.setting == setting)
                    .map(|it| self.edit(it.template.with(value), EditPosition::AboveLine { line: it.above_line })),
            );
        }
        if edits.is_empty() {
            let own = self.assignments.iter().filter(|it| it.holder == Holder::Producer && library.is_simulated());
            let entry = own.filter_map(|it| it.template.as_ref()).find_map(|it| it.entry_beside(setting, value));
            let is_code = entry.is_some() || !library.is_simulated();
            let position = if is_code { EditPosition::Code } else { EditPosition::Anywhere };
            edits.extend(client_line().map(|line| self.edit(entry.unwrap_or(line), position)));
        }
        edits
    }
}
