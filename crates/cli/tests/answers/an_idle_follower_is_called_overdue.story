# ask: why orders-0
# must: count from when it was last caught up
# must-not: already passed
# An idle follower is caught up at each of its fetches. Source: Replica.updateFetchStateOrThrow.
cluster brokers=3
topic orders assignment=1,2,3
produce orders A
run 60s
