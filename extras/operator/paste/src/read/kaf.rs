//! The output of `kaf group describe`: the group's name and state, a table of offsets under each topic's name, and the
//! members with their assignments.

use super::{Line, values};
use crate::facts::Facts;
use crate::group::{Offsets, Owner, Progress};

/// Reads the description that begins at the first line, and returns how many lines it has.
pub(super) fn read_group(lines: &[Line], facts: &mut Facts) -> Option<usize> {
    let name = lines[0].text.strip_prefix("Group ID:")?.trim();
    let group = facts.groups.entry(name.into()).or_default();
    // The last line that was only a name and a colon: a topic among the offsets, and a client among the members.
    let mut heading = "";
    let mut read_line = |text| -> Option<()> {
        match Vec::from_iter(str::split_whitespace(text))[..] {
            _ if !text.contains(char::is_alphanumeric) => {}
            ["State:", state] => group.set_state(state),
            ["Protocol:" | "Host:" | "Total" | "UserData:", ..] | ["Protocol", "Type:", ..] => {}
            ["Offsets:" | "Members:" | "Assignments:" | "Metadata:"] => {}
            ["Partition", "Group", "Offset", ..] | ["Topic", "Partitions"] => {}
            [name] => heading = name.strip_suffix(':')?,
            [topic, first, ..] if first.starts_with('[') => {
                for number in values::ids(text[topic.len()..].trim())? {
                    let progress = group.partitions.get_mut(&(topic.into(), number));
                    progress.into_iter().for_each(|progress| progress.owner = Owner::Member(heading.into()));
                }
            }
            [number, committed, end, _lag, ..] => {
                let offset = |cell: &str| cell.parse().ok().map(|offset: i64| (offset >= 0).then_some(offset));
                let now = Offsets { committed: offset(committed)?, end: offset(end)? };
                let partition = (values::name(heading)?.into(), values::number(number)?);
                group.record(partition, Progress { now, earlier: None, owner: Owner::Unknown });
            }
            _ => return None,
        }
        Some(())
    };
    Some(1 + lines[1..].iter().take_while(|line| read_line(line.text.as_str()).is_some()).count())
}
