# en: 9b154b44
command = Comando de Kafka
# en: 861cafb0
placeholder = Escribe o pega un comando de Kafka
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
# en: 10f1f2de
waitingForRecords = Esperando registros. Mientras, puedes escribir otro comando.
# en: f8b9ff5b
failed = falló
# en: d611c8a7
notInEffect = deshecho, o posterior al momento mostrado
# en: a3582644
save = Guardar
# en: 3c541901
saveAndRun = Guardar y ejecutar
# en: d12df616
cancel = Cancelar
# en: e7150a0b
earlierLines = No se muestran { $count } líneas anteriores. Acota la salida con grep o head.
# en: f67d1b4f
stopped = Detenido. Esta línea no cambió nada y las siguientes no se ejecutaron.
