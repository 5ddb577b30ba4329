# A follower can't fetch. Healing its link ends the stall, and so does its removal from the ISR after 30 to 45 s.
# ask: why orders-0
# must: To fix this, reconnect the link\.\s+Otherwise, this will resolve on its own in about [123]\d s, after broker 3 is dropped
# must-not: No fix was found
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=all
settle
slow b1-b2 by=170ms
slow b1-b3 by=190ms
slow b2-b3 by=180ms
begin
produce orders key=a{n} value=order rate=15 endless=true from=shop
run 3s
cut b1-b3
run 15s
