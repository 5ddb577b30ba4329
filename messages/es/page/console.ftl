# en: 3e7a0ff7
tool = Herramienta
# en: a8ddbb4d
otherTool = Otras herramientas
# en: 581d1f89
moreTools = Más…
# en: 20104213
topic = Topic
# en: 0ee92641
everyTopic = todos los topics
# en: 2a20045d
client = Cliente
# en: 9dd14c41
option = Opción
# en: 0cf1f1f2
copy = Copiar
# en: b1f54f3d
copied = Copiado.
# en: beb54e0f
notCopied = El navegador no deja copiar a esta página. El texto está seleccionado: cópialo con el teclado.
# en: 9eaa85f2
hint = Esta salida se actualiza en vivo. Selecciona un campo para ver qué significa.
# en: 9254a9f2
hintByTool =
    .producer = Lo que kafka-console-producer imprimiría para este productor: solo reintentos y fallos.
    .consumer = Lo que kafka-console-consumer imprimiría para este consumidor.
    .ran = Todos los comandos de administración de esta ejecución, con su salida.
# en: f837ab8d
noOutputByTool =
    .describe = Sin salida: no coincide ninguna partición ni topic.
    .get-offsets = Sin salida: ninguna partición tiene ese offset.
    .producer = Sin salida: ningún registro ha fallado ni se ha reintentado.
    .consumer = Sin salida: aún no se ha leído ningún registro.
    .ran = Nadie ha ejecutado aún un comando. Escribe uno abajo o usa un menú: elige un líder, mueve una partición, crea
        un topic.
# en: f73b8259
noOutput = Sin salida.
# en: 7699199a
waiting = esperando la respuesta…
# en: e65c02a4
omittedLines = { $lines ->
    [1] Se omite una línea anterior.
   *[other] Se omiten { $lines } líneas anteriores.
}
# en: 217202c7
output = Salida
# en: 47eb73a9
tools =
    .describe = Topics
    .get-offsets = Offsets
    .groups-describe = Grupos
    .typed = Terminal
    .describe-quorum = Quórum
    .kafka-transactions-list = Transacciones
    .consumer = Consumidor de consola
    .producer = Productor de consola
    .reassign-list = Reasignaciones en curso
    .reassign-verify = Verificar la reasignación
    .reassign-generate = Proponer una reasignación
    .ran = Comandos de administración
# en: e0d383f2
topicOptions =
    .all = todas las particiones
    .underReplicated = subreplicadas
    .unavailable = sin líder
    .underMinIsr = bajo el ISR mín.
    .atMinIsr = en el ISR mín.
    .withOverrides = topics con ajustes propios
    .notInternal = sin topics internos
# en: c80e23b1
offsetOptions =
    .latest = latest
    .earliest = earliest
    .maxTimestamp = max-timestamp
    .earliestLocal = earliest-local
    .latestTiered = latest-tiered
# en: eedb1b99
groupOptions =
    .offsets = offsets
    .members = miembros
    .state = estado
# en: 09281f13
quorumOptions =
    .status = estado
    .replication = replicación
# en: 14721f81
consumerOptions =
    .values = valores
    .keys = claves y valores
    .offsets = con offsets
    .all = todos los campos

# en: 9b154b44
command = Comando de Kafka
# en: c9c1ba19
placeholder = Escribe o pega un comando
# en: 188656b5
record = Registro a enviar
# en: 92c89fbb
recordPlaceholder = Cada línea es un registro
# en: fde4a057
run = Ejecutar
# en: 24699509
send = Enviar
# en: f4a1cabd
stop = Parar
# en: 917902c0
suggestions = Sugerencias
# en: ec65cecd
transcript = Comandos y su salida
# en: a2402435
runningOutput = Salida de { $command }
# en: bc72c68d
waitingForRecords = Esperando registros. Mientras, puedes escribir otro comando.
# en: f8b9ff5b
failed = falló
# en: 623387d3
notInEffect = deshecho, o posterior al momento mostrado
# en: a3582644
save = Guardar
# en: 3c541901
saveAndRun = Guardar y ejecutar
# en: d12df616
cancel = Cancelar
# en: e5b4e8d5
earlierLines = No se muestran { $count } líneas anteriores. Acota la salida con grep o head.
# en: c4d47235
stopped = Detenido. Esta línea no cambió nada y las siguientes no se ejecutaron.
