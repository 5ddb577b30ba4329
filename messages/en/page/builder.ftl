### The form of "Your cluster" in which brokers and topics are edited by hand.

brokers = Brokers
topics = Topics
id = Id
rack = Rack
name = Name
partitions = Partitions
copies = Copies
minIsr = Min ISR
moreTopics = { $count } more topics are not listed here.
addBroker = Add a broker
addTopic = Add a topic
remove = Remove { $what }
fieldLabel = { $field } of { $what }
idTaken = Another broker has this id.
quorumSize = { $combined ->
    [true] { $count ->
        [1] { $count } controller inside the brokers
       *[other] { $count } controllers inside the brokers
    }
   *[false] { $count ->
        [1] { $count } controller
       *[other] { $count } controllers
    }
}

# The alternative to a `quorumSize`: the controllers of the paste or, if it has none, one that never fails.
asPasted = as pasted, or one that never fails
done = Done
