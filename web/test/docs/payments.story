# Markdown would change this line: *stars*, a_b_c, 1 < 2 & "quotes" -- dashes.
cluster brokers=2
topic payments assignment=1,2

begin
say two "Two copies." "Broker 2 follows."
produce payments k1 acks=all
settle
expect payments-0 hw=1
