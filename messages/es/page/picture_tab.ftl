# en: ff9b8429
extent = Qué mostrar
# en: 122dc0fd
moment = Este momento
# en: 5d10c450
interval = Un intervalo
# en: fe57f106
dark = Fondo oscuro
# en: f92f78ef
speed = Velocidad del GIF
# en: e4e22410
gifDuration = El GIF dura { $seconds } s; el límite es { $most } s. SVG y PNG muestran una imagen por cada explicación.
# en: 2279e732
intervalReversed = El intervalo termina antes de empezar.
# en: 9281a443
download = Descargar { $format }
# en: ede1aa31
downloadGif = GIF animado …
# en: ab36563c
loading = Cargando el codificador …
# en: 129fdfe0
encoding = Creando el archivo
# en: f4a1cabd
stop = Detener
# en: ed3e82b1
stopped = Detenido.
# en: c34a00ad
saved = Descargado { $name }, { $kilobytes } KB.
# en: 9455bbf1
encoderNotLoaded = No se pudo cargar el codificador. Inténtalo de nuevo.
# en: 58d28482
failed = El navegador no pudo dibujar la imagen. SVG funciona sin eso.
