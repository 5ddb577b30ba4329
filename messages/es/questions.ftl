# en: 1073b120
ask-record = ¿Está confirmado { $record }, y por qué?
# en: 0908ac68
ask-readable = ¿Puede { NODE($consumer) } leer { $record }, y por qué?
# en: 19339871
ask-acknowledgement = ¿Qué se le dijo a su productor, y por qué?
# en: 3ea7048f
ask-loss = ¿Se perdió, o dónde está guardado?
# en: 8f61aebc
ask-duplicate = ¿Por qué está este registro más de una vez en el log?
# en: d9befe00
ask-order = ¿Por qué está este registro fuera de orden?
# en: fc2416e7
ask-latency = ¿Cuánto tardó esta escritura, y por qué?
# en: 8c971aff
ask-slowest-write = ¿Qué retrasó la escritura reciente más lenta de { NODE($producer) }?
# en: 2ad37d10
ask-writes = ¿Acepta escrituras { $partition }, y por qué?
# en: 709f8715
ask-placement = ¿Por qué están las réplicas de { $partition } en estos brokers?
# en: 92b6fbb1
ask-replica-placement = ¿Tiene el broker { $broker } una réplica de { $partition }, y por qué?
# en: 741e3fbb
ask-high-watermark = { $partition ->
    [none] ¿Por qué está ahí el high watermark?
   *[other] ¿Por qué está ahí el high watermark de { $partition }?
}
# en: 147a971f
ask-replica-high-watermark = { $partition ->
    [none] ¿Por qué está ahí el high watermark del broker { $broker }?
   *[other] ¿Por qué está ahí el high watermark de { $partition } en el broker { $broker }?
}
# en: 74fefaf2
ask-leadership = { $partition ->
    [none] ¿Quién lidera, y por qué no otro?
   *[other] ¿Quién lidera { $partition }, y por qué no otro?
}
# en: deda0f05
ask-membership = { $partition ->
    [none] ¿Está el broker { $broker } en el ISR, y por qué?
   *[other] ¿Está el broker { $broker } en el ISR de { $partition }, y por qué?
}
# en: 4d57ac90
ask-last-stable-offset = { $partition ->
    [none] ¿Qué frena el último offset estable?
   *[other] ¿Qué frena el último offset estable de { $partition }?
}
# en: 47ddde11
ask-lag = ¿Tiene lag el grupo { $group } en { $partition }, y por qué?
# en: 614bada5
ask-rebalance = ¿Se está rebalanceando el grupo { $group }, y por qué?
# en: fa3e018d
ask-commit = ¿Qué fue del último commit de { NODE($consumer) }?
# en: 8269079d
ask-transaction = ¿Qué espera la transacción de { NODE($producer) }?
# en: a8ff064f
ask-parked = ¿Por qué espera esta petición?
# en: 447f0600
ask-message = ¿Dónde está este mensaje, y qué lo retrasa?
# en: 7eababe5
ask-client = ¿Qué espera { NODE($node) }?
# en: c3204144
ask-session = ¿Está excluido el broker { $broker }, y por qué?
# en: 1985afae
ask-metadata = ¿Va atrasado el broker { $broker } en los metadatos, y por qué?
# en: aee30610
ask-quorum = ¿Pueden decidir los controladores, y por qué?
# en: e65c0597
ask-controller = ¿Qué hace { NODE($node) }, y por qué?
# en: 94af5e24
ask-refusal = ¿Por qué se rechazó?
# en: 33ce44e6
ask-last-refusal = ¿Por qué se rechazó la última petición que envió { NODE($node) }?
# en: 62a88fae
ask-delivery = ¿Qué registros recibió dos veces o se saltó { NODE($consumer) }, y por qué?
# en: 21a195fb
ask-group-delivery = ¿Qué registros recibió dos veces o se saltó el grupo { $group }, y por qué?
# en: 3b696d33
asked-committed = ¿Por qué está confirmado { $record }?
# en: 150aeb28
asked-not-committed = ¿Por qué no está confirmado { $record }?
# en: aac01869
asked-whether-committed = ¿Está confirmado { $record }?
# en: 766ceedb
asked-where-offset = ¿Dónde está { $record }?
# en: 64cfeea7
asked-has-read = ¿Leyó { NODE($consumer) } el offset { $offset }?
# en: e5a1784b
asked-may-read = ¿Puede { NODE($consumer) } leer { $record }?
# en: 7fb2f4ba
asked-not-told = ¿Por qué el productor aún no tiene resultado para { $record }?
# en: a05808b7
asked-told = ¿Qué se le dijo al productor sobre { $record }?
# en: 0fad4d4a
asked-fate = ¿Qué pasó con { $record }?
# en: a31e1991
asked-why-lost = ¿Por qué se perdió { $record }?
# en: 26324f54
asked-where-record = ¿Dónde está { $record }?
# en: 194dcd80
asked-this-record = este registro
# en: 1a83d536
asked-duplicate = { $count ->
    [2] ¿Por qué está { $record } dos veces en el log?
   *[other] ¿Por qué está { $record } { $count } veces en el log?
}
# en: 00696a59
asked-order = ¿Por qué está { $record } fuera de orden?
# en: 5516ca26
asked-writes-refused = ¿Por qué no prosperan las escrituras en { $partition }?
# en: 268149e3
asked-last-failure = ¿Por qué falló un envío que hizo { NODE($node) }?
# en: 1354b3fc
asked-replica = ¿Por qué tiene el broker { $broker } una réplica de { $partition }?
# en: 8f370483
asked-no-replica = ¿Por qué no tiene el broker { $broker } ninguna réplica de { $partition }?
# en: e87bce8a
asked-negative-lag = ¿Por qué es negativo el lag del grupo { $group } en { $partition }?
# en: 3145255a
asked-high-watermark = { $broker ->
    [none] ¿Por qué el high watermark es { $high_watermark }?
   *[other] ¿Por qué el high watermark del broker { $broker } es { $high_watermark }?
}
# en: b5d29e3b
asked-no-leader = ¿Por qué nadie lidera?
# en: e64225f5
asked-leads = ¿Por qué lidera el broker { $broker }?
# en: 125da26a
asked-who-leads = ¿Quién lidera, y por qué?
# en: e477cc55
asked-in-isr = ¿Por qué está el broker { $broker } en el ISR?
# en: 119e603a
asked-joining = ¿Por qué el broker { $broker } aún no está en el ISR?
# en: ca689a36
asked-leaving = ¿Por qué el broker { $broker } va a salir del ISR?
# en: 530a8399
asked-not-in-isr = ¿Por qué el broker { $broker } no está en el ISR?
# en: 5a7c0a40
asked-not-replicating = ¿Por qué el broker { $broker } no replica { $partition }?
# en: dc953b00
asked-fenced = ¿Por qué está excluido el broker { $broker }?
# en: 8fe70e72
asked-not-fenced = ¿Por qué no está excluido el broker { $broker }?
# en: 2998092d
asked-what-is-wrong = ¿Qué le pasa al broker { $broker }?
# en: 80320173
asked-metadata-behind = ¿Por qué va atrasado el broker { $broker } en los metadatos?
# en: d1f64128
asked-no-metadata = ¿Por qué el broker { $broker } no obtiene metadatos?
# en: bf8ec0a7
asked-not-committing = ¿Por qué { NODE($consumer) } no confirma offsets?
# en: c4686776
asked-slowest-write = ¿Por qué tardó { DURATION($total) } la escritura reciente más lenta de { NODE($producer) }?
