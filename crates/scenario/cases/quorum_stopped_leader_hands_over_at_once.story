# After a clean stop another controller is active within 0.7 s, in the next epoch.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
stop active
run until quorum state=active max=700ms
expect quorum epoch=2
settle
expect c1 state=down
