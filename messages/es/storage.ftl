# en: 0c817980
write-error = { $why ->
    [full] su disco está lleno
    [broken] su disco está roto
   *[other] falló una escritura
}
# en: 33e6dafe
cleaning-cause = { $why ->
    [replaced] un registro más nuevo tiene la misma clave
    [expired] era un tombstone o el marcador de una transacción, y había pasado delete.retention.ms
    [aborted] su transacción se abortó
    [no-key] no tiene clave
   *[other] { $why }
}
# en: 25a1c0be
event-disk-failed = Se rompió el disco de { $path } en { NODE($nodes) }.
# en: 6220fdda
event-disk-repaired = El disco de { $path } en { NODE($nodes) } vuelve a funcionar.
# en: 9aa9e87c
event-disk-replaced = El disco de { $path } en { NODE($nodes) } se sustituyó por uno vacío.
# en: 78d5efbc
event-disk-resized = { $size ->
    [none] Se quitó el límite de espacio de { $path } en { NODE($nodes) }.
   *[other] El espacio de { $path } en { NODE($nodes) } se fijó en { $size }.
}
# en: 77832c3e
event-directory-failed = { $halts ->
    [true] El broker { $broker } se paró en seco. No puede funcionar sin { $path }, y { write-error }.
   *[false] El broker { $broker } dejó { $path } fuera de línea: { write-error }. Réplicas allí: { $replicas }.
}
# en: 014ab238
event-directory-unreported = El broker { $broker } empezó a apagarse: no pudo informar del fallo de su directorio de logs dentro de log.dir.failure.timeout.ms.
# en: bdea73e9
event-directory-changed = El broker { $broker } trasladó su réplica de { $partition } a { $path }.
# en: 25d7ec7b
event-compacted = El broker { $broker } compactó { $partition } por debajo del offset { $below }, y eliminó { $removed ->
    [one] 1 registro.
   *[other] { $removed } registros.
}{ $tombstones ->
    [0] { "" }
   *[other] { " " }Tombstones caducados entre ellos: { $tombstones }.
}
# en: 6c1068e3
event-tombstone-missed = El broker { $broker } conserva la clave borrada { $key } en { $partition }: su líder ya había eliminado el tombstone del offset { $offset }.
# en: 12b06cd8
event-marker-missed = El broker { $broker } se perdió el final de una transacción en { $partition }: su líder ya había eliminado el marcador del offset { $offset }.
# en: 65ecc4c9
event-topic-auto-created = El broker { $broker } hizo crear el topic { $topic } con los valores por defecto, porque { NODE($client) } preguntó por él.
# en: d13fc5e8
narration-directory-text = Un broker solo se entera de que un disco está lleno o roto cuando falla una escritura en él.
# en: 43874dcf
narration-repair-disk-text = Sus registros están intactos. Un broker que lo dejó fuera de línea solo vuelve a usarlo tras un reinicio.
# en: 32f8efca
narration-replace-disk-text = Este broker ya no tiene las réplicas de ese disco, y las de sus otros discos están intactas.
# en: e33cd74f
narration-change-directory-failed = { SUBJECT($node) } dejó { $path } fuera de línea, con sus réplicas: { write-error }.
# en: 2c1dd6aa
narration-change-directory-unreported = { SUBJECT($node) } empezó a apagarse: no pudo informar del fallo de su directorio de logs dentro de log.dir.failure.timeout.ms.
# en: 05cb59c0
narration-change-directory-changed = { SUBJECT($node) } trasladó { $partitions } a { $path }.
# en: d1288a60
narration-change-compacted = { SUBJECT($node) } compactó su log de { $partitions }, cuyos registros restantes conservan
    sus offsets.
# en: a9ebf5d2
narration-change-tombstone-missed = { SUBJECT($node) } conservó la clave borrada { $key } en { $partitions }: su líder había eliminado el tombstone tras delete.retention.ms, antes de que se copiara.
# en: 701894b9
narration-change-marker-missed = { SUBJECT($node) } se perdió el final de una transacción en { $partitions }: su líder había eliminado el marcador tras delete.retention.ms, antes de que se copiara.
# en: d16ceb3b
narration-change-auto-created = { SUBJECT($node) } preguntó por { $topic }, que no existía, así que se creó con { $replicas ->
    [none] los valores por defecto
    [1] una sola réplica
   *[other] { $replicas } réplicas
} (auto.create.topics.enable).
# en: a9097dbe
why-places-by-count = El broker { $broker } pone una réplica nueva en el directorio con menos réplicas. No mira sus tamaños, y nunca traslada ninguna por sí mismo.
# en: fe4bef27
why-directory-use = { $replicas ->
    [one] { $path } tiene 1 réplica, y guarda { $used }.
   *[other] { $path } tiene { $replicas } réplicas, y guarda { $used }.
}
# en: 66e3236c
why-directory-offline = El broker { $broker } dejó { $path } fuera de línea al fallar una escritura: { write-error }. Sus réplicas siguen fuera de línea hasta que el broker se reinicie con un disco que funcione.
# en: 97f23b5b
why-cleaned = La compactación eliminó el offset { $offset } de { $partition } del log del broker { $broker }: { $newer ->
    [none] { cleaning-cause }.
   *[other] el registro del offset { $newer } tiene la misma clave, y lo sustituye.
}
# en: fa48a396
why-undeleted = La clave { $key } se borró en el offset { $tombstone }, pero el broker { $broker } nunca recibió ese tombstone: su líder lo había eliminado tras delete.retention.ms. Por eso queda el valor del offset { $offset }.
# en: 5f0b6213
why-not-cleaned = El limpiador del broker { $broker } aún no ha pasado por el offset { $offset }{ $why ->
    [ratio] : la parte nueva del log no supera min.cleanable.dirty.ratio.
    [active-segment] : está en el segmento activo, que solo un registro posterior puede cerrar.
    [unstable] : se detiene en un segmento con un registro sin confirmar, o de una transacción abierta.
    [min-lag] : se detiene en un segmento con un registro más reciente que min.compaction.lag.ms.
   *[other] { "." }
}
# en: e994391e
history-cleaned = La compactación lo eliminó después: { cleaning-cause }. Eso no cuenta como pérdida.
# en: f93aae28
why-kept-by-policy = La retención no se le aplica, porque su cleanup.policy no incluye delete.
# en: 35a7d5e2
event-auto-creation-refused = El broker { $broker } no pudo hacer que se creara el topic { $topic } para { NODE($client) }: { $error }.
# en: 7cbf6eed
narration-same-brokers = Las réplicas de { $name } están en { broker-list }.
# en: 884dcf5c
narration-directory-copying = Un broker copia su log a otro de sus discos, y sigue sirviéndolo.
# en: aff102a5
narration-directory-moved = Un traslado entre discos de un broker no cambia ni el líder ni el ISR.
# en: 44a5a572
narration-change-auto-creation-refused = { SUBJECT($node) } pidió un topic inexistente, cuya creación automática se rechazó
    con { $error }.
