# A producer raises its epoch. The next leader gets batches of the old epoch, a retry, and a gap in the sequence.
cluster brokers=2
topic t assignment=1,2
request produce b1 t-0 key=a producer-id=7 sequence=0
settle
request produce b1 t-0 key=b producer-id=7 producer-epoch=1 sequence=0
settle
stop b1
settle
request produce b2 t-0 key=c producer-id=7 sequence=1
request produce b2 t-0 key=b producer-id=7 producer-epoch=1 sequence=0
request produce b2 t-0 key=d producer-id=7 producer-epoch=1 sequence=2
request produce b2 t-0 key=e producer-id=7 producer-epoch=2 sequence=1
settle
