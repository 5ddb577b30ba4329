# en: 92a0d506
title = Ayuda
# en: 5b8888d7
description = Un clúster simulado de Apache Kafka: reprodúcelo, retrocede, produce tus propios registros, pregunta por
    qué.
# en: 0b531998
howToRead = En el escenario, cada fila es un broker con su copia del log, una casilla por registro. Los registros
    confirmados están rellenos y en el agua, hasta el high watermark; los huecos aún no están confirmados. El ámbar es
    un fallo, y el rojo una pérdida o un rechazo. Una flecha es un seguidor que pide un offset al líder. «Interior»
    añade los offsets y las épocas de cada réplica, y hasta dónde sabe el líder que ha llegado.
# en: 173406c8
conformance = Cómo se compara el modelo con un clúster real de Kafka
# en: 5e89cd0f
gallery = Todas las historias, con el código para insertarlas
# en: 4c5efadc
globalKeys = Teclas que funcionan en todas partes
# en: 190d001d
stageKeys = Teclas en el escenario y la vista general
# en: cf81856f
timeBarKeys = Teclas en la barra de tiempo
# en: 307dc836
glossary = Glosario
# en: dc1fb3ed
leftOutTitle = Lo que este modelo omite
# en: c47b972a
leftOutIntroduction = Todo aquí es Kafka 4.3, salvo lo que sigue. Cada punto dice qué no verás por ello.
# en: 5fcc9d0e
showLeftOut = Ver los { $points } puntos
# en: 97f1bace
globalEffects =
    .nextStep = el siguiente paso de la historia (en la página completa)
    .previousStep = el paso anterior (en la página completa)
    .back = un paso atrás
    .forward = un paso adelante
    .undo = deshacer tu última acción; su ejecución queda como rama
    .redo = rehacer
    .help = esta ayuda
    .escape = cerrar lo abierto, quitar la selección
# en: 5b23b3ff
stageEffects =
    .move = pasar al siguiente elemento
    .ends = ir al primer broker o a la última réplica
    .open = abrir el menú de un broker, una partición o un cliente; en una réplica, inspeccionarla y luego recorrer sus
        registros
    .select = añadir un broker a la selección, como Shift y un clic
    .drag = una conexión hacia un lado para añadir latencia: cuanto más lejos, más
    .menu = abrir el menú de cualquier elemento, como un clic derecho o una pulsación larga
# en: 83f1c0d2
timeBarEffects =
    .play = reproducir, pausar
    .step = un paso atrás o adelante
    .event = el evento anterior o el siguiente
    .pace = más lento, más rápido
    .switch = alternar entre esta ejecución y la última mostrada
    .marks = en un carril: recorrer las marcas e ir a una
    .ends = ir al inicio o al final
