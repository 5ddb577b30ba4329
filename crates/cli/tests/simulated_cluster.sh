#!/bin/sh
# Stands in for Kafka's tools, `sleep` and `restart-broker`, by the name that it is called with.
# The file `clock` has the simulated seconds. Each line of `restarts` has a broker's id, and the times at which it
# stops, is listed again, and is back in the ISR. restart_script.rs sets the variables in capitals.

read -r now < clock
pass() { now=$((now + $1)); echo "$now" > clock; }
# Whether broker $1 is seen to be between its stop and the event $2.
before() {
  while read -r node stops listed in_sync; do
    case $2 in listed) end=$listed ;; in_sync) end=$in_sync ;; leads) end=$((in_sync + REBALANCE)) ;; esac
    [ "$node" = "$1" ] && [ "$now" -ge $((stops + UNNOTICED)) ] && [ "$now" -lt "$end" ] && return
  done < restarts
  return 1
}
row() {
  isr= leader=
  for id in $2 $3 $4; do before "$id" in_sync || isr=${isr:+$isr,}$id; done
  for id in $2 $3 $4; do before "$id" leads || leader=${leader:-$id}; done
  # Otherwise the broker that came back first has taken over.
  while read -r id _; do before "$id" in_sync || leader=${leader:-$id}; done < restarts
  printf '\tTopic: orders\tPartition: %s\tLeader: %s\tReplicas: %s\tIsr: %s\tElr: \tLastKnownElr: \n' \
    "$1" "${leader:-none}" "$2,$3,$4" "$isr"
}

case ${0##*/} in
sleep) pass "$1" ;;
restart-broker)
  [ "$1" = "$FAILING" ] && exit 1
  stops=$((now + DELAY))
  echo "$1 $stops $((stops + DOWNTIME)) $((stops + DOWNTIME + RECOVERY))" >> restarts
  pass $((DELAY + RETURNS_AFTER)) ;;
*)
  pass 2
  if [ "$now" -ge "$OUTAGE_FROM" ] && [ "$now" -lt "$OUTAGE_TO" ]; then
    echo 'org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment.'; exit 1
  fi
  case ${0##*/} in
  kafka-topics.sh)
    printf 'Topic: orders\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: min.insync.replicas=%s\n' "$MIN_ISR"
    row 0 1 2 3; row 1 2 3 1; row 2 3 1 2
    if [ "$SOLE_REPLICA" != none ]; then
      printf 'Topic: notes\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n'
      printf '\tTopic: notes\tPartition: 0\tLeader: %s\tReplicas: %s\tIsr: %s\n' "$SOLE_REPLICA" "$SOLE_REPLICA" "$SOLE_REPLICA"
    fi ;;
  kafka-broker-api-versions.sh)
    for id in $(seq "$BROKERS"); do
      if [ "$id" = "$UNREACHABLE" ]; then versions='ERROR: org.apache.kafka.common.errors.DisconnectException'; else versions='('; fi
      before "$id" listed || echo "node$id:9092 (id: $id rack: null isFenced: false) -> $versions"
    done ;;
  kafka-metadata-quorum.sh)
    printf 'NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus\n'
    printf '%s\t7\t0\t1770000000500\t1770000000500\t%s\n' 91 Leader 92 Follower 93 Follower 1 Observer 2 Observer 3 Observer ;;
  esac ;;
esac
