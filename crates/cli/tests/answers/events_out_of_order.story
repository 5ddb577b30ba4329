# Once wrong: The events under a caption have no times and are not in order: broker 2 "ceased to lead" before it "was
# elected". Right: elected, then ceased to lead.
# ask: explain
# must-not: Broker 2 lost leadership[\s\S]*Broker 2 was elected
# must: Broker 2 was elected[\s\S]*Broker 2 lost leadership
cluster brokers=2
topic logs assignment=1,2
capacity b1 b2 2.5MB
begin
produce logs l{n} count=3 size=1MB
run 40s
expect logs-0 leader=none
