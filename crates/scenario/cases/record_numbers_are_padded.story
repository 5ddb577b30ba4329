# digits= pads record numbers, all at once and at a rate, and never cuts them.
cluster brokers=1
topic t
produce t a{n} first=9 count=2 digits=3
produce t b{n} first=9 count=92 digits=2 rate=1000
settle
expect t-0@0 key=a009
expect t-0@1 key=a010
expect t-0@2 key=b09
expect t-0@93 key=b100
