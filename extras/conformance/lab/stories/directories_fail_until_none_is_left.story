# With the metadata log elsewhere, the broker halts only when its last directory fails.
cluster brokers=2 log.dirs=/data/1,/data/2 metadata.log.dir=/metadata
topic s assignment=1,2
topic t assignment=1,2
settle
fail-disk b1 /data/1
settle
expect s-0 leader=2
expect t-0 leader=1
fail-disk b1 /data/2
settle
expect b1 state=down
