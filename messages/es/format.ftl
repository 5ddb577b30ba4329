# en: 563c20dd
format-microseconds = { $value } µs
# en: 4d4dd4aa
format-milliseconds = { $value } ms
# en: 93f4f9d5
format-seconds = { $value } s
# en: 079569f0
format-minutes = { $seconds ->
    [0] { $minutes } min
   *[other] { $minutes } min { $seconds } s
}
# en: f762c488
format-offsets = { $count ->
    [1] offset { $first }
   *[other] offsets { $first }–{ $last }
}
# en: e3e4cc10
format-broker = el broker { $id }
# en: c339c0b4
format-brokers = los brokers { $ids }
# en: d71b3894
format-controller = el controlador { $id }
# en: f5e7761b
format-controllers = los controladores { $ids }
# en: 1eaee93f
format-client = { $name ->
    [producer] este productor
    [consumer] este consumidor
   *[other] «{ $name }»
}
# en: 2acc0676
format-clients = { $names ->
    [producer] El productor
    [consumer] El consumidor
   *[other] { $count ->
        [1] El cliente { $names }
       *[other] Los clientes { $names }
    }
}
# en: 49133fb0
format-spelled = { $count }
# en: fd57870c
format-and = { $others } y { $last }
# en: c0b3ff30
format-empty-list = ninguno
