//! Lines of a story that reproduce a cause of consumer lag on the pasted cluster. A paste has no records, so the story
//! gives each partition a few.

use paste::group::PartitionName;

use super::cause::Cause;
use crate::story::caption;

/// A story line that waits longer than a group's first rebalance and an automatic commit together.
const WAIT_LINE: &str = "run 12s\n";

/// A longer group name is not written into a story.
const MAX_GROUP_NAME_LENGTH: usize = 60;

/// The story lines in which one member of `group` reads the partition to its end, and then runs into `cause`.
/// `log_end_offset` is the partition's when the story begins. `None` if this cause has no story, or if the group's name is
/// too long or has characters that a topic's name may not have.
pub(super) fn story_lines(
    group: &str,
    (topic, number): &PartitionName,
    log_end_offset: i64,
    cause: Cause,
) -> Option<String> {
    let partition = format!("{topic}-{number}");
    // A caption, which highlights the partition.
    let say = |id, headline, text| format!("{}focus {partition}\n", caption(id, headline, text));
    let produce = |from| format!("produce {topic} partition={number} value=new count=2 from={from}\n");
    let transaction =
        format!("producer writer transactional.id=writer\ntransaction begin writer\n{}", produce("writer"));
    // `auto_commit` is the member's enable.auto.commit; `scene` is played after it has joined and read to the end.
    let (auto_commit, scene) = match cause {
        // The transaction has two records, and its marker follows them. The member commits the offset of the marker.
        Cause::TransactionMarker => (
            false,
            format!(
                "{transaction}transaction commit writer\n{WAIT_LINE}commit {partition} offset={} by=member\nrun 1s\n",
                log_end_offset + 2
            ) + &say("answer", "Every record has been read, but the lag is 1.", cause.wording().explanation),
        ),
        Cause::NoMember => (
            true,
            format!("close member\nrun 1s\nproducer writer\n{}run 1s\n", produce("writer"))
                + &say(
                    "answer",
                    "The member has left, and the log keeps growing.",
                    "The committed offset won't advance until a member rejoins.",
                ),
        ),
        Cause::NeverCommitted => (
            false,
            format!("producer writer\n{}run 1s\n", produce("writer"))
                + &say("answer", "The member keeps reading, but never commits.", cause.wording().explanation),
        ),
        // An open transaction is one possible reason for each of these three.
        Cause::HangingTransaction | Cause::CommittedOffsetStuck | Cause::TrendUnknown => (
            true,
            format!("{transaction}{WAIT_LINE}")
                + &say(
                    "answer",
                    "An open transaction is one way to get stuck.",
                    "The member stops at the last stable offset, but lag is measured up to the high watermark.",
                )
                + &format!("transaction abort writer\n{WAIT_LINE}")
                + &say(
                    "ended",
                    "The transaction has ended, and the lag is gone.",
                    "The member skipped the aborted records and the marker.",
                ),
        ),
        _ => return None,
    };
    let is_name_usable = group.len() <= MAX_GROUP_NAME_LENGTH && group.chars().all(paste::is_name_character);
    let settings =
        format!("isolation.level=read_committed auto.offset.reset=earliest enable.auto.commit={auto_commit}");
    is_name_usable.then(|| {
        say("question", "This is your cluster, with a few sample records.", "A single member represents your group.")
            + &format!("consumer member group.id={group} {settings}\nsubscribe {topic} by=member\n{WAIT_LINE}")
            + &say(
                "joined",
                "The member has read to the end of the log.",
                "Lag is measured from the group's committed offset, not from this position.",
            )
            + &scene
    })
}
