introduction = Esta ejecución como texto, con tus acciones. Si ejecutas una versión editada, esta queda como rama.
text = Texto de la historia
run = Ejecutar
runKeys = Ctrl Enter
revert = Descartar cambios
openFile = Abrir archivo…
dropHint = Suelta el archivo para abrirlo.
noErrors = Sin errores de sintaxis.
errorCount = { $count ->
    [1] 1 error
   *[other] { $count } errores
}
runFailed = La ejecución falló:
errorLocation = línea { $line }, columna { $column }
loadCurrentRun = Cargar la ejecución actual
tooLarge = { $name } tiene { $bytes } bytes; el límite es { $most }.
unreadable = No se pudo leer { $name }.
fileLoaded = { $name } está cargado y aún no se ha ejecutado.
defaultTitle = Una historia tuya
suggestions = Sugerencias
suggestionsHint = Ctrl+Espacio salta aquí desde el texto.
syntaxHint = Cada línea es un comando, seguido de argumentos y opciones clave=valor.
