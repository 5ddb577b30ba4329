title = Métricas en el tiempo
tabs =
    .alerts = Merecen alerta
    .all = Todas
introduction = Cada gráfico suma todos los procesos en marcha (MaxLag: el máximo). Las métricas PerSec son recuentos
    desde el arranque del proceso. La línea discontinua marca el momento en pantalla.
sampled = Esta ejecución es larga y se muestreó a intervalos: puede faltar un pico breve.
reading = Leyendo la ejecución…
alwaysZero = siempre 0
currentValue = { $value ->
    [none] ahora –
   *[other] ahora { $value }
}
goToPeak = Ir al pico: { $value } a los { CLOCK($time) } s
change = { $value ->
    [none] sin datos desde { CLOCK($time) } s
   *[other] { $value } desde { CLOCK($time) } s
}
