//! Lines of a story (a scenario that the playground plays) that reproduce a cause of consumer lag on the pasted
//! cluster. A paste has no records, so the story gives each partition a few.

use paste::group::PartitionName;

use super::cause::Cause;
use crate::story::caption;

/// A story line that waits longer than a group's first rebalance and an automatic commit together.
const WAIT_LINE: &str = "run 12s\n";

/// `end` is the log end offset in the story. `None` if the cause cannot be played, or the group name is not a plain
/// word of at most 60 characters.
pub(super) fn lines(group: &str, (topic, number): &PartitionName, end: i64, cause: Cause) -> Option<String> {
    let partition = format!("{topic}-{number}");
    // A caption, which highlights the partition.
    let say = |id, headline, text| format!("{}focus {partition}\n", caption(id, headline, text));
    let produce = |from| format!("produce {topic} partition={number} value=new count=2 from={from}\n");
    let transaction =
        format!("producer writer transactional.id=writer\ntransaction begin writer\n{}", produce("writer"));
    // `auto_commit` is the member's enable.auto.commit; `scene` is played after it has joined and read to the end.
    let (auto_commit, scene) = match cause {
        // The transaction has two records, so `end + 2` is the offset of its marker.
        Cause::Marker => (
            false,
            format!(
                "{transaction}transaction commit writer\n{WAIT_LINE}commit {partition} offset={} by=member\nrun 1s\n",
                end + 2
            ) + &say("answer", "Every record is read, and the lag is 1.", cause.words().1),
        ),
        Cause::NoMember => (
            true,
            format!("close member\nrun 1s\nproducer writer\n{}run 1s\n", produce("writer"))
                + &say(
                    "answer",
                    "The member has left, and the log grows.",
                    "The saved offset stays until a member returns.",
                ),
        ),
        Cause::NeverCommitted => (
            false,
            format!("producer writer\n{}run 1s\n", produce("writer"))
                + &say("answer", "It reads on, and saves nothing.", cause.words().1),
        ),
        Cause::Hanging | Cause::StandsStill | Cause::Behind => (
            true,
            format!("{transaction}{WAIT_LINE}")
                + &say(
                    "answer",
                    "One way to stand still: an open transaction.",
                    "The member stops at the last stable offset. Lag is counted up to the high watermark.",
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
    let is_plain = group.len() <= 60 && group.chars().all(paste::is_name_character);
    let settings =
        format!("isolation.level=read_committed auto.offset.reset=earliest enable.auto.commit={auto_commit}");
    is_plain.then(|| {
        say("question", "This is your cluster, with a few assumed records.", "One member stands in for your group.")
            + &format!("consumer member group.id={group} {settings}\nsubscribe {topic} by=member\n{WAIT_LINE}")
            + &say(
                "joined",
                "The member has read to the end.",
                "Lag is counted from the group's saved offset, not from this position.",
            )
            + &scene
    })
}
