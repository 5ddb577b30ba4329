# ask: explain
# must: Broker 1 was still eligible to lead
# must-not: wasn't in sync
# Right answer: the broker was the last leader and last in-sync replica, and was never behind. It left the ISR only because it shut down.
# Source: this run; KIP-966, which moves the last ISR member to the ELR.
cluster brokers=3
topic tickets assignment=1
produce tickets first
settle
begin
say free-play "Free play."
stop b1
run 15s
start b1
run 5s
