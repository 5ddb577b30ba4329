### A sweep: bars that show what becomes of the records for every moment of one act. A recording has no engine, so its
### sentences are labels.

# On a bar, where there is little space.
outcomes =
    .lost = lost
    .duplicated = stored twice
    .reordered = out of order
    .failed = error
    .undecided = undecided
    .safe = safe
    .impossible = not possible
verdicts =
    .lost = Lost.
    .duplicated = Stored twice.
    .reordered = Out of order.
    .failed = Send failed.
    .undecided = Undecided.
    .safe = Safe.
    .impossible = Not possible.

# The ids are those of crates/explain/src/sweep.rs.
reason = { $reason ->
    [lost-after-answer] The producer got an acknowledgement for { $record }, but the final leader doesn’t have it.
    [lost-without-answer] The final leader doesn’t have { $record }. The producer didn’t ask for an acknowledgement, so it never finds out.
    [duplicated] The producer resends { $record }, and it ends up in the log more than once.
    [reordered] Because of a retry, an earlier record from the same producer is stored after { $record }.
    [failed] The producer gets an error for { $record }.
    [failed-but-stored] The producer gets an error for { $record }, even though the record is in the log.
    [leaderless] The partition ends up with no leader. Whether { $record } survives depends on the next election.
    [unanswered] When the run ends, the producer still has no response for { $record }.
    [uncommitted] When the run ends, { $record } counts as sent but is not committed.
    [deduplicated] The producer resends { $record }. The leader recognises the duplicate and doesn’t store it again.
    [retried] The producer resends { $record }, and it is stored only once.
    [stored] { $record } is stored once, on the first attempt.
    [nothing-sent] No records are sent, so none are lost.
   *[impossible] With this timing, one of the story’s actions cannot be carried out.
}
withOthers = { $others ->
    [1] { $sentence } One other record has the same outcome.
   *[other] { $sentence } { $others } other records have the same outcome.
}

# The moment of the act, counted from the start of the bars.
after = after { DURATION($time) }
afterMark = after { DURATION($time) }: { $mark }

outcomeLabel = Outcome
setting = Setting
# A bar for screen readers.
bar = { $label }: { JOIN($spans, separator: "; ") }.
span = { $outcome } from { DURATION($from) } to { DURATION($to) }
