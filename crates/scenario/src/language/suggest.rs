//! "Did you mean …?" for a mistyped word, or one from another tool's vocabulary.

use super::spelling::keyword;

/// Words of the story language, each with the synonyms that people type instead, separated by spaces. A word is
/// suggested only if the caller lists it as known.
const SYNONYMS: &[(&str, &str)] = &[
    ("crash", "kill fail die down destroy"),
    ("stop", "shutdown halt terminate"),
    ("start", "boot up recover revive launch"),
    ("roll", "restart reboot bounce"),
    ("pause", "freeze suspend hang"),
    ("resume", "unpause unfreeze continue"),
    ("produce", "send write publish put append"),
    ("consume", "read poll fetch subscribe assign"),
    ("run", "wait sleep tick advance play"),
    ("run until", "until await"),
    ("expect", "assert check verify should"),
    ("cut", "partition disconnect block"),
    ("bandwidth", "throughput speed"),
    ("config broker", "throttle quota"),
    ("capacity", "disk disk-size space fill"),
    ("heal", "reconnect connect restore repair"),
    ("slow", "delay latency"),
    ("lose", "drop"),
    ("lose-disk", "wipe format"),
    ("say", "echo caption note"),
    ("topic", "create create-topic"),
    ("delete-topic", "delete remove"),
    ("cluster", "broker brokers"),
    ("reassign", "move migrate"),
    ("config topic", "set alter configure"),
    ("describe", "show status list"),
    ("replication-factor", "rf replicas replication copies"),
    ("min.insync.replicas", "min-isr min.isr min_isr minisr"),
    ("hw", "hwm high-watermark highwatermark watermark"),
    ("leo", "log-end-offset end-offset"),
    ("epoch", "leader-epoch term"),
    ("acknowledged", "acked"),
    ("max", "timeout within"),
    ("running", "up alive online"),
    ("down", "dead crashed stopped offline"),
];

/// "did you mean `crash`?", if one of the known words is near enough.
pub fn did_you_mean(typed: &str, known: &[&str]) -> Option<String> {
    let typed = keyword(typed);
    let distance = |word: &str| {
        let word = keyword(word);
        if SYNONYMS.iter().any(|(language_word, synonyms)| {
            *language_word == word && synonyms.split(' ').any(|synonym| synonym == typed)
        }) {
            return Some(0);
        }
        let edits = strsim::osa_distance(&typed, &word);
        let is_prefix = typed.len() > 3 && word.starts_with(&typed);
        // Near enough is one edit for every three characters, at most four, or a prefix of at least four characters.
        (edits <= (typed.len() / 3).min(4) || is_prefix).then_some(edits)
    };
    let mut nearest = None;
    for word in known {
        if let Some(edits) = distance(word)
            && nearest.is_none_or(|(fewest, _)| edits < fewest)
        {
            nearest = Some((edits, word));
        }
    }
    nearest.map(|(_, word)| format!("did you mean `{word}`?"))
}
