# en: 729e8657
rule-old-session-ends-first = Un broker reiniciado no puede registrarse mientras su sesión anterior pueda seguir viva.
# en: d37328f5
without-old-session-ends-first = Sin ella, y sin new-incarnation-leaves-isr, un líder reiniciado sigue en la misma
    época.

# en: 5f8fe983
rule-new-incarnation-leaves-isr = Un broker que se registra de nuevo pierde su puesto en todos los ISR, y sus
    liderazgos.
# en: a5060378
without-new-incarnation-leaves-isr = Sin ella, un líder reiniciado que perdió registros escribe otros en los mismos
    offsets y la misma época.

# en: df360c22
rule-unclean-shutdown-leaves-elr = Tras un apagado no limpio, un broker sale del ELR, y no entra en él al salir de un
    ISR.
# en: d60892d0
without-unclean-shutdown-leaves-elr = Sin ella, se elige a una réplica que perdió registros como si los tuviera todos.

# en: e4b6d112
rule-full-isr-empties-elr = El ELR se vacía cuando el ISR tiene min.insync.replicas miembros.
# en: 00ac211e
without-full-isr-empties-elr = Sin ella, se elige a una réplica a la que le faltan registros confirmados después.

# en: b943d4a5
rule-last-known-leader-is-active = El último líder conocido debe estar activo para ser elegido.
# en: cc7f0d4a
without-last-known-leader-is-active = Sin ella, lidera un broker excluido.

# en: 563d016a
rule-unclean-election-needs-consent = Una réplica fuera del ISR y del ELR solo lidera si el topic lo permite.
# en: 7167b472
without-unclean-election-needs-consent = Sin ella, se pierden registros confirmados sin que nadie lo haya pedido.

# en: 52b1fd73
rule-isr-members-are-active = Un broker excluido o que se está apagando no puede entrar en un ISR.
# en: 31ad24e7
without-isr-members-are-active = Sin ella, un broker que el controlador da por ausente frena el high watermark, o
    lidera.

# en: 2fc33bce
rule-isr-members-are-current = Un broker propuesto para un ISR debe tener la época de broker registrada.
# en: ea20e68d
without-isr-members-are-current = Sin ella, un broker que se reinició y perdió registros entra gracias a su log
    anterior.

# en: 52488941
rule-truncation-by-epoch = Un seguidor solo trunca su log donde las épocas del líder muestran que los logs divergen.
# en: fd4180ac
without-truncation-by-epoch = Sin ella, un seguidor trunca hasta su propio high watermark, y se pierden registros con
    ack.

# en: c48f59eb
rule-divergence-names-epoch = Un líder que no conoce la última época del seguidor indica la anterior.
# en: 935f2339
without-divergence-names-epoch = Sin ella, los logs siguen divergiendo tras dos elecciones seguidas.

# en: 49197bfe
rule-fetch-fenced-by-leader-epoch = Se rechaza un fetch cuya época de líder difiere de la del líder.
# en: 22a46eed
without-fetch-fenced-by-leader-epoch = Sin ella, y sin records-of-known-epochs, a un seguidor que no supo de una
    elección lo cuenta un líder que no conoce, y luego trunca lo confirmado para seguir a uno del pasado.

# en: 2c9e8cc5
rule-joins-from-epoch-start = Un seguidor solo entra al ISR a partir del offset donde empezó la época del líder.
# en: eb610be4
without-joins-from-epoch-start = Sin ella, entra un seguidor al que le faltan registros confirmados, porque el high
    watermark de un nuevo líder es demasiado bajo.

# en: 86eaa5ee
rule-joins-from-high-watermark = Un seguidor solo entra al ISR cuando alcanza el high watermark.
# en: a2bbc374
without-joins-from-high-watermark = Sin ella, entra un seguidor al que le faltan registros confirmados.

# en: 94bc53a7
rule-unknown-follower-holds-high-watermark = Un seguidor que aún no ha hecho fetch al líder frena el high watermark.
# en: a7e1b1a2
without-unknown-follower-holds-high-watermark = Sin ella, un nuevo líder confirma lo que su ISR no tiene.

# en: e6b40840
rule-leaving-member-holds-high-watermark = Un miembro que va a salir del ISR frena el high watermark hasta que el
    controlador acepta.
# en: 6527fb6d
without-leaving-member-holds-high-watermark = Sin ella, un registro se confirma sin un miembro que aún puede ser
    elegido.

# en: fd959cfa
rule-joining-member-holds-high-watermark = Un seguidor que va a entrar al ISR frena el high watermark de inmediato.
# en: d135d7bd
without-joining-member-holds-high-watermark = Sin ella, un registro se confirma sin un miembro que puede ser elegido en
    cuanto el controlador acepte.

# en: 5cd6bb43
rule-fetch-from-current-incarnation = Se rechaza un fetch con una época de broker obsoleta.
# en: b9e17d76
without-fetch-from-current-incarnation = Sin ella, la posición de un proceso muerto cuenta para el reiniciado.

# en: 4156a5fa
rule-proposes-current-incarnation = Un líder solo propone a un seguidor si hizo fetch con su época de broker registrada.
# en: fd19f5f9
without-proposes-current-incarnation = Sin ella, un broker reiniciado es propuesto gracias a su log anterior.

# en: c7a3bc89
rule-new-epoch-restarts-fetching = Un seguidor reinicia sus fetches en cada época de líder nueva, aun con el mismo
    líder.
# en: 3ca2696d
without-new-epoch-restarts-fetching = Sin ella, los fetches del seguidor se rechazan para siempre.

# en: e3235d28
rule-answer-is-for-present-offset = Un seguidor ignora una respuesta para un offset distinto del que pide ahora.
# en: 9d219564
without-answer-is-for-present-offset = Sin ella, y sin answer-is-for-present-epoch, se añaden registros donde no
    corresponde.

# en: 71f91665
rule-answer-is-for-present-epoch = Un seguidor ignora una respuesta de una época de líder distinta de la actual.
# en: 09374557
without-answer-is-for-present-epoch = Sin ella, la respuesta tardía de un líder anterior trunca registros confirmados, o
    añade otros que ya no cuentan.

# en: 5f6f3161
rule-records-of-known-epochs = Un seguidor no añade registros de una época de líder posterior a la que conoce.
# en: 2ca26c46
without-records-of-known-epochs = Sin ella, y sin fetch-fenced-by-leader-epoch, un seguidor que no sabe del nuevo líder
    copia de él y cuenta para él.

# en: 45ab6ff1
rule-min-isr-holds-high-watermark = El high watermark no avanza mientras el ISR tenga menos miembros que
    min.insync.replicas.
# en: 30edf131
without-min-isr-holds-high-watermark = Sin ella, un registro se confirma en menos réplicas de las pedidas.

# en: 13aa3edc
rule-truncation-forgets-empty-epochs = Un truncado quita una época que empezó al final del log, aunque no quite ningún
    registro.
# en: 77ac9a73
without-truncation-forgets-empty-epochs = Sin ella, a un seguidor se le dice una y otra vez que su log diverge.

# en: a19e3e44
rule-refused-proposal-stays-pending = Una propuesta rechazada por una época de partición vieja queda pendiente hasta que
    llegan metadatos nuevos.
# en: 7f13b07a
without-refused-proposal-stays-pending = Sin ella, el líder cree en un ISR que el controlador nunca tuvo.

# en: a25ab76d
rule-duplicates-are-recognised = Un líder da el ack a un lote repetido con sus offsets originales, y no lo escribe otra
    vez.
# en: 0f14e124
without-duplicates-are-recognised = Sin ella, un lote cuya respuesta se perdió se escribe dos veces.

# en: 347c5178
rule-sequences-have-no-gaps = Un líder solo acepta los lotes de un productor en el orden de sus números de secuencia.
# en: 1cf4eb48
without-sequences-have-no-gaps = Sin ella, un lote reintentado queda detrás de lotes enviados después.

# en: bb28188c
rule-consumers-read-committed = Un consumidor lee hasta el high watermark.
# en: 4d9f0c94
without-consumers-read-committed = Sin ella, un consumidor lee registros que aún pueden perderse.

# en: 71204799
rule-one-vote-per-epoch = Un controlador vota por un solo candidato en cada época.
# en: d7d56c47
without-one-vote-per-epoch = Sin ella, dos controladores ganan la misma época.

# en: 6815d75e
rule-vote-needs-current-log = Un controlador solo vota por un candidato cuyo log de metadatos esté al menos tan
    actualizado como el suyo.
# en: 103f0b26
without-vote-needs-current-log = Sin ella, se elige a un controlador al que le faltan registros confirmados.

# en: 64153b3a
rule-commit-needs-majority = Un registro de metadatos se confirma cuando lo tiene la mayoría de los votantes.
# en: e12fa5ef
without-commit-needs-majority = Sin ella, un líder aislado confirma registros que su sucesor nunca ve.

# en: 409a57aa
rule-only-committed-is-applied = Los brokers y los controladores de reserva solo aplican registros de metadatos
    confirmados.
# en: d9d8b87a
without-only-committed-is-applied = Sin ella, un broker actúa según una decisión que el siguiente controlador activo
    nunca tomó.

# en: 6545ad16
rule-read-committed-stops-at-open = Un consumidor read_committed lee hasta la primera transacción abierta.
# en: 26f0a0dd
without-read-committed-stops-at-open = Sin ella, el consumidor recibe registros que aún pueden abortarse.

# en: 52593d5e
rule-fetch-names-aborted = La respuesta a un fetch read_committed enumera las transacciones abortadas entre sus
    registros.
# en: b55cd148
without-fetch-names-aborted = Sin ella, el consumidor no puede omitir los registros abortados.

# en: 8b2abed7
rule-coordinator-fences-old-epochs = Solo la época más reciente de un transactional.id puede terminar una transacción.
# en: c692586f
without-coordinator-fences-old-epochs = Sin ella, un productor reemplazado confirma los registros de su sucesor y los
    cree suyos.

# en: 229ce207
rule-transaction-state-is-replicated-first = Un coordinador de transacciones solo actúa según un cambio cuando el high
    watermark ha pasado su registro.
# en: c0d3a836
without-transaction-state-is-replicated-first = Sin ella, el siguiente coordinador olvida particiones y decisiones.

# en: 29562613
rule-new-coordinator-resends-markers = Un nuevo coordinador envía los marcadores de toda transacción decidida y sin
    completar.
# en: 0c9c0a2f
without-new-coordinator-resends-markers = Sin ella, una partición que no recibió su marcador mantiene abierta la
    transacción.

# en: 86a93f02
rule-leader-asks-transaction-coordinator = Un líder pregunta al coordinador antes de la primera escritura de una
    transacción en una partición.
# en: 2d0ca4e6
without-leader-asks-transaction-coordinator = Sin ella, un registro abre una transacción que ningún coordinador
    terminará.

# en: 58ec86b8
rule-commit-waits-for-high-watermark = Un coordinador de grupo solo responde a un commit cuando el high watermark de
    __consumer_offsets lo ha pasado.
# en: 2a51a0a8
without-commit-waits-for-high-watermark = Sin ella, un offset con ack se pierde con su coordinador, y se releen
    registros.

# en: b2efc3d5
rule-coordinator-loads-whole-log = Un nuevo coordinador de grupo lee su log hasta el final, más allá de su propio high
    watermark.
# en: a867e66a
without-coordinator-loads-whole-log = Sin ella, se olvidan los últimos commits con ack, porque el high watermark de un
    nuevo líder va atrasado.

# en: 8d733e74
rule-revocation-comes-first = Un miembro solo recibe una partición cuando su dueño anterior la cede o es expulsado.
# en: 9e1cf91e
without-revocation-comes-first = Sin ella, dos miembros de un grupo leen la misma partición.
