damaged =
    .title = Este enlace está dañado.
    .text = Se cortó o se alteró y no se puede leer. Copia la dirección completa, desde #v1. hasta el último carácter.
tooLong =
    .title = Este enlace es demasiado largo.
    .text = Supera el tamaño máximo de una historia y no se leyó.
newerFormat =
    .title = Este enlace es más nuevo que esta página.
    .text = Tiene el formato { $version } y esta página lee el formato 1. Recarga para obtener la página más reciente.
invalidField =
    .title = Este enlace no se puede leer.
    .text = Su campo { $field } no es válido. El enlace se alteró o no lo creó Highwater.
cannotDecompress =
    .title = Este navegador no puede descomprimir enlaces.
    .text = Los enlaces van comprimidos y este navegador no tiene DecompressionStream. Usa uno reciente.
storyUnknown =
    .title = Aquí no hay ninguna historia llamada { $name }.
    .text = El enlace se creó con una versión que tiene esa historia.
storyBroken = La historia de este enlace no se puede reproducir.
slowToPlay =
    .title = Este enlace tarda mucho en reproducirse.
    .text = Su ejecución es grande o larga. Mientras se calcula, la página puede no responder durante segundos o
        minutos. { CAPITALIZE($message) }.
sameResult = Este enlace es de otra versión y da el mismo resultado.
otherResult = { $isSameVersion ->
    [true] Este enlace da un resultado distinto del que daba al crearse.
   *[false] Este enlace es de otra versión y da un resultado distinto.
}
otherVersion = Se creó con el motor { $made }; este es { $here }.
storyChanged = La historia ha cambiado desde entonces; se reproduce como es ahora.
outcome = { $isSameOutcome ->
    [true] El resultado en este momento coincide con el guardado en el enlace.
   *[false] El resultado en este momento difiere del guardado en el enlace, así que su autor vio otra cosa.
}
