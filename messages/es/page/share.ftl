title = Compartir
tabs =
    .link = Enlace
    .embed = Insertar
    .story = Historia
    .picture = Imagen
    .text = Texto
    .diagram = Secuencia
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
contentLabels =
    .link = El enlace
    .embed = El código para pegar
    .story = La historia
    .picture = La imagen como SVG
    .text = El texto
    .diagram = El diagrama
copyButtons =
    .link = Copiar enlace
    .embed = Copiar código
    .story = Copiar historia
    .picture = Copiar SVG
    .text = Copiar texto
    .diagram = Copiar diagrama
localFileNote = Este enlace apunta a un archivo de tu equipo. La parte que empieza por # se abre en cualquier copia de
    Highwater.
copied = Copiado.
notCopied = El navegador no permitió copiar. Está seleccionado: pulsa Ctrl+C, o ⌘C en un Mac.
preview = Cómo se ve
from = Desde
to = Hasta
seconds = s
wholeRun = Toda la ejecución
sinceCaption = Desde esta explicación
includeRoutineTraffic = Con el tráfico de rutina: latidos, fetches vacíos, Metadata, ApiVersions
playIt = Reproducir
tooLong = Esta ejecución es demasiado larga para un enlace. Puedes copiar su historia.
emptyInterval = No pasó nada entre estos instantes.
ownStory = Una historia mía
characterCount = { $letters } caracteres
