# Retold from https://github.com/helm/charts/issues/2648:
# why does the broker crash, with retention.bytes as large as its disk?
# ask: why b1
# must: within retention\.bytes \(5 MB\)
cluster brokers=1
topic logs assignment=1 retention.bytes=5000000
capacity b1 5MB
begin
produce logs l{n} count=8 size=900KB rate=1
run 20s
