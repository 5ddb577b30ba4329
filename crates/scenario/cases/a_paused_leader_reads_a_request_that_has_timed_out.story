# The first attempt is in broker 1's socket when the producer closes the connection.
# Source: observed on 4.3.1; docs/trust.md describes the measurement.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer acks=1 request.timeout.ms=3000
produce orders A
settle
begin
pause b1
produce orders D
run 5s
resume b1
run 6s
expect orders-0 log=A,D,D
