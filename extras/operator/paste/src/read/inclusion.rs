//! Finds the lines that pull in settings from somewhere else, whatever the format: the directives of a template, included
//! files, and a command's configuration file.

use std::collections::BTreeSet;

use super::code_source::Sources;
use super::document::Document;
use super::setting_source::SERVER_START;
use super::shown::Shown;
use super::yaml::Node;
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
pub(super) fn note_compose_includes(documents: &[Document], lines: &[Line], facts: &mut Facts) {
    let roots = || documents.iter().map(|document| &*document.root);
    let mut items = roots().flat_map(|root| root.items_at("include")).peekable();
    if items.peek().is_none() {
        return;
    }
    let files = roots().filter(|root| root.get("services").is_some());
    let shown = BTreeSet::from_iter(files.flat_map(|root| names_in_heading(lines, root.line)));
    let is_shown = |path: &Node| path.text().rsplit('/').next().is_some_and(|name| shown.contains(name));
    // An item is a path, or a map with one or several.
    let is_unseen = |item: &&Node| match item.get("path").unwrap_or(item) {
        path if path.is_text() => !is_shown(path),
        paths => !paths.children().all(is_shown),
    };
    if let Some(item) = items.find(is_unseen) {
        facts.cannot_see(OF_BROKERS, item.line, "this includes a file that may have further brokers or controllers.");
    }
}

/// The names in the comment or the command right above a line, as in `# kafka.yml` or `$ cat kafka.yml`.
fn names_in_heading(lines: &[Line], number: usize) -> impl Iterator<Item = &str> {
    const MAX_LINES: usize = 3;
    let (above, rest) = lines.split_at(lines.partition_point(|line| line.number < number));
    let above = above.iter().rev().take(MAX_LINES).filter(|line| rest.first().is_some_and(|it| it.is_in_file_of(line)));
    above.flat_map(|line| values::names(values::beginning(&line.text))).map(|(_, name)| name)
}

/// An overlay leaves the workloads to its bases, which the text has only if it has a workload.
pub(super) fn note_kustomize_bases(documents: &[Document], facts: &mut Facts) {
    let roots = || documents.iter().map(|document| &*document.root);
    let overlays =
        roots().filter(|root| root.text_at("kind") == "Kustomization" || root.get("configmapgenerator").is_some());
    let mut bases =
        overlays.flat_map(|root| ["resources", "bases", "components"].map(|key| root.line_of(key))).flatten();
    if let Some(line) = bases.next()
        && !roots().any(|root| ["StatefulSet", "Deployment", "Kafka", "KafkaTopic"].contains(&root.text_at("kind")))
    {
        facts.cannot_see_anything(line, INCLUDED);
    }
}

/// The lines of commands and source code. A container's command is judged with the container.
fn outside_documents(lines: &[Line]) -> impl Iterator<Item = &Line> {
    lines.iter().filter(|line| !line.commented && !line.is_in_document)
}

/// For the commands and units that start a broker.
pub(super) fn note_start_commands(lines: &[Line], shown: &Shown, facts: &mut Facts) {
    let signs = phrases!([SERVER_START, "--env-file", "EnvironmentFile=", ":/mnt/shared/config"]);
    let mut commands = outside_documents(lines).filter(|line| signs.any_in(&line.text)).peekable();
    if commands.peek().is_none() {
        return;
    }
    let file_in = |line: &'_ Line| {
        let file = regex!(r"(?:^| )(/\S*(?:server|broker|controller|kafka)[\w-]*\.properties)");
        line.text.contains(".properties").then(|| Some(file.captures(values::beginning(&line.text))?[1].to_string()))?
    };
    // The files that a heading or a command such as `cat` names.
    let named = BTreeSet::from_iter(lines.iter().filter(|line| !line.text.contains(SERVER_START)).filter_map(file_in));
    let is_unseen = |line: &&Line| {
        let has_arguments = regex!(r#"\.properties\b.* "?\$"#).is_match(values::beginning(&line.text));
        let has_other_file = !named.is_empty() && file_in(line).is_some_and(|file| !named.contains(&file));
        !shown.has_properties && !shown.has_variables
            || line.text.contains(SERVER_START) && (has_arguments || has_other_file)
    };
    if let Some(line) = commands.find(is_unseen) {
        facts.may_load(OF_BROKERS, line.number, INCLUDED);
    }
}

/// For a producer's command or code.
pub(super) fn note_loaded_files(lines: &[Line], facts: &mut Facts) {
    let outside = || outside_documents(lines);
    let of_commands = outside().filter(|line| line.text.contains("--producer.config")).map(|line| line.number);
    let Sources { files, others } = code_source::sources(&Vec::from_iter(outside()));
    // Each client's file in the text can stand for one that is loaded.
    let client_files = outside().filter(|line| line.text.starts_with("bootstrap.servers=")).count();
    let unseen_file = of_commands.take(1).chain(files).nth(client_files);
    if let Some(line) = unseen_file.into_iter().chain(others).min() {
        facts.may_load(OF_PRODUCERS, line, INCLUDED);
    }
}
