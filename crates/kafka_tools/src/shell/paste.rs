//! Strips what surrounds a command that is copied from a terminal, a web page or a chat: prompts, fences, wrappers and paths.

use std::sync::LazyLock;

use scenario::language::token::is_invisible;

use crate::kafka::is_kafka_program;
use crate::pattern::{Fuel, Pattern, Syntax};
use crate::properties::is_listed;
use crate::text::{base_name, is_name_char, split_while};

/// Matches prompts such as these:
/// `$ `, `user@host:~$ `, `[root@host bin]# `, `bash-5.1$ `, `me@mac kafka % `, `C:\kafka>`, `PS C:\kafka> `
static PROMPT: LazyLock<Pattern> = LazyLock::new(|| {
    let source = r"[ \t]*((\[[^\]]+\]|[\w.-]+@[\w.-]+([: ]\S* ?)?|(ba)?sh-[\d.]+|I have no name!@\S+|([\w.-]+:)?[~/][\w/.-]* ?)[$#%] |[$%❯➜] |(PS )?[A-Z]:\\[^>]*>)";
    Pattern::new(source, Syntax::Java, false).expect("the pattern is valid")
});

/// Programs that run another command somewhere else or in another way.
const WRAPPERS: &str = "docker docker-compose podman nerdctl kubectl k oc sudo ssh env time watch winpty exec sh bash";

/// The text after the prompt that it begins with; `None` if it has none.
pub fn after_prompt(text: &str) -> Option<&str> {
    let line = text.split('\n').next().unwrap_or_default();
    PROMPT.prefix(line, &mut Fuel(100_000)).ok()?.map(|length| &text[length..])
}

pub fn strip_prompt(text: &str) -> &str {
    after_prompt(text).unwrap_or(text)
}

/// The rest of the line, if its first word contains `kafka-`, as `bin/kafka-topics.sh` does.
pub fn after_kafka_word(line: &str) -> Option<&str> {
    let (word, rest) = split_while(line, |c| !c.is_whitespace());
    word.contains("kafka-").then_some(rest)
}

/// Removes invisible characters, carriage returns, Markdown's fences and backticks, and root's prompt.
pub fn clean(pasted: &str) -> String {
    let text = pasted.replace(is_invisible, "").replace("\r\n", "\n").replace('\r', "\n");
    let is_fence =
        |line: &&str| line.trim().strip_prefix("```").is_some_and(|language| language.chars().all(is_name_char));
    let text: String = text.split_inclusive('\n').filter(|line| !is_fence(line)).collect();
    let text = text.trim();
    let in_backticks = text.strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
    let text = in_backticks.filter(|inner| !inner.contains('`')).unwrap_or(text);
    // "# " is root's prompt only before a lone command. In a script it comments out a line, which must not run.
    let mut lines = text.split('\n');
    let calls_tool =
        lines.next().and_then(|first| first.split_once("kafka-")).is_some_and(|(_, rest)| rest.contains(' '));
    let mut others = lines.map(|line| line.trim_start_matches([' ', '\t', '>']));
    let is_lone = others.all(|line| line.is_empty() || line.starts_with('-'));
    text.strip_prefix("# ").filter(|_| calls_tool && is_lone).unwrap_or(text).into()
}

/// A program's name without its path and extension: `kafka-topics` for `bin/kafka-topics.sh`.
pub fn program_name(word: &str) -> String {
    let name = base_name(word).to_ascii_lowercase();
    match name.rsplit_once('.') {
        Some((stem, "sh" | "bat" | "cmd" | "exe")) => stem.into(),
        _ => name,
    }
}

pub enum Unwrapped<'a> {
    Words(&'a [String]),
    /// What `bash -c` or `ssh` was given.
    Script(&'a str),
}

/// The command inside `docker exec …` and the like.
pub fn unwrap(words: &[String]) -> Unwrapped<'_> {
    if words.first().is_none_or(|first| !is_listed(WRAPPERS, &program_name(first))) {
        return Unwrapped::Words(words);
    }
    // The words after `--`, or else after the wrapper's name.
    let inner = &words[words.iter().position(|word| word == "--").unwrap_or(0) + 1..];
    // Whether the word at `index` comes right after one of these blank-separated flags.
    let follows = |index: usize, flags: &str| index > 0 && is_listed(flags, &inner[index - 1]);
    let has_blank = |index: usize| inner[index].contains(char::is_whitespace);
    if let Some(script) = (0..inner.len()).find(|index| follows(*index, "-c -lc") && has_blank(*index)) {
        return Unwrapped::Script(&inner[script]);
    }
    // Containers and namespaces have names like kafka-1 and kafka-cluster, so the tool is looked for from the right.
    let tool = (0..inner.len()).rfind(|index| {
        !has_blank(*index)
            && is_kafka_program(&program_name(&inner[*index]))
            && !follows(*index, "--topic --bootstrap-server --entity-name --group")
    });
    // Failing that, one word may hold a whole command, as in `ssh host "kafka-topics --list"`.
    let calls_tool = |word: &&String| word.split_once("kafka-").is_some_and(|(_, rest)| rest.contains(" -"));
    match (tool, inner.iter().find(calls_tool)) {
        (Some(tool), _) => Unwrapped::Words(&inner[tool..]),
        (None, Some(script)) => Unwrapped::Script(script),
        (None, None) => Unwrapped::Words(words),
    }
}
