### The words of the functions that every message may call:
###
###   DURATION($micros)               450 µs · 1.2 ms · 31.2 s · 4 min 12 s
###   CLOCK($micros)                  12.500, seconds since the story began
###   OFFSETS($first, $count)         offset 42 · offsets 42–44
###   NODE($name)                     b1 → broker 1, c1 → controller 1, shop → “shop”, producer → the producer
###   NODE($names)                    brokers 1 and 2 · broker 1, controller 1 and “shop”
###   SUBJECT($names)                 the same at the start of a sentence: Broker 1 · Client shop · The producer
###   SPELLED($count)                 a count at the start of a sentence: Three · 42
###   CAPITALIZE($text)               brokers 1 and 2 → Brokers 1 and 2; never for text that starts with a user's word
###   IDENTIFIER($name)               _FATAL → FATAL, to select by a name that cannot be the key of a variant
###   $list                           1, 2, 3 · none
###   AND($list)                      1, 2 and 3
###   JOIN($list, separator: "; ")    1; 2; 3
###   COUNT($list)                    3

format-microseconds = { $value } µs
format-milliseconds = { $value } ms
format-seconds = { $value } s
format-minutes = { $seconds ->
    [0] { $minutes } min
   *[other] { $minutes } min { $seconds } s
}
format-offsets = { $count ->
    [1] offset { $first }
   *[other] offsets { $first }–{ $last }
}
format-broker = broker { $id }
format-brokers = brokers { $ids }
format-controller = controller { $id }
format-controllers = controllers { $ids }
# A client's name is often an ordinary word, as in: the write from “writer”.
format-client = { $name ->
    [producer] the producer
    [consumer] the consumer
   *[other] “{ $name }”
}
format-clients = { $names ->
    [producer] The producer
    [consumer] The consumer
   *[other] { $count ->
        [1] Client { $names }
       *[other] Clients { $names }
    }
}
format-spelled = { $count ->
    [1] One
    [2] Two
    [3] Three
    [4] Four
    [5] Five
    [6] Six
    [7] Seven
    [8] Eight
    [9] Nine
    [10] Ten
    [11] Eleven
    [12] Twelve
    [13] Thirteen
    [14] Fourteen
    [15] Fifteen
    [16] Sixteen
    [17] Seventeen
    [18] Eighteen
    [19] Nineteen
    [20] Twenty
   *[other] { $count }
}
format-and = { $others } and { $last }
format-empty-list = none
