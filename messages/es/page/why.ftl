nothingToAsk = Selecciona un registro, una réplica o una petición en espera para preguntar.
askAboutHighWatermark = Preguntar por el high watermark
otherQuestions = Otras preguntas
rootCause = Causa raíz
stepsBetween = { $count } pasos intermedios
moreBranches = { $count } más
allCausesApply = Todo esto a la vez:
