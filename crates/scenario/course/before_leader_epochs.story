# A follower's high watermark lags behind the leader's, so it isn't a safe place to truncate.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
rule truncation-by-epoch off
produce orders value=new
run until producer acknowledged=2

begin
challenge "Lose a committed record with every disk intact." "As in Kafka before 0.11, followers truncate their logs to their own high watermark after each election. Record B was committed a moment ago." shortest=true
move "crash b1" "Crash broker 1" limit=1 mistake="The followers learn the new high watermark with their next fetch, within half a second."
move "crash b2" "Crash broker 2" limit=1
move "crash b3" "Crash broker 3" limit=1 mistake="A broker that is down doesn't truncate anything. One has to be running, and following a leader that never responds."
goal "An acknowledged record is lost" "producer lost=1.."
hint "The followers have B, but won't learn that it is committed for another half a second."
hint "After the first election, a follower truncates B. Make sure that it can't fetch B again and that it is elected next."
hint "Crash brokers 1 and 2 before any time passes, and then wait."
solution "crash b1; crash b2; run 25s"
trap "run 2s; crash b1; crash b2"
closing "A follower's high watermark is one fetch behind, so truncating to it can discard committed records. Today, a follower asks the leader where its last leader epoch ended, and truncates only the records that differ."
