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
# en: 0cdd5595
compare-headline = { $what ->
    [lost] Las mismas acciones. Un cambio decide qué se pierde.
    [read] Las mismas acciones. Un cambio decide si se leyó un registro perdido.
    [duplicated] Las mismas acciones. Un cambio decide qué se guarda dos veces.
    [reordered] Las mismas acciones. Un cambio decide el orden de los registros.
    [failed] Las mismas acciones. Un cambio decide qué envíos fallan.
    [unanswered] Las mismas acciones. Un cambio decide qué envíos tienen respuesta.
    [uncommitted] Las mismas acciones. Un cambio decide qué leen los consumidores.
    [invariant] Las mismas acciones. Un cambio decide si se cumplen las garantías de Kafka.
    [wait] El mismo resultado, pero un productor espera más.
    [leaderless] El mismo resultado, pero una ejecución pasa más tiempo sin líder.
   *[nothing] Las mismas acciones, y el mismo resultado para los registros.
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
# en: 0176172a
compare-no-harm = Ningún registro se pierde ni se guarda dos veces.
# en: dffb6f63
compare-harm = { $harm ->
    [lost] { $count ->
        [one] Se pierde { $what }, aunque su envío tuvo éxito.
       *[other] Se pierden { $what }, aunque sus envíos tuvieron éxito.
    }
    [read] { $count ->
        [one] Se leyó { $what } antes de perderse.
       *[other] Se leyeron { $what } antes de perderse.
    }
    [duplicated] { $count ->
        [one] Se guarda { $what } más de una vez.
       *[other] Se guardan { $what } más de una vez.
    }
    [reordered] { $count ->
        [one] Se guarda { $what } tras un registro enviado después.
       *[other] Se guardan { $what } tras un registro enviado después.
    }
    [failed] El productor recibió un error para { $what }.
    [unanswered] El productor no tiene respuesta para { $what }.
   *[uncommitted] { $count ->
        [one] Se envió con éxito { $what }, pero ningún consumidor puede leerlo aún.
       *[other] Se enviaron con éxito { $what }, pero ningún consumidor puede leerlos aún.
    }
}
# en: 7c99cb4f
compare-invariant = Se violó el invariante { $invariant }.
# en: 037368f8
compare-fact-acknowledged = Envíos con éxito
# en: 40f334b2
compare-acknowledged = { $acknowledged } de { $sent }
# en: 55321a8f
compare-fact-wait = Mayor espera de un envío
# en: ef338f53
compare-longest-wait = { $is_waiting ->
    [true] más de { DURATION($longest) }
   *[false] { DURATION($longest) }
}{ $name ->
    [none] { "" }
   *[other] , para el registro { $name }
}
# en: 0dabb8de
compare-waits = { $median ->
    [none] { $longest }
   *[other] { $longest }; la mediana es { DURATION($median) }
}
# en: 94759675
compare-no-wait = ninguna
# en: babb545a
compare-fact-leaderless = Tiempo sin líder
# en: 926a7100
compare-leaderless = { $time ->
    [0] ninguno
   *[other] { $still ->
        [true] { DURATION($time) }, hasta el final
       *[false] { DURATION($time) }
    }
}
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
