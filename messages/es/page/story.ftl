# en: d57a46b6
introduction = Esta ejecución como texto, con tus acciones. Si ejecutas una versión editada, esta queda como rama.
# en: 86e85d90
text = Texto de la historia
# en: df6b96f4
run = Ejecutar
# en: 4252a30a
runKeys = Ctrl Enter
# en: b54ef3c1
revert = Descartar cambios
# en: 06b2e9f2
openFile = Abrir archivo…
# en: 8bf4c942
dropHint = Suelta el archivo para abrirlo.
# en: eba7c0d2
noErrors = Sin errores de sintaxis.
# en: 1f41c9d0
errorCount = { $count ->
    [1] 1 error
   *[other] { $count } errores
}
# en: 55d0bd99
runFailed = La ejecución falló:
# en: 7a854efb
errorLocation = línea { $line }, columna { $column }
# en: b61fb3fe
loadCurrentRun = Cargar la ejecución actual
# en: 3bc505a0
tooLarge = { $name } tiene { $bytes } bytes; el límite es { $most }.
# en: c2407c73
unreadable = No se pudo leer { $name }.
# en: 07d4f463
fileLoaded = { $name } está cargado y aún no se ha ejecutado.
# en: e5450df4
defaultTitle = Una historia tuya
# en: 917902c0
suggestions = Sugerencias
# en: bf4a1848
suggestionsHint = Ctrl+Espacio salta aquí desde el texto.
# en: fe0694c9
syntaxHint = Cada línea es un comando, seguido de argumentos y opciones clave=valor.
# en: 62770363
isOnStage = Este texto ya está en el escenario.
