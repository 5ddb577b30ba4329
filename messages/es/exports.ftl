# en: 75ffed88
export-event = { CLOCK($time) }{ "  " }{ $event }
# en: 7760b2af
export-event-in = { CLOCK($time) }{ "  " }{ $partition }: { $event }
# en: 41347b00
export-turning-point = { CLOCK($time) }{ "  " }{ JOIN($sentences, separator: " ") }
# en: 870a77a5
export-truncated = El intervalo es demasiado largo para mostrarlo entero.
# en: 5529804f
export-in-flight = { $label } (en vuelo)
# en: 7a657d35
export-undelivered = { $label } (sin entregar)
# en: 776370a3
export-partitions = { $partitions ->
    [1] { $content }, { $partition }
   *[other] { $content }, { $partitions } particiones
}
# en: 8d0c72ff
export-error = { $error }
# en: e928ba2c
export-client = { $name }
# en: 16b00b8f
export-api = { $is_of_metadata ->
    [true] Fetch del log de metadatos
   *[false] { $api }
}{ $error ->
    [none] { "" }
   *[other] , { $error }
}
# en: ae43001f
export-acknowledged = { $offset ->
    [none] ack
   *[other] ack de { $offset }
}
# en: 69f683ac
export-fetch = { $offset ->
    [none] fetch
   *[other] fetch en { $offset }
}
# en: 8ba298fe
export-fetched = { $records ->
    [0] { $high_watermark ->
        [none] nada nuevo
       *[other] HW { $high_watermark }
    }
    [1] registro { $offset }
   *[other] registros { $offset }–{ $last }
}
# en: 4a2f023b
export-vote = { $pre_vote ->
    [true] Prevoto
    [false] Voto para la época { $epoch }
   *[none] Voto o prevoto
} { $granted ->
    [true] concedido
    [false] negado
   *[none] pedido
}
# en: 7709fbec
figure-leader = El broker { $broker } lidera { $partition }.
# en: ec84705f
figure-isr = { COUNT($brokers) ->
    [1] Solo el broker { $brokers } está sincronizado.
   *[other] Los brokers { AND($brokers) } están sincronizados.
}
# en: f878fa0f
figure-cluster = { $partitions ->
    [one] { $partitions } partición
   *[other] { $partitions } particiones
} en { $brokers ->
    [one] { $brokers } broker.
   *[other] { $brokers } brokers.
}
# en: 2af9b5f4
figure-crashed-leader = { narration-of-partition }El líder se ha caído.
# en: bbacb49c
figure-crash = Caída: { NODE($nodes) }.
# en: 9ac36290
figure-stop = Apagado controlado: { NODE($nodes) }.
# en: 593b2818
figure-started = Arranque: { NODE($nodes) }.
# en: c360261d
figure-pause = En pausa: { NODE($nodes) }.
# en: e1bacc93
figure-resume = Fin de la pausa: { NODE($nodes) }.
# en: 296d88fb
figure-isolate = Sin conexión con el resto: { NODE($nodes) }.
# en: 71bffe14
figure-cut = La red está cortada { $link }.
# en: b2dec299
figure-heal = { $reconnected ->
    [processes] La red vuelve a funcionar para { NODE($nodes) }.
    [all] Toda la red vuelve a funcionar.
   *[other] La red vuelve a funcionar { $link }.
}
# en: 57da39d2
figure-waited = Las escrituras vuelven a completarse, tras esperar hasta { DURATION($wait) }.
# en: 95a78fac
figure-add-broker = { SUBJECT($node) } se une al clúster.
