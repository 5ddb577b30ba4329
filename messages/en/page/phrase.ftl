### The functions of ../format.ftl, for a value that is shown by itself.

duration = { DURATION($micros) }
offsets = { OFFSETS($first, $count) }
list = { $items }
nodes = { NODE($names) }
capitalNodes = { CAPITAL_NODE($names) }
allOf = { AND($items) }
