### The legend of the stage: what each symbol means.

title = Legend

# The marks of a busy cluster's tapes. The first four are also the entries of the tally.
tapes =
    .safe = Safe: acknowledged, committed, and on at least two brokers. On a broker that is down, it is grey.
    .waiting = Waiting: the producer has no acknowledgement yet. With acks=all, every record right of the line is waiting.
    .atRisk = At risk: acknowledged, but not committed yet or on one broker only, as happens with acks=1. Free play slows the network down. A real cluster has the same window of risk, but a much shorter one.
    .lost = Lost: a new leader has taken over without these records. The count stays beside the partition’s name.
    .line = The high watermark. Records pass it when every in-sync replica has them. It crosses only those replicas, and the top row.
    .told = The top row is the producer’s view: every record that it has sent, including those without an answer yet.
    .stalled = Stalled: records have waited for 2 s to be written or committed, or the leader rejects them. The line, its number and the partition’s name change colour, and a pause sign follows the number.
    .overflow = This many more records do not fit. The box is amber if most of them are at risk. A narrow column leaves out the plus sign.
    .behind = This replica is so many records behind its leader, and its log ends out of sight.
    .toCut = The leader does not have this many of the replica’s records. The replica truncates them when it next fetches.
    .leader = The partition’s leader, which also has an outline.
    .arrow = A follower fetches from the leader, and a dot is a response with records. A dashed arrow cannot get through, or is slowed.
meanings =
    .safe = A committed record. Its name is its key, or a letter, and the ruler above has its offset.
    .unsafe = Stored here, but not committed yet.
    .lost = A lost record.
    .diverging = The leader does not have it, so it will be cut.
    .water = Committed records stand in water, up to the high watermark. Consumers stop there.
    .fetch = The place for the next record. A follower fetches from here, and its fetch waits at the leader until there is a record.
    .inFlight = A record on its way.
    .isr = A replica in sync. The bar below the tokens is min.insync.replicas.
    .outOfSync = A replica that runs, but is not in sync. With too few in sync, the leader’s outline is amber too.
    .gauge = A timer, the use of a limited network, or the rates at which a log is written and copied.
    .disk = A disk, filled as far as it is used, with its replicas. A cross means that it has failed or is full.
    .split = A network split. A shaded box around brokers is a rack.
    .fold = A fold: this many records are not drawn. It is red if they are lost, and dashed if compaction has removed them.
    .eligible = A replica that is not in sync, but may lead (ELR).
    .hole = A hole: this log has later records, but none at this offset.
    .tile = In the whole cluster, a replica of partition 0. The leader is filled and has the star. An amber dot means under-replicated, ‖ stalled, and solid red that there is no leader. Arrows show the fetches of the outlined partition. Press a tile to see its logs.
# Marks that explain themselves when they are pointed at, and are not in the legend.
marks =
    .chip = A record that this client has sent or read. Blue is committed, outlined is not yet, and red is lost or refused.
    .offset = An offset: a record’s place in its partition’s log.
    .ownWatermark = The high watermark as far as this follower knows. It hears of it with its next fetch.
    .stable = The last stable offset. A read_committed consumer stops here.
    .position = A consumer’s place in the log: the offset that it reads next, or has saved.
    .truncated = This broker has cut these records off, to match the leader’s log.
    .tally = All records of the run. Safe: acknowledged, committed, and on at least two brokers. Waiting: not acknowledged yet. At risk: acknowledged, but not safe. Lost: gone for good.
    .fetchArrow = A follower fetches from its leader. Records travel against the arrow, in the answer.
    .arrow = The way that a client’s records go.
    .faultyArrow = This way is cut or slowed, or leads to a broker that is down.
