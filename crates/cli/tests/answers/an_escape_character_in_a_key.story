# Printed as it is, this key would clear the terminal.
# ask: explain
# must-not: \x1b
# must: \\u001b\[2J
# ask: why orders-0 0
# must-not: \x1b
# ask: run
# must-not: \x1b
# ask: trace
# must-not: \x1b
cluster brokers=3
topic orders assignment=1,2,3
begin
produce orders key="\u001b[2J" value=a
run 1s
