# en: fc31f671
ask-record = ¿Está confirmado { $record }, y por qué?
# en: 1a990c9d
ask-readable = ¿Puede { $consumer } leer { $record }, y por qué?
# en: eb33b4eb
ask-acknowledgement = ¿Qué se le dijo a su productor, y por qué?
# en: 17fef3f9
ask-loss = ¿Se perdió, o dónde está guardado?
# en: 8f61aebc
ask-duplicate = ¿Por qué está este registro más de una vez en el log?
# en: d9befe00
ask-order = ¿Por qué está este registro fuera de orden?
# en: 7a3e2209
ask-latency = ¿En qué se fue el tiempo de esta escritura?
# en: 136db816
ask-slowest-write = ¿En qué se fue el tiempo de la escritura reciente más lenta de { $producer }?
# en: 93f6003c
ask-writes = ¿Acepta escrituras { $partition }, y por qué?
# en: 709f8715
ask-placement = ¿Por qué están las réplicas de { $partition } en estos brokers?
# en: dbcb0923
ask-replica-placement = ¿Tiene el broker { $broker } una réplica de { $partition }, y por qué?
# en: 448dc30d
ask-high-watermark = { $partition ->
    [none] ¿Por qué está ahí el high watermark?
   *[other] ¿Por qué está ahí el high watermark de { $partition }?
}
# en: b229e029
ask-replica-high-watermark = { $partition ->
    [none] ¿Por qué está ahí el high watermark del broker { $broker }?
   *[other] ¿Por qué está ahí el high watermark de { $partition } en el broker { $broker }?
}
# en: 2bd862d7
ask-leadership = { $partition ->
    [none] ¿Quién lidera, y por qué no otro?
   *[other] ¿Quién lidera { $partition }, y por qué no otro?
}
# en: 58c7fbae
ask-membership = { $partition ->
    [none] ¿Está el broker { $broker } en el ISR, y por qué?
   *[other] ¿Está el broker { $broker } en el ISR de { $partition }, y por qué?
}
# en: ad9c5ec0
ask-last-stable-offset = { $partition ->
    [none] ¿Qué frena el último offset estable?
   *[other] ¿Qué frena el último offset estable de { $partition }?
}
# en: 77a02d3f
ask-lag = ¿Tiene lag el grupo { $group } en { $partition }, y por qué?
# en: 1ec1ba1b
ask-rebalance = ¿Se está rebalanceando el grupo { $group }, y por qué?
# en: a089dddc
ask-commit = ¿Qué fue del último commit de { $consumer }?
# en: 7bb1c70f
ask-transaction = ¿Qué espera la transacción de { $producer }?
# en: 19a4efcb
ask-parked = ¿Por qué espera esta petición?
# en: 4affcca7
ask-message = ¿Dónde está este mensaje, y qué lo retrasa?
# en: f462d599
ask-client = ¿Qué espera { $node }?
# en: 170ce38d
ask-session = ¿Está excluido el broker { $broker }, y por qué?
# en: 6f3eb523
ask-metadata = ¿Va atrasado el broker { $broker } en los metadatos, y por qué?
# en: ca77bc54
ask-quorum = ¿Pueden decidir los controladores, y por qué?
# en: da0a9470
ask-controller = ¿Qué hace { NODE($node) }, y por qué?
# en: ffc4f9d8
ask-refusal = ¿Por qué se rechazó?
# en: a11b5020
ask-last-refusal = ¿Por qué se rechazó la última petición que envió { NODE($node) }?
# en: 0122c163
ask-delivery = ¿Qué registros recibió dos veces o se saltó { $consumer }, y por qué?
# en: 4e61b14f
ask-group-delivery = ¿Qué registros recibió dos veces o se saltó el grupo { $group }, y por qué?
# en: 3b696d33
asked-committed = ¿Por qué está confirmado { $record }?
# en: 150aeb28
asked-not-committed = ¿Por qué no está confirmado { $record }?
# en: aac01869
asked-whether-committed = ¿Está confirmado { $record }?
# en: 766ceedb
asked-where-offset = ¿Dónde está { $record }?
# en: fb550564
asked-has-read = ¿Leyó { $consumer } el offset { $offset }?
# en: ce421567
asked-may-read = ¿Puede { $consumer } leer { $record }?
# en: 2d442509
asked-not-told = ¿Por qué el productor aún no tiene resultado para { $record }?
# en: a1d2b6dc
asked-told = ¿Qué se le dijo al productor sobre { $record }?
# en: 89be40a1
asked-fate = ¿Qué pasó con { $record }?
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
# en: 304a08f7
asked-writes-refused = ¿Por qué no prosperan las escrituras en { $partition }?
# en: 23bf9082
asked-last-failure = ¿Por qué falló un envío que hizo { NODE($node) }?
# en: 1354b3fc
asked-replica = ¿Por qué tiene el broker { $broker } una réplica de { $partition }?
# en: 4bf5b8dc
asked-no-replica = ¿Por qué no tiene el broker { $broker } ninguna réplica de { $partition }?
# en: 898184bf
asked-negative-lag = ¿Por qué es negativo el lag del grupo { $group } en { $partition }?
# en: 3145255a
asked-high-watermark = { $broker ->
    [none] ¿Por qué el high watermark es { $high_watermark }?
   *[other] ¿Por qué el high watermark del broker { $broker } es { $high_watermark }?
}
# en: b2a563e7
asked-no-leader = ¿Por qué nadie lidera?
# en: fb3d1440
asked-leads = ¿Por qué lidera el broker { $broker }?
# en: bb82d6f5
asked-who-leads = ¿Quién lidera, y por qué?
# en: e477cc55
asked-in-isr = ¿Por qué está el broker { $broker } en el ISR?
# en: 119e603a
asked-joining = ¿Por qué el broker { $broker } aún no está en el ISR?
# en: ca689a36
asked-leaving = ¿Por qué el broker { $broker } va a salir del ISR?
# en: 530a8399
asked-not-in-isr = ¿Por qué el broker { $broker } no está en el ISR?
asked-not-replicating = ¿Por qué el broker { $broker } no replica { $partition }?
# en: dc953b00
asked-fenced = ¿Por qué está excluido el broker { $broker }?
# en: 8fe70e72
asked-not-fenced = ¿Por qué no está excluido el broker { $broker }?
asked-what-is-wrong = ¿Qué le pasa al broker { $broker }?
# en: 64642177
asked-metadata-behind = ¿Por qué va atrasado el broker { $broker } en los metadatos?
asked-no-metadata = ¿Por qué el broker { $broker } no obtiene metadatos?
asked-not-committing = ¿Por qué { $consumer } no confirma offsets?
