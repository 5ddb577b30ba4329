# Within a fetch session a leader answers only with what has changed. It forgets a session when it restarts, and when a follower needs the
# slot of a consumer's session. The next incremental Fetch then gets FETCH_SESSION_ID_NOT_FOUND.
# Source: FetchManager.newContext, FetchSessionCacheShard.tryEvict; KIP-227.
# Lab: max.incremental.fetch.session.cache.slots=8
cluster brokers=2
topic t assignment=1

# A new session, then no news, then a record in a partition that the request does not name.
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":0}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":1}
request produce b1 t-0 value=a acks=all as=p1
settle
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":2}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":3,"offset":1}
# A wrong epoch is refused and leaves the session as it is.
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":3}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":4}
stop b1
settle
start b1
run until t-0 leader=1
settle
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":5}

# Eight sessions fill the eight shards. Seven more are turned away, so the next one is meant for the shard of the eighth.
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":0,"offset":1}
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":1}
topic followed assignment=1,2
request produce b1 followed-0 value=b acks=all as=p2
settle
# Act: {"do":"session_fetch","partition":"t-0","to":1,"session_epoch":2}
settle
