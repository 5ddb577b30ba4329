# The only log directory fails at the append that does not fit, and the broker halts. Its records stay.
# Source: LogManager.handleLogDirFailure ("Shutdown broker because all log dirs … have failed").
cluster brokers=2
topic t assignment=1,2
producer app
capacity b2 2.5MB
begin
produce t k{n} count=3 size=1MB from=app
run until b2 disk=full
expect b2 state=down
expect b2.t-0 log=k0,k1
run until app acknowledged=3
expect t-0 isr=1
start b2
expect b2 state=down disk=full
# A little more space lets it start, but the same append halts it again.
capacity b2 2.9MB
start b2
expect b2 disk=ok
run until b2 disk=full
capacity b2 off
start b2
run until t-0 isr=1,2
