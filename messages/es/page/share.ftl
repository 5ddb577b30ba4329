# en: 6d100e06
title = Compartir
# en: f6841564
tabs =
    .link = Enlace
    .figure = Figura
    .picture = Imagen
    .embed = Insertar
    .more = Más
# en: 3fd3ba53
introductions =
    .link = Abre esta historia en este momento, con todo lo que hiciste. El enlace contiene la historia y tus acciones;
        no se guarda nada en un servidor.
    .figure = Una figura para tu documentación, con un control deslizante y tus explicaciones. Edítalas, copia el código y
        pégalo en una página.
    .embed = El propio Highwater en tu página, en este momento, para que los lectores sigan jugando. Hasta que carga, ven
        su imagen.
    .story = Toda la ejecución como texto de historia, con tus acciones. Puedes editarlo, guardarlo y ejecutarlo en la
        línea de comandos.
    .picture = Para un README, una wiki, un chat o una diapositiva: el escenario y su explicación en un archivo que no
        necesita scripts.
    .text = Los eventos entre dos instantes.
    .diagram = Los mensajes entre dos instantes como diagrama de Mermaid, que GitHub y muchas herramientas de
        documentación dibujan.
# en: 0154a99d
contentLabels =
    .link = El enlace
    .figure = El código para pegar
    .embed = El código para pegar
    .story = La historia
    .picture = La imagen como SVG
    .text = El texto
    .diagram = El diagrama
# en: 5055d70f
copyButtons =
    .link = Copiar enlace
    .figure = Copiar figura
    .embed = Copiar código
    .story = Copiar historia
    .picture = Copiar SVG
    .text = Copiar texto
    .diagram = Copiar diagrama
# en: 24df2190
localFileNote = Este enlace apunta a un archivo de tu equipo. La parte que empieza por # se abre en cualquier copia de
    Highwater.
# en: b1f54f3d
copied = Copiado.
# en: 098e7289
storyPage = Esta historia también tiene una página, con su respuesta y todos sus pasos:
# en: 65b4af77
notCopied = El navegador no permitió copiar. Está seleccionado: pulsa Ctrl+C, o ⌘C en un Mac.
# en: c1d0ff52
preview = Cómo se ve
# en: e0624acd
from = Desde
# en: 73c5e42c
to = Hasta
# en: eb2e915c
seconds = s
# en: 2eea1185
wholeRun = Toda la ejecución
# en: 709e464f
sinceCaption = Desde esta explicación
# en: df5b3cb4
includeRoutineTraffic = Con el tráfico de rutina: latidos, fetches vacíos, Metadata, ApiVersions
# en: 4bb30c16
playIt = Reproducir
# en: 7048e4ce
tooLong = Esta ejecución es demasiado larga para un enlace. Puedes copiar su historia.
# en: fdc5a177
emptyInterval = No pasó nada entre estos instantes.
# en: 49f00c38
ownStory = Una historia mía
# en: 8475979a
characterCount = { $letters } caracteres
# en: acf61990
otherFormats =
    .story = Historia
    .text = Texto
    .diagram = Secuencia

# en: ace99c53
format = Formato
# en: 41c07f5d
formats =
    .html = HTML
    .mdx = MDX
    .markdown = Bloque Markdown
    .iframe = iframe
# en: 5a0b07b2
folder = ¿Dónde sirve tu sitio los archivos?
# en: b149e7d3
otherOrigin = Una página de otro sitio solo puede cargarlos si este servidor lo permite (CORS). Un iframe no necesita
    ese permiso.
# en: 01be5a5e
onlyLocal = Esta dirección solo funciona en tu equipo. Tus lectores necesitan una de tu sitio, como /highwater/.
# en: 8962ff2f
minimalControls = Solo con la barra de tiempo
# en: 32e88d3b
withScript = Con la etiqueta script
# en: a66e9ba0
install = Para añadir los archivos de Highwater a tu sitio, ejecuta esto en su carpeta:
# en: 8b87ca0a
installLocal = Para añadir los archivos de Highwater a tu sitio, crea el paquete con npm run package en la carpeta de su
    código fuente. Pon ese archivo en la carpeta de tu sitio y ejecuta:

# en: 8d03e0ec
warning = Esta ejecución tiene los nombres de tus topics y racks. Quien reciba un enlace, un código insertado o una
    exportación podrá leerlos.
# en: 4f9db8d5
offer = Pueden sustituirse por topic1, rack1, etc. Los ids de broker, la distribución y los ajustes se mantienen.
# en: 92114b30
replace = Sustituir los nombres
# en: bb28e72f
keep = Compartir con mis nombres
# en: 0b30248a
pastedNamesTitle = Tu clúster, con otros nombres

# en: ff9b8429
extent = Qué mostrar
# en: 122dc0fd
moment = Este momento
# en: 5d10c450
interval = Un intervalo
# en: fe57f106
dark = Fondo oscuro
# en: 3099170b
speed = Velocidad del GIF
# en: 6bad40ba
gifDuration = El GIF dura { $seconds } s; el límite es { $most } s. SVG y PNG muestran una imagen por cada explicación.
# en: 13a421e2
intervalReversed = El intervalo termina antes de empezar.
# en: 9281a443
download = Descargar { $format }
# en: ede1aa31
downloadGif = GIF animado …
# en: ab36563c
loading = Cargando el codificador …
# en: bd1ec39a
encoding = Creando el archivo
# en: f4a1cabd
stop = Detener
# en: ed3e82b1
stopped = Detenido.
# en: f21c9a9b
saved = Descargado { $name }, { $kilobytes } KB.
# en: 9455bbf1
encoderNotLoaded = No se pudo cargar el codificador. Inténtalo de nuevo.
# en: ea55aada
failed = El navegador no pudo dibujar la imagen. SVG funciona sin eso.

# en: 7639fbfe
footer = { $story } · a los { CLOCK($time) } s · Highwater
# en: 4213286f
pictureTitle = { $story }, a los { CLOCK($time) } s
# en: 12e0b837
outcome = Al final: { $outcome }
# en: 5ffdc5b3
clusterSize = { $brokers ->
    [1] { $partitions } particiones en { $brokers } broker.
   *[other] { $partitions } particiones en { $brokers } brokers.
}
# en: 9de874c7
titleWithHeadline = { $story }, a los { CLOCK($time) } s: { $headline }

# en: ccea2663
tooManyCaptions = Un SVG o PNG muestra como máximo { $most } explicaciones, y este intervalo tiene más. Elige uno más
    corto.
# en: 0d73bbca
gifTooLong = El GIF duraría { $seconds } s, y el límite es { $most } s. Elige un intervalo más corto o más velocidad.
# en: 5028d3b4
tooManyPixels = La imagen tendría { $width } × { $height } píxeles, y el límite es { $millions } millones. Un SVG no
    tiene ese límite.
# en: a9767060
makingFigure = Creando la figura …
# en: 59ecb38b
figureEnds =
    .first = Empieza en
    .last = Termina en
# en: d7f56906
captions = Explicaciones
# en: 23113a5f
captionFields =
    .headline = Titular de la explicación { $number }
    .text = Texto de la explicación { $number }
# en: a40fa7c4
captionHints =
    .headline = Titular
    .text = Texto (opcional)
# en: d5dd75e5
includeCaption = Incluir la explicación { $number }, en { $time }
# en: 89ef1d83
restoreCaption = Restaurar la propuesta
# en: a8a2272f
figureFormats =
    .markdown = Markdown
    .html = HTML
# en: e702a3ab
figureObstacles =
    .tooManyPartitions = Una figura muestra como máximo { $partitions } particiones, y este clúster tiene más. Insertar no
        tiene ese límite.
    .tooManyEvents = En este intervalo pasan demasiadas cosas: una figura admite como máximo { $events } eventos, y otros
        tantos pasos cerca de ellos. Empieza más tarde o termina antes.
    .notReproduced = No se pudo escribir este intervalo como historia. Elige otro, o usa Insertar.
# en: c12955d5
playFirst = Aún no ha pasado nada. Cierra este diálogo, envía un registro o tumba un broker, y vuelve.
# en: 029c1cf4
withoutComparison = Una figura muestra una sola ejecución. Para compartir la comparación, usa Insertar.
# en: 8d1e1782
slowFigure = El navegador de tus lectores tardará un poco en calcular esta ejecución. Con una grabación empieza al
    instante: ejecuta npx highwater-playground record sobre tus páginas.
# en: 694bb893
firstFigure = ¿Es la primera figura de este sitio?
# en: 24048fcc
loadScript = Imprime las líneas que cargan el elemento en tus páginas. Añádelas una sola vez.
