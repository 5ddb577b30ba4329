# en: 6b9268f5
isr = ISR
# en: 33eff620
offsets = HW / LEO
# en: 55bbc417
clients = clientes
# en: 1b723ec0
actions = acciones
# en: 9bb23156
actsAndViolations = acciones, avisos
# en: ce19b527
legend = Símbolos
# en: 82323bf3
legendTitle = Qué muestran los carriles
# en: 8a486373
bandLane =
    .leader = Quién lidera { $partition }
    .isr = Quién está en el ISR de { $partition }
# en: 445c3d1a
clientLane = Qué hicieron y qué recibieron los clientes en { $partition }
# en: c182653a
actLane = Acciones, ramas e invariantes violados
# en: d5890ee3
otherPartitions = Otras particiones
# en: ec413355
showInFull = Mostrar { $partition } completa
# en: 51fc0367
interval = { $to ->
    [none] desde { CLOCK($from) } s en adelante
   *[other] desde { CLOCK($from) } s hasta { CLOCK($to) } s
}
# en: 51002e9c
leaderDescription = { $hasLeader ->
    [true] { $band }, lidera { $interval }.
   *[false] { $band } { $interval }.
}
# en: d98b0e4a
isrDescription = ISR { $isr }, { $interval }.
# en: 23ba19bf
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
# en: 23b283f5
clientMark = { $count ->
    [1] { $event }, { CLOCK($time) } s.
   *[other] { $event }, { $count } veces a partir de aquí, { CLOCK($time) } s.
}
# en: 7b310cf3
act = { $isUserAction ->
    [true] Tu comando a los { CLOCK($time) } s: { $line }
   *[false] Comando de la historia a los { CLOCK($time) } s: { $line }
}
# en: 47ea9930
violation = { $invariant } no se cumple en { $partition }: { $statement }, { CLOCK($time) } s.
# en: 06b3b9f6
fork = La ejecución «{ $name }» se separa a los { CLOCK($time) } s.
# en: 2020855d
ledBy = { $leader ->
    [none] { $partition }, liderada por nadie
   *[other] { $partition }, liderada por el broker { $leader }
}
# en: ec30016e
thenLedBy = { $leader ->
    [none] { $earlier }, desde { CLOCK($time) } s por nadie
   *[other] { $earlier }, desde { CLOCK($time) } s por el broker { $leader }
}
# en: 48967a93
moreChanges = { $count ->
    [1] { $earlier }, y { $count } cambio más
   *[other] { $earlier }, y { $count } cambios más
}
# en: 88328ed7
noOffsets = Sin offsets.
# en: a2550d56
offsetsDescription = High watermark de { $firstHw } a { $lastHw }, offset final de { $firstEnd } a { $lastEnd }.
# en: 5dfe1ef8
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
