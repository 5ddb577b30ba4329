# Retold from https://github.com/getsentry/self-hosted/issues/3258:
# why does the disk fill although retention.bytes is set?
# ask: why b1
# must: exceeds retention\.bytes \(2 MB\), but
# must: every 5 min \(log\.retention\.check\.interval\.ms\)
cluster brokers=1
topic replays assignment=1 retention.bytes=2000000 segment.bytes=1048576
capacity b1 6MB
begin
produce replays r{n} count=12 size=900KB rate=1
run 30s
