# auto.offset.reset takes by_duration:PnDTnHnMn.nS beside earliest, latest and none.
# Source: AutoOffsetResetStrategy.fromString, Validator; KIP-1106
cluster brokers=1
topic orders assignment=1
begin
consumer reader auto.offset.reset=by_duration:PT1H
