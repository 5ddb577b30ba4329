# en: a852d3c7
loss-request-reached-nobody = { $sent_to ->
    [none] Su petición no llegó a ningún broker, y con acks=0 el productor no espera respuesta.
   *[other] Su petición no llegó al broker { $sent_to }, y con acks=0 el productor no espera respuesta.
}
# en: 56b7ab3a
loss-not-appended = { $led ->
    [true] El broker { $broker } lo rechazó.
   *[false] El broker { $broker } no lideraba, y un seguidor no escribe nada.
} Con acks=0 no hay respuesta que lleve el error.
# en: 7dc9335d
loss-not-copied = { $ending } antes de que el broker { $leader } lo copiara, y el broker { $leader } fue elegido en la época { $epoch }, sin él.
# en: 5a046c34
loss-leader-replaced = El broker { $broker } dejó de liderar
# en: 137350f6
loss-leader-stopped = El broker { $broker } se detuvo
# en: f4c28d84
loss-leader-crashed = El broker { $broker } cayó
# en: 270dd78e
loss-leader-lost-power = El broker { $broker } se quedó sin luz
# en: 4f44cb6c
loss-leader-lost-disk = El broker { $broker } perdió su disco
# en: 4bfad874
loss-deposed-leader = El broker { $broker } lo aceptó cuando ya no era el líder: el broker { $leader } había sido elegido en la época { $epoch }, y el broker { $broker } no lo sabía.
# en: 23af6938
loss-unclean-election = El broker { $leader }, que no estaba en el ISR y no lo tenía, fue elegido en la época { $epoch }: { $asked ->
    [true] alguien pidió una elección no limpia.
   *[false] no había ningún miembro del ISR disponible, y el topic lo permite.
}
# en: da63ed60
loss-last-known-leader = ISR y ELR estaban vacíos, y el último líder conocido, el broker { $leader }, fue elegido en la época { $epoch }, sin él.
# en: c152ac58
loss-unflushed = Hubo un corte de luz en { broker-list } antes de volcarlo a disco.
# en: 294063a0
loss-disk-lost = { COUNT($brokers) ->
    [1] { CAPITALIZE(broker-list) } perdió su disco.
   *[other] { CAPITALIZE(broker-list) } perdieron sus discos.
}
# en: 9d958f7b
loss-then-elected = { $cause } Luego el broker { $leader } fue elegido en la época { $epoch }, sin él.
# en: 354532cc
loss-rule-off = El broker { $leader } lidera en la época { $epoch } sin él. Kafka lo habría evitado; esta ejecución desactivó una regla de Kafka.
# en: 4a9d204d
loss-topic-deleted = Su topic se borró.
# en: b9a550ad
loss-metadata-lost = Los controladores perdieron la parte del log de metadatos que tenía su topic: eligieron un líder que no la tenía.
# en: 7765f3af
loss-cancelled-reassignment = Al cancelar la reasignación se eliminaron todas las réplicas que tenían el registro, algo que
    Kafka solo hace si se permiten las elecciones no limpias.
# en: 95031625
loss-former-replica = El broker { $leader } siguió en el ELR después de eliminarse su réplica, así que fue elegido en la
    época { $epoch } con el log vacío.
# en: 3ab80647
loss-leader-without = El broker { $leader } lidera en la época { $epoch }, sin él.
# en: 3f8a147e
remedies-title = { $count ->
    [0] Ningún ajuste lo habría cambiado.
    [1] Esto lo habría cambiado:
   *[other] Cualquiera de estos lo habría cambiado:
}
# en: 238ddded
remedies-not-needed = No faltó ningún ajuste: el productor no informó de éxito, así que la aplicación puede volver a enviarlo.
# en: 02ed2726
remedy-setting = { $name }={ $value }
# en: a44d2442
remedy-rule = regla { $name }
# en: 5bfc496d
remedy-rule-reason = Kafka siempre aplica esta regla.
# en: b8b79938
remedy-acks-all = el productor solo recibe el ack cuando lo tienen todas las réplicas sincronizadas; hasta entonces lo reenvía, también al siguiente líder.
# en: befdd6b4
remedy-min-insync-replicas = con menos de { $value } réplicas sincronizadas, la escritura se rechaza; con esa cantidad, otra réplica completa puede liderar.
# en: 74629d27
remedy-clean-election = solo puede liderar una réplica que tenga el registro, aunque la partición quede fuera de línea hasta
    que vuelva una.
# en: a51824a0
remedy-replication-factor = otros dos brokers también lo tienen, y uno de ellos lidera.
# en: 86ef0ef6
remedy-flush = cada registro se vuelca a disco al añadirse.
# en: 88c02b43
remedy-elr = una réplica que salió del ISR con todos los registros confirmados puede liderar en lugar de una que perdió registros.
# en: ee596634
remedy-newest-version = con sus réplicas elegibles como líder, una réplica que salió del ISR con todos los registros confirmados puede liderar en lugar de una que perdió registros.
# en: d3d9b33c
remedy-idempotence = el líder reconoce el lote por su número de secuencia y no lo añade otra vez. Con librdkafka, la
    aplicación debe entonces sustituir al productor que informe de un error fatal.
# en: b6cfb042
ledger-summary = { COUNT($parts) ->
    [0] { n-records }
   *[other] { n-records }: { $parts }
}
# en: f51a2764
ledger-count-lost = { $count ->
    [1] { $count } perdido
   *[other] { $count } perdidos
}
# en: aa83e83b
ledger-count-aborted = { $count } en transacciones abortadas
# en: 0ce4a1ba
ledger-omitted = { $count ->
    [1] { $count } registro anterior no tiene fila;
   *[other] { $count } registros anteriores no tienen fila;
} { $harmed ->
    [0] no hay entre ellos pérdidas ni duplicados.
    [one] { $harmed } está perdido o duplicado.
   *[other] { $harmed } están perdidos o duplicados.
}
# en: 1f85ecc4
history-at = { $before_begin ->
    [true] antes de empezar la historia
   *[false] a los { CLOCK($time) } s
}
# en: 1d60d615
history-sent = { SUBJECT($producer) } lo envió { $at }, con acks={ $acks }.
# en: 6949a3ac
history-sent-repeatedly = { history-sent } Hicieron falta { $attempts } intentos.
# en: c17cc29b
history-not-sent-yet = { history-sent } Aún no ha salido del productor.
# en: a35e94be
history-told-nothing = Su productor aún no tiene resultado.
# en: 57cc165d
history-told-success = Su productor informó de éxito { DURATION($after) } después, con el offset { $offset }.
# en: b0ddcbe7
history-told-unasked = Con acks=0 contó como listo { DURATION($after) } después, al enviarse. Ningún broker le dijo nada al productor.
# en: 00b48b10
history-told-failure = Su productor informó de un fallo { DURATION($after) } después. { error-explained }
# en: b941cb9d
history-told-failure-but-stored = { history-told-failure } Aun así, el registro está guardado.
# en: 463be755
history-timed-out = Su productor lo abandonó { DURATION($after) } después (TimeoutException). { $ever_sent ->
    [true] Se había enviado, así que el productor no puede saber si está guardado.
   *[false] Nunca se había enviado.
}
# en: 5717a35e
history-connection-lost = La conexión se perdió antes de la respuesta, y la petición no se reintenta.
# en: 0db2a0f6
history-never-appended = Ningún líder llegó a añadirlo.
# en: 3e059252
history-appended = { $again ->
    [true] El broker { $broker } lo añadió otra vez { $at }, en el offset { $offset } y la época { $epoch }.
   *[false] El broker { $broker } lo añadió { $at }, en el offset { $offset } y la época { $epoch }.
}
# en: 8654a8df
history-in-no-log = Ahora no está en ningún log.
# en: 74c5e978
history-holder = { $down ->
    [true] { $broker } (caído)
   *[false] { $broker }
}
# en: 24c48db8
history-flushed = Volcado a disco en { broker-list }.
# en: 1d8ce381
history-in-page-cache = En { broker-list }, solo está en la caché de páginas, y no sobreviviría a un corte de luz.
# en: e540c35e
history-committed = Confirmado { $at }: el high watermark lo había pasado. { history-readers }
# en: 61dc06a8
history-never-committed = Nunca se confirmó. { history-readers }
# en: 11e0ef2e
history-not-committed = Aún sin confirmar. { history-readers }
# en: a381f68c
history-readers = { COUNT($read_by) ->
    [0] { $readable ->
        [true] Los consumidores pueden leerlo; ninguno lo ha hecho.
       *[false] Ningún consumidor lo ha leído.
    }
   *[other] Leído por { $read_by }.
}
# en: 2044d3c6
history-transaction = { $state ->
    [committed] Su transacción se confirmó.
    [aborted] Su transacción se abortó. Queda en el log: read_committed lo omite y read_uncommitted lo devuelve.
   *[open] Su transacción aún no tiene marcador aquí: los consumidores read_committed esperan antes de él.
}
# en: f819f3b1
history-truncated = { $epoch ->
    [none] El broker { $broker } lo truncó de su log { $at }, para coincidir con su líder.
   *[other] El broker { $broker } lo truncó de su log { $at }, al seguir la época { $epoch }.
}
# en: 6f4ec900
history-power-lost = El broker { $broker } se quedó sin luz { $at }, y perdió el registro.
# en: 03c10f5b
history-disk-lost = El broker { $broker } perdió su disco { $at }.
# en: 4478fa84
history-copied-again = { $removal } Vuelve a tener el registro.
# en: 8b35b6f9
history-lost = Perdido desde los { CLOCK($time) } s. { $cause } { $belief }
# en: abdb363a
history-belief-assumed = Su productor supone que está guardado.
# en: 1656faf4
history-belief-success = Su productor informó de éxito, y nunca sabrá de la pérdida.
# en: b4d14441
history-duplicated = { COUNT($offsets) ->
    [2] Está dos veces, en los offsets { AND($offsets) }:
   *[other] Está { COUNT($offsets) } veces, en los offsets { AND($offsets) }:
} un intento anterior se escribió pero no recibió el ack, así que se reenvió. Los consumidores lo leen cada vez.
# en: 4041629e
history-duplicated-and-acknowledged = { history-duplicated } Su productor solo sabe del offset { $offset }.
# en: e698552b
loss-leader-halted = El broker { $broker } se paró con el disco lleno
# en: e68f57e7
ledger-with-duplicates = { $summary } ({ $count ->
    [one] { $count } duplicado
   *[other] { $count } duplicados
})
# en: 00135c0d
ledger-count-safe = { $count } a salvo
# en: e22c7efa
ledger-count-waiting = { $count } en espera
# en: f1b6ab09
ledger-count-at-risk = { $count } en riesgo
# en: 29f28536
ledger-count-failed = { $stored ->
    [0] { $count } con error
   *[other] { $count } con error ({ $stored } en el log de todos modos)
}
# en: a888aaaf
ledger-count-open = { $count } en transacciones abiertas
# en: 37e9fe74
loss-handed-over = El broker { $broker } cedió el liderazgo al broker { $leader }, en la época { $epoch }. Siguió aceptando
    escrituras hasta aplicar ese cambio, pero el broker { $leader } dejó de replicar sin tener el registro.
