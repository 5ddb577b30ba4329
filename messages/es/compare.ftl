# en: 9a52fff4
compare-label = { $name ->
    [client] el cliente { AND($values) }
    [kafka] Kafka { AND($values) }
   *[other] { $name }={ AND($values) }
}
# en: be27926c
compare-label-copies = { $one ->
    [true] 1 copia
   *[false] { AND($values) } copias
}
# en: 20ccc0ea
compare-label-rule = { $state ->
    [on] con la regla { $name }
    [off] sin la regla { $name }
   *[both] en parte sin la regla { $name }
}
# en: 78e38d78
compare-difference = Las ejecuciones difieren por primera vez tras { DURATION($time) }.
# en: 5eef269f
compare-no-difference = { $until ->
    [none] Ambas ejecuciones tienen las mismas escrituras, respuestas, lecturas y elecciones, con { DURATION($tolerance) } de diferencia como mucho.
   *[other] Durante { DURATION($until) }, ambas ejecuciones tienen las mismas escrituras, respuestas, lecturas y elecciones. Lo posterior no se comparó.
}
# en: 5d3655a1
compare-idempotence-follows = { $on ->
    [true] Con acks=all, el productor de Kafka también es idempotente por defecto.
   *[false] Sin acks=all, el productor de Kafka tampoco es idempotente.
}
# en: e41bfd0b
compare-not-kafka = Una ejecución con una regla desactivada no es Kafka.
# en: 037368f8
compare-fact-acknowledged = Envíos con éxito
# en: 40f334b2
compare-acknowledged = { $acknowledged } de { $sent }
# en: 55321a8f
compare-fact-wait = Mayor espera de un envío
# en: babb545a
compare-fact-leaderless = Tiempo sin líder
# en: ac3f2279
compare-fact-difference = Primera diferencia
# en: 495a901a
compare-instead = { $delay ->
    [0] { $event }
   *[other] { DURATION($delay) } después: { $event }
}
# en: 474e8916
compare-never = Eso no ocurre en esta ejecución.
# en: 6510c8ac
compare-note-left-out = Se omite “{ $line }”: { $reason }.
# en: 65f1a912
compare-note-overridden = Se omite “{ $line }”, porque desharía el cambio.
# en: a79d341f
compare-note-no-answer = Se omite “{ $line }”: con acks=0 no hay respuesta que perder.
# en: d0d0e6fe
compare-note-rewritten = “{ $line }” se ejecuta como “{ $changed }”.
# en: 3591bd6d
compare-note-unchanged = “{ $line }” no admite el cambio: { $reason }.
# en: 8c8a3c60
compare-note-late = “{ $line }” llega { DURATION($delay) } más tarde, porque una acción anterior tarda más.
# en: c107e40d
compare-note-refused = “{ $line }” recibe la respuesta { $error }.
# en: c89cfba4
compare-note-no-copy = “{ $line }” se ejecuta, pero el broker { $broker } no tiene ninguna copia.
# en: f14ff232
compare-more-notes = { $count ->
    [one] Hay { $count } nota más como esta.
   *[other] Hay { $count } notas más como estas.
}
# en: 6a50378b
compare-unknown-change = “{ $text }” no es un cambio que se pueda comparar. Elige uno de la lista.
# en: 2a130560
compare-impossible = { COUNT($notes) ->
    [0] Esta ejecución no tiene nada a lo que aplicar el cambio, o tiene muy pocos brokers.
   *[other] Este cambio no es posible aquí. { JOIN($notes, separator: " ") }
}
# en: af3f65da
compare-too-long = Esta ejecución es demasiado larga para compararla. El límite es de 100 000 pasos, y menos en un clúster grande.
# en: a859a8b2
compare-failed = No se pueden comparar las ejecuciones: { $reason }.
# en: 0fb9bd71
compare-note-no-retry = “{ $line }” se ejecuta, pero no se reenvía ningún registro: aquí descarta otro mensaje, o ninguno.
# en: 9e36c51b
compare-act-sent = { $records ->
    [1] Se envió un registro a { $topic } con acks={ $acks }.
   *[other] Se enviaron { $records } registros a { $topic } con acks={ $acks }.
}
# en: b9f3b45c
compare-act-steady = Empezó el envío continuo a { $topic }, con acks={ $acks }.
# en: aef49a59
compare-with = { $setting }, { $what }.
# en: cdc227d9
compare-with-label = Con { $label }
# en: eb0d56ab
compare-with-mixed-acks = Con distintos acks
# en: af6347a3
compare-with-values = Con { AND($values) }
# en: 8ba0f4bf
compare-with-copies = Con factor de replicación { AND($values) }
# en: dd4db2e0
compare-with-rule = { $state ->
    [on] Con la regla
    [off] Sin la regla
   *[both] Con la regla desactivada en parte
}
# en: d66230d2
compare-worse = { $harm ->
    [lost] { $amount ->
        [one] se perdió { compare-one-record }
        [more] se perdieron más registros
       *[some] se perdieron registros con ack
    }
    [read] { $amount ->
        [one] se leyó { compare-one-record } y luego se perdió
        [more] se leyeron más registros que luego se perdieron
       *[some] se leyeron registros que luego se perdieron
    }
    [duplicated] { $amount ->
        [one] se duplicó { compare-one-record }
        [more] se duplicaron más registros
       *[some] se duplicaron registros
    }
    [reordered] { $amount ->
        [more] se guardaron más registros en desorden
       *[some] se guardaron registros en desorden
    }
    [invariant] se incumplió una garantía de Kafka
    [offline] { $amount ->
        [one] { $is_only_partition ->
            [true] la partición siguió sin líder
           *[false] una partición siguió sin líder
        }
        [more] más particiones siguieron sin líder
       *[some] varias particiones siguieron sin líder
    }
    [blocked] { $amount ->
        [more] las escrituras se bloquearon más tiempo
       *[some] las escrituras se bloquearon
    }
    [failed] { $amount ->
        [one] { $is_only_write ->
            [true] falló el envío
           *[false] falló un envío
        }
        [more] fallaron más envíos
       *[some] fallaron envíos
    }
    [wait] { $is_only_write ->
        [true] la escritura esperó más
       *[false] la escritura más lenta esperó más
    }
    [exposed] { $amount ->
        [one] { compare-one-record } estuvo en un solo broker
        [more] hubo más registros en un solo broker
       *[some] hubo registros en un solo broker
    }
    [unreadable] { $amount ->
        [one] { compare-one-record } nunca se pudo leer
        [more] hubo más registros que nunca se pudieron leer
       *[some] hubo registros que nunca se pudieron leer
    }
    [leaderless] { $amount ->
        [more] una partición estuvo más tiempo sin líder
       *[some] una partición estuvo un tiempo sin líder
    }
    [under-minimum] { $amount ->
        [more] el ISR estuvo más tiempo bajo el mínimo
       *[some] el ISR bajó del mínimo
    }
    [early] los acks llegaron antes de la replicación
   *[slower] los acks tardaron más
}
# en: 594b2634
compare-one-record = { $is_only_write ->
    [true] el registro
   *[false] un registro
}
# en: 3a8ff8f8
compare-no-trade-off = { $is_same ->
    [true] Este cambio no afectó a las escrituras.
   *[false] Este cambio afectó poco a las escrituras.
}
# en: 7ea9a31c
compare-sending-stops = En ambas ejecuciones, el envío termina tras { DURATION($time) }.
# en: 17b04d68
compare-cut-short = Tu ejecución es demasiado larga para compararla entera, así que estas cifras pueden diferir de las que viste.
# en: 02a9c53b
compare-waits = { $is_over ->
    [true] { $longest }
   *[false] más de { $longest }
}{ $median ->
    [none] { "" }
   *[other] { " " }(mediana: { $median })
}
# en: 50f73780
compare-none = nada
# en: c2665ed6
compare-fact-blocked = Tiempo con escrituras bloqueadas
# en: 368d67b1
compare-time = { $is_ongoing ->
    [true] { $time }, hasta el final
   *[false] { $time }
}
