# On a new disk a dynamic voter is an observer, until it is removed and added again.
# Source: AddVoterHandler, RemoveVoterHandler; KIP-853.
cluster brokers=3 controllers=3 kraft.version=1
topic t assignment=1,2,3
settle
begin
lose-disk c3
start c3
settle
expect c3 role=observer
add-voter c3 as=early
settle
expect early error=DUPLICATE_VOTER
remove-voter c3
settle
expect quorum voters=c1,c2
run 1s
add-voter c3 as=added
settle
expect added error=NONE
expect c3 role=follower
crash c1
settle
expect quorum state=active
