title = Ayuda
description = Un clúster simulado de Apache Kafka: reprodúcelo, retrocede, produce tus propios registros, pregunta por
    qué.
howToRead = En el escenario, cada fila es un broker con su copia del log, una casilla por registro. La bandera es el
    high watermark: las casillas rellenas anteriores están confirmadas; las huecas posteriores, no. Cada casilla tiene
    el color de su época de líder. Una flecha es un seguidor que pide un offset al líder. «Interior» añade bajo el log
    de cada seguidor una línea que indica hasta dónde sabe el líder que ha llegado.
conformance = Cómo se compara el modelo con un clúster real de Kafka
gallery = Todas las historias, con el código para insertarlas
globalKeys = Teclas que funcionan en todas partes
stageKeys = Teclas en el escenario y la vista general
timeBarKeys = Teclas en la barra de tiempo
glossary = Glosario
leftOutTitle = Lo que este modelo omite
leftOutIntroduction = Todo aquí es Kafka 4.3, salvo lo que sigue. Cada punto dice qué no verás por ello.
showLeftOut = Ver los { $points } puntos
globalEffects =
    .nextStep = el siguiente paso de la historia (en la página completa)
    .previousStep = el paso anterior (en la página completa)
    .back = un paso atrás
    .forward = un paso adelante
    .undo = deshacer tu última acción; su ejecución queda como rama
    .redo = rehacer
    .help = esta ayuda
    .escape = cerrar lo abierto, quitar la selección
stageEffects =
    .move = pasar al siguiente elemento
    .ends = ir al primer broker o a la última réplica
    .open = abrir el menú de un broker, una partición o un cliente; en una réplica, inspeccionarla y luego recorrer sus
        registros
    .select = añadir un broker a la selección, como Shift y un clic
    .drag = una conexión hacia un lado para añadir latencia: cuanto más lejos, más
    .menu = abrir el menú de cualquier elemento, como un clic derecho o una pulsación larga
timeBarEffects =
    .play = reproducir, pausar
    .step = un paso atrás o adelante
    .event = el evento anterior o el siguiente
    .pace = más lento, más rápido
    .switch = alternar entre esta ejecución y la última mostrada
    .marks = en un carril: recorrer las marcas e ir a una
    .ends = ir al inicio o al final
