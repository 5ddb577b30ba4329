# en: 6d100e06
title = Compartir
# en: 147550ce
tabs =
    .link = Enlace
    .picture = Imagen
    .embed = Insertar
    .more = Más
# en: 5587fb32
introductions =
    .link = Abre esta historia en este momento, con todo lo que hiciste. El enlace contiene la historia y tus acciones;
        no se guarda nada en un servidor.
    .embed = Se reproduce desde este momento en tu propia página. Hasta que carga, los lectores ven su imagen.
    .story = Toda la ejecución como texto de historia, con tus acciones. Puedes editarlo, guardarlo y ejecutarlo en la
        línea de comandos.
    .picture = Para un README, una wiki, un chat o una diapositiva: el escenario y su explicación en un archivo que no
        necesita scripts.
    .text = Los eventos entre dos instantes.
    .diagram = Los mensajes entre dos instantes como diagrama de Mermaid, que GitHub y muchas herramientas de
        documentación dibujan.
# en: 978c2cf4
contentLabels =
    .link = El enlace
    .embed = El código para pegar
    .story = La historia
    .picture = La imagen como SVG
    .text = El texto
    .diagram = El diagrama
# en: ef8f8183
copyButtons =
    .link = Copiar enlace
    .embed = Copiar código
    .story = Copiar historia
    .picture = Copiar SVG
    .text = Copiar texto
    .diagram = Copiar diagrama
# en: bea57553
localFileNote = Este enlace apunta a un archivo de tu equipo. La parte que empieza por # se abre en cualquier copia de
    Highwater.
# en: b1f54f3d
copied = Copiado.
# en: ab63c47e
storyPage = Esta historia también tiene una página, con su respuesta y todos sus pasos:
# en: 2c8b58f0
notCopied = El navegador no permitió copiar. Está seleccionado: pulsa Ctrl+C, o ⌘C en un Mac.
# en: d1f17ff5
preview = Cómo se ve
# en: e0624acd
from = Desde
# en: 73c5e42c
to = Hasta
# en: eb2e915c
seconds = s
# en: 2eea1185
wholeRun = Toda la ejecución
# en: 93883523
sinceCaption = Desde esta explicación
# en: a472e65e
includeRoutineTraffic = Con el tráfico de rutina: latidos, fetches vacíos, Metadata, ApiVersions
# en: 4bb30c16
playIt = Reproducir
# en: 91d18d36
tooLong = Esta ejecución es demasiado larga para un enlace. Puedes copiar su historia.
# en: 30f30248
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
