# en: 75ffed88
export-event = { CLOCK($time) }{ "  " }{ $event }
# en: 7760b2af
export-event-in = { CLOCK($time) }{ "  " }{ $partition }: { $event }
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
# en: fbf2f24f
export-api = { $is_of_metadata ->
    [true] Fetch del log de metadatos
   *[false] { $api }
}{ $error ->
    [none] { "" }
   *[other] , { $error }
}
# en: 3a707a18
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
# en: 6bdda155
export-vote = { $pre_vote ->
    [true] Prevoto
    [false] Voto para la época { $epoch }
   *[none] Voto o prevoto
} { $granted ->
    [true] concedido
    [false] negado
   *[none] pedido
}
