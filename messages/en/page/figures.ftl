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
    .failed = An error.
    .undecided = Undecided.
    .safe = Safe.
    .impossible = Not possible.

# The ids are those of crates/explain/src/sweep.rs.
reason = { $reason ->
    [lost-after-answer] The producer was told that { $record } is written, but in the end the leader has no { $record }.
    [lost-without-answer] In the end the leader has no { $record }. The producer asked for no answer, so it never finds out.
    [duplicated] The producer sends { $record } again, and the log has it more than once.
    [reordered] A retry puts an earlier record of the same producer after { $record }.
    [failed] The producer is told that sending { $record } has failed.
    [failed-but-stored] The producer is told that sending { $record } has failed, but the log has it.
    [leaderless] In the end the partition has no leader. The next election decides about { $record }.
    [unanswered] In the end the producer has no answer for { $record }.
    [uncommitted] In the end { $record } counts as sent, but it is not committed.
    [deduplicated] The producer sends { $record } again. The leader recognises it, and keeps one.
    [retried] The producer sends { $record } again, and the log has it once.
    [stored] { $record } is stored once, at the first try.
    [nothing-sent] No record is sent, and none is lost.
   *[impossible] At this moment one of the story’s acts cannot be carried out.
}
withOthers = { $others ->
    [1] { $sentence } One more record has this outcome.
   *[other] { $sentence } { $others } more records have this outcome.
}

# The moment of the act, counted from the start of the bars.
after = after { DURATION($time) }
afterMark = after { DURATION($time) }: { $mark }

outcomeLabel = Outcome
setting = Setting
# A bar for screen readers.
bar = { $label }: { JOIN($spans, separator: "; ") }.
span = { $outcome } from { DURATION($from) } to { DURATION($to) }
