server=localhost:9092
run() { tool=kafka-$1.sh; shift; set -- "$tool" --bootstrap-server "$server" "$@"; echo "\$ $*"; "$@"; }
{ run topics --describe
  run broker-api-versions | grep '(id: '
  run metadata-quorum describe --replication
  run features describe
  run consumer-groups --describe --all-groups
} > cluster.txt 2>&1
