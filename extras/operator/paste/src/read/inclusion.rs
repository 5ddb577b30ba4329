//! Finds the lines that pull in settings from somewhere else, whatever the format: the directives of a template, included
//! files, and a command's configuration file.

use super::document::Document;
use super::shown::Shown;
use super::{Line, code_source, values};
use crate::facts::Facts;
use crate::unseen::{OF_BROKERS, OF_PRODUCERS};

const TEMPLATE: &str = "this line of a template could add or remove any setting. Paste the rendered file instead.";
const INCLUDED: &str = "this takes settings from a place that the input doesn't show.";

/// Nothing under these keys of a manifest reaches Kafka's settings or its volumes.
const UNRELATED_SECTIONS: &str = "metadata labels annotations selector matchLabels resources affinity tolerations \
    nodeSelector ports securityContext imagePullSecrets livenessProbe readinessProbe startupProbe logging datasource jaas sasl ssl consumer";

/// Needs the lines before any document is taken out.
pub(super) fn note_templates(lines: &[Line], facts: &mut Facts) {
    // The keys above the current line, each with its indentation.
    let mut path = Vec::<(usize, &str)>::new();
    for line in lines.iter().filter(|line| !line.commented && !line.text.is_empty()) {
        let text = values::beginning(&line.text);
        // The indentation of a directive means nothing, so it belongs to the section before it.
        if !text.starts_with(['{', '<']) {
            path.truncate(path.partition_point(|(indent, _)| *indent < line.indent));
        }
        let is_unrelated = |(_, key): &(usize, &str)| UNRELATED_SECTIONS.split(' ').any(|section| section == *key);
        if let Some(cause) = cause_in(text)
            && !path.iter().any(is_unrelated)
        {
            return facts.cannot_see_anything(line.number, cause);
        }
        path.extend(text.strip_suffix(':').map(|key| (line.indent, key)));
    }
}

fn cause_in(text: &str) -> Option<&'static str> {
    let signs =
        phrases!(["{{", "{%", "<%", "$", "@", "include", "source ", ".env", "valuesFrom", "valueFiles", "patches"]);
    if !signs.any_in(text) {
        return None;
    }
    let is_directive = regex!(r"^(?:- )?(?:\{\{|\{%|<%|\$\{[^}]*\}\s*(?:$|=|: )|\$[A-Z_]+$|@[\w.]+@$)").is_match(text)
        && !regex!(r"^(?:\{\{-?\s*(?:/\*|end\b|else\b)|\{%-?\s*(?:end|else)|<%#)|^\{\{[^}]*\}\}[:/]\d").is_match(text);
    // A whole map of settings is a placeholder.
    let is_map = regex!(concat!(
        r"(?i)^(?:- )?(?:[\w.-]*\.)?(?:(?:extra)?config|(?:producer-?)?properties|configuration|",
        r#"\w*overrides|overrideConfiguration|producer)\s*[:=]\s*['"]?(?:\{\{|\$\{|<%)|^env(?:From|ironment)?: *\{\{"#,
        // So is the name of a setting in such a map.
        r"|^[\w.-]*(?:properties|configuration)[.\[](?:\{\{|\$\{)",
    ))
    .is_match(text)
        && !phrases!(any_case ["jaas", "log", "jmx", "consumer"]).any_in(text.split([':', '=']).next()?);
    let is_inclusion = regex!(concat!(
        r"^[@!]?include(?:optional)?[ =]+\S*[./]\w|: +!include|^(?:source|\.) +\S+\.(?:env|properties|conf)\b",
        r"|^(?:- )?(?:valuesFrom|valueFiles|patches\w*):$",
    ))
    .is_match(text);
    match () {
        () if is_directive || is_map => Some(TEMPLATE),
        () => is_inclusion.then_some(INCLUDED),
    }
}

/// An included Compose file can't change the services beside it, but it can add nodes, and jobs that create topics.
/// Source: "include" in Docker's Compose file reference.
pub(super) fn note_compose_includes(documents: &[Document], facts: &mut Facts) {
    let files = Vec::from_iter(documents.iter().map(|it| &it.root).filter(|root| root.get("services").is_some()));
    let included: usize = files.iter().map(|root| root.items_at("include").count()).sum();
    if let Some(line) = files.iter().find_map(|root| root.line_of("include"))
        && included >= files.len()
    {
        facts.cannot_see(OF_BROKERS, line, "this includes a file that may have further brokers or controllers.");
    }
}

/// For the lines of commands and source code. A container's command is judged with the container.
pub(super) fn note_loaded_files(lines: &[Line], shown: &Shown, facts: &mut Facts) {
    let of_brokers = phrases!(["kafka-server-start", "--env-file", "EnvironmentFile=", ":/mnt/shared/config"]);
    let outside = || lines.iter().filter(|line| !line.commented && !line.is_in_document);
    if !shown.has_properties
        && !shown.has_variables
        && let Some(line) = outside().find(|line| of_brokers.any_in(&line.text))
    {
        facts.cannot_see(OF_BROKERS, line.number, INCLUDED);
    }
    if outside().any(|line| line.text.starts_with("bootstrap.servers=")) {
        return;
    }
    let of_command = outside().find(|line| line.text.contains("--producer.config")).map(|line| line.number);
    if let Some(line) = of_command.or_else(|| code_source::first_unseen(&Vec::from_iter(outside()))) {
        facts.cannot_see(OF_PRODUCERS, line, INCLUDED);
    }
}
