//! Adds to a caption what has happened to log directories, compacted logs and missing topics since the act.

use view::event::consequence::Kind;

use super::caption::Caption;
use super::changes;
use super::situation::Situation;

/// These change no leader or ISR by themselves, so no other caption tells of them.
const TOLD: [Kind; 8] = [
    Kind::DirectoryFailed,
    Kind::DirectoryUnreported,
    Kind::TombstoneMissed,
    Kind::MarkerMissed,
    Kind::AutoCreated,
    Kind::AutoCreationRefused,
    Kind::DirectoryChanged,
    Kind::Compacted,
];

/// One sentence, for the most important of them.
pub fn add_to(caption: &mut Caption, situation: &Situation<'_>) {
    let told = situation.consequences.iter().filter(|one| TOLD.contains(&one.kind));
    if let Some(first) = told.min_by_key(|one| (one.kind, one.position)) {
        caption.text.push(changes::sentence(situation, first, &first.partition.into_iter().collect()));
    }
}
