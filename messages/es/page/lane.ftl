isr = ISR
offsets = HW / LEO
clients = clientes
acts = acciones
actsAndViolations = acciones, avisos
legend = Símbolos
legendTitle = Qué muestran los carriles
bandLane =
    .leader = Quién lidera { $partition }
    .isr = Quién está en el ISR de { $partition }
clientLane = Qué hicieron y qué recibieron los clientes en { $partition }
originalRun = original
actLane = Acciones, ramas e invariantes violados
otherPartitions = Otras particiones
showInFull = Mostrar { $partition } completa
leaderBand = { $leader ->
    [none] sin líder, época { $epoch }
   *[other] broker { $leader }, época { $epoch }
}
interval = { $to ->
    [none] desde { CLOCK($from) } s en adelante
   *[other] desde { CLOCK($from) } s hasta { CLOCK($to) } s
}
leaderDescription = { $hasLeader ->
    [true] { $band }, lidera { $interval }.
   *[false] { $band } { $interval }.
}
isrDescription = ISR { $isr }, { $interval }.
clientEvents =
    .sent = { $records ->
        [0] Un productor envió registros
        [1] Un productor envió { $records } registro
       *[other] Un productor envió { $records } registros
    }
    .acknowledged = { $records ->
        [1] Un productor supo que se guardó 1 registro
        [0] Un productor supo que se guardaron registros
       *[other] Un productor supo que se guardaron { $records } registros
    }
    .refused = Un broker rechazó registros; el productor puede reintentar
    .failed = { $records ->
        [0] Una llamada falló definitivamente, registros
        [1] Una llamada falló definitivamente, { $records } registro
       *[other] Una llamada falló definitivamente, { $records } registros
    }
    .read = { $records ->
        [0] Un consumidor leyó registros
        [1] Un consumidor leyó { $records } registro
       *[other] Un consumidor leyó { $records } registros
    }
clientMark = { $count ->
    [1] { $event }, { CLOCK($time) } s.
   *[other] { $event }, { $count } veces a partir de aquí, { CLOCK($time) } s.
}
act = { $byHand ->
    [true] Tu comando a los { CLOCK($time) } s: { $line }
   *[false] Comando de la historia a los { CLOCK($time) } s: { $line }
}
violation = { $invariant } no se cumple en { $partition }: { $statement }, { CLOCK($time) } s.
fork = La ejecución «{ $name }» se separa a los { CLOCK($time) } s.
ledBy = { $leader ->
    [none] { $partition }, liderada por nadie
   *[other] { $partition }, liderada por el broker { $leader }
}
thenLedBy = { $leader ->
    [none] { $earlier }, desde { CLOCK($time) } s por nadie
   *[other] { $earlier }, desde { CLOCK($time) } s por el broker { $leader }
}
moreChanges = { $count ->
    [1] { $earlier }, y { $count } cambio más
   *[other] { $earlier }, y { $count } cambios más
}
noOffsets = Sin offsets.
offsetsDescription = High watermark de { $firstHw } a { $lastHw }, offset final de { $firstEnd } a { $lastEnd }.
symbols =
    .leader = quién lidera, en el color de su época de líder
    .nobody = sin líder
    .isr = las réplicas sincronizadas
    .offsets = high watermark, y offset final (punteado) donde va por delante
    .sent = registros enviados
    .acknowledged = ack al productor
    .read = registros leídos por un consumidor
    .refused = rechazo de un broker
    .failed = fallo definitivo
    .by-hand = lo que hiciste tú
    .told = lo que hizo la historia
    .fork = se separa otra ejecución
    .finding = se violó un invariante
    .shrunk = otra partición, cuyo ISR se redujo
    .wait = una espera larga, que la reproducción acorta
