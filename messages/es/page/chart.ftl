# en: 660ea6ef
title = Métricas en el tiempo
# en: 52282220
tabs =
    .alerts = Merecen alerta
    .all = Todas
# en: 8946bb0b
introduction = Cada gráfico suma todos los procesos en marcha (MaxLag: el máximo). Las métricas PerSec son recuentos
    desde el arranque del proceso. La línea discontinua marca el momento en pantalla.
# en: 338af8df
sampled = Esta ejecución es larga y se muestreó a intervalos: puede faltar un pico breve.
# en: 31bf9d42
reading = Leyendo la ejecución…
# en: a1bd7e48
alwaysZero = siempre 0
# en: 80a1a431
currentValue = { $value ->
    [none] ahora –
   *[other] ahora { $value }
}
# en: 42a948d6
goToPeak = Ir al pico: { $value } a los { CLOCK($time) } s
# en: 7e68455a
change = { $value ->
    [none] sin datos desde { CLOCK($time) } s
   *[other] { $value } desde { CLOCK($time) } s
}
# en: 90e10b2a
outdated = Pausa para actualizar los gráficos.
