# The limit of a message is checked before that of a segment.
cluster brokers=1
topic t assignment=1 max.message.bytes=2000000 segment.bytes=1048576
request produce b1 t-0 key=a size=1500KB as=segment
request produce b1 t-0 key=b size=2500KB as=message
request produce b1 t-0 key=c size=1MB as=fits
request produce b1 t-0 key=d{n} count=2 size=600KB as=pair
settle
