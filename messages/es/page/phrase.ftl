duration = { DURATION($micros) }
offsets = { OFFSETS($first, $count) }
list = { $items }
nodes = { NODE($names) }
capitalNodes = { CAPITAL_NODE($names) }
allOf = { AND($items) }
