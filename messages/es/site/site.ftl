# en: c1556549
site-description = Mira cómo Apache Kafka replica una partición. Envía registros, cambia acks, tumba brokers, retrocede
    en el tiempo y pregunta por qué, en tu navegador.
# en: 154ba359
site-needs-script = Esta es una imagen fija del modo libre. Para reproducirlo hacen falta JavaScript y WebAssembly, pero
    esto se lee sin ellos:
# en: 32bba2ee
site-compared = Highwater es un modelo de Apache Kafka 4.3. Mira cómo se compara con un clúster real.
# en: 0595117a
site-trademark = Apache Kafka es una marca de la Apache Software Foundation, que no participa en este proyecto.
# en: 4e5ed466
site-model-made = Esta traducción la hizo un modelo.
# en: c9fe90af
site-outline = Índice
# en: 96c43190
site-outline-essay = Lee el ensayo
# en: 1ac999e9
site-outline-course = Haz el curso
# en: 40654f24
site-outline-stories = Explora las historias
# en: a4489a29
site-level-done = hecho
# en: a3df0ca1
site-on-this-page = En esta página
# en: 0a3764ab
site-categories = Categorías
# en: a3a46385
site-essay = Ensayo
# en: b14d3b87
site-course = Curso
# en: f70e0659
site-stories-title = ¿Qué quieres saber de Kafka?
# en: 3f7ea1a4
site-stories-description = Cada historia responde a una pregunta sobre la replicación, con un clúster que puedes
    observar, rebobinar y cambiar.
# en: 8e5f2168
site-other-stories = Más historias
# en: 652938c3
site-story-length = { $steps } pasos · { $minutes } min
# en: 611ecd7e
site-not-kafka = Esta historia desactiva una de las reglas de seguridad de Kafka, para mostrar lo que esa regla evita.
# en: c3c85987
site-answer = La respuesta
# en: af588ed8
site-change-it = Cámbiala en Highwater
# en: 77fe7527
site-steps = Paso a paso
# en: e3df7517
site-play-from-here = Reproducir desde aquí
# en: 67c71c17
site-in-this-story = En esta historia
# en: 8564acd6
site-related = Historias relacionadas
# en: 44f02626
site-embed = Insertar
# en: 7ff42789
site-embed-paste = Pega esto en tu página. La primera línea carga Highwater, una sola vez para todas las historias de la página.
# en: 778683a0
site-embed-host = Para servir los archivos de Highwater desde tu propio sitio, instala su paquete y ejecuta este
    comando, que muestra la dirección del script que debes usar:
# en: 91970684
site-embed-more = Generadores de sitios, figuras e historias propias
# en: f74cdcb6
site-errors = Errores
# en: cdc05a87
site-errors-title = Los errores de Kafka, explicados
# en: 9f19655b
site-errors-description = Qué significa cada error, qué lo causa y qué hacer.
# en: 94a27a66
site-error-title = { $name }: qué significa { $exception } en Kafka
# en: c5e1db99
site-name-and-meaning = { $name }: { $meaning }
# en: 70bff00a
site-in-java = En Java, con su mensaje por defecto
# en: 4d867892
site-formerly = En clientes antiguos, como { $release }
# en: 44e54d77
site-error-code = Código de error
# en: e29c5db3
site-retriable = Es una RetriableException
# en: de8c308a
site-yes = sí
# en: 5e842f1e
site-no = no
# en: 83eceb0e
site-settings-title = Los ajustes de Kafka, en acción
# en: 1f443bf2
site-settings-description = Qué hace cada ajuste, su valor por defecto en Kafka y qué recomendamos.
# en: 0b3ce322
site-setting-title = { $name } en Kafka: significado y valor por defecto
# en: a9c32cd5
site-default = Por defecto en Kafka
# en: 2bd61187
site-no-default = (sin valor)
# en: bc02123f
site-values = Valores
# en: 56c10828
site-scope = Se aplica a
# en: ea153b6c
site-scope-topic = un topic
# en: ed30b7a1
site-scope-broker = un broker
# en: 2818662a
site-scope-controller = un controlador
# en: 23153ae6
site-scope-producer = un productor
# en: 31b6912d
site-scope-consumer = un consumidor
# en: c098fb83
site-example = Un ejemplo
# en: 0942b8c8
site-stories-about = Historias sobre esto
# en: ecae1cca
site-stories-with = Historias en las que aparece de paso ({ $count })
# en: 6475fc55
site-search-title = ¿Qué buscas?
# en: f4aea873
site-search-description = Pega una línea de un log de Kafka, o busca en las guías, los errores, los ajustes, las
    historias y el manual.
# en: 75b33439
site-search-needs-script = La búsqueda necesita JavaScript.
# en: 58756b0e
site-search-loading = Cargando la búsqueda…
# en: 6d1d6c5d
site-search-failed = No se pudo cargar la búsqueda. Pulsa Intro en el campo para reintentarlo.
# en: 45234d7b
site-search-found = Lo más cercano primero
# en: dafe33d8
site-browse = O recorre las listas:
# en: 05b84179
site-kind-story = Historia
# en: 52273394
site-kind-error = Error
# en: 8da67a18
site-kind-setting = Ajuste
# en: b1c70604
site-kind-essay = Aprender
# en: 3f68b3f7
site-kind-manual = Manual (en inglés)
# en: 6e3402d8
site-kind-check = Comprobar
# en: 0a3547c4
site-check-description = Pega tu configuración para ver si puede perder un registro y qué conviene cambiar.
# en: edb8a246
site-cluster-description = Pega la salida de las herramientas de Kafka para ver qué está en riesgo y qué haría un reinicio.
# en: fe3d1a70
site-copy = Copiar
# en: d898e207
site-copied = Copiado
# en: 8b24bd3e
site-not-copied = Pulsa Ctrl+C o ⌘C
# en: 4a76220e
site-not-found-title = No hay ninguna página en esta dirección
# en: c7ef4d98
site-not-found-description = El enlace puede ser antiguo o estar mal escrito. Busca lo que necesitabas.
# en: 8cfaa42d
site-runbooks-title = ¿Qué le pasa a tu Kafka?
# en: 7ac677a5
site-runbooks-description = Cada guía parte de un síntoma: si los datos corren peligro, cómo distinguir las causas y qué
    hacer.
# en: 2c27fda1
site-paste-line = Pega una línea de un log
# en: a8224a30
site-runbooks-producers = Falla un productor
# en: b6413a4a
site-runbooks-brokers = Brokers y particiones
# en: 3660861d
site-runbooks-consumers = Un consumidor se atasca, o no recibe lo que debe
# en: 1f8ce350
site-danger = ¿Corren peligro los datos?
# en: dd58a40d
site-passes = ¿Se arregla solo?
# en: b77de74c
site-causes = Causas
# en: bbcc7f12
site-in-the-logs = En los logs
# en: 0133e396
site-printer-java = Cliente Java
# en: 2ed9a783
site-printer-old-java = Cliente Java 3.6
# en: 050dced5
site-printer-librdkafka = librdkafka (Python, .NET, Go)
# en: 12fad1bb
site-printer-sarama = Sarama
# en: 89777ea7
site-printer-kafkajs = KafkaJS
# en: eb073ba2
site-printer-kafka-python = kafka-python
# en: 44d59153
site-printer-broker = Broker
# en: 604de0ce
site-printer-controller = Controlador
# en: 9199499b
site-printer-tool = Herramientas de Kafka
# en: fd73561e
site-remedy = Remedio
# en: af878537
site-cost = Coste:
# en: ef21a9e5
site-watch = La causa y su remedio, en una ejecución
# en: 3e3a3b63
site-not-modelled = El modelo de Highwater no tiene esta causa, así que su remedio no se ha ejecutado. Fuente en Kafka:
# en: c64d25ff
site-paste-title = Comprueba tu propio clúster
# en: b0a19705
site-paste-label = Pega la salida de este comando para saber qué está en riesgo y qué efecto tendría un reinicio. No sale
    de tu navegador.
# en: 436a68ae
site-paste-button = Abrir en Tu clúster
# en: 303e43e5
site-runbook-made = Las salidas vienen del modelo de Kafka de Highwater, de las mismas ejecuciones que las figuras.
    Algunos plazos están acortados en ellas.
# en: 6c54d9d4
site-second-opinion = Esta guía es una segunda opinión de un modelo de Kafka, no un diagnóstico de tu clúster.
# en: bfedcb98
site-tested-on-kafka = Qué se ha probado en un clúster real
# en: 29b39e68
site-runbooks-about = Guías
# en: 7f91e424
site-scope-cluster = todo el clúster
# en: fbf78390
site-recommendation = Recomendación
# en: 39a7a5e0
site-values-compared = Los valores, comparados
# en: a97b2e4b
site-kind-runbook = Guía
# en: 4c0cdac3
site-kind-term = Definición
# en: 4e75baee
site-undo = Para deshacerlo:
# en: 54aa0305
site-alert = Una alerta para la próxima vez
# en: ebcd8fa1
site-about-commands = Antes de ejecutar un comando: versiones y valores que sustituir
# en: b1dd45e3
site-commands-assume = Los comandos funcionan con Kafka 3.6 o posterior en modo KRaft, salvo que una nota diga otra cosa.
    Sustituye localhost:9092 por la dirección de un broker, y añade --command-config si usas TLS o SASL. Si systemd,
    Docker o Kubernetes ejecuta tus brokers, páralos y arráncalos con él. Sustituye todo lo que esté entre ángulos.
# en: e6f09449
site-value-topic = El topic afectado. Algunas herramientas lo leen como una expresión regular, en la que un punto vale
    por cualquier carácter.
# en: 59a36b19
site-value-partition = El número de la partición afectada. Repite el paso con cada una.
# en: fdf8072e
site-value-group = El group.id de los consumidores.
# en: bc338345
site-value-transactional-id = El transactional.id del productor.
# en: deea13d5
site-value-broker = El node.id del broker.
# en: 563c495e
site-value-config-file = El archivo de propiedades del nodo, como config/server.properties. Ejecuta el comando en su
    máquina.
# en: 973a210f
site-value-log-dir = La entrada de log.dirs que tiene la partición o el problema. Ejecuta el comando en la máquina de
    ese broker.
# en: 82171527
site-value-server-log = El archivo de log del propio nodo, por defecto logs/server.log.
# en: d0e70dc6
site-value-backup-dir = Un directorio vacío con sitio suficiente, fuera de log.dirs.
# en: 11c01b8f
site-needs-version = Necesita Kafka { $version } o posterior.
# en: aa0aaf74
site-older-command = Con versiones anteriores, usa
# en: 62b9da6e
site-example-output = Salida de ejemplo
# en: ccda6743
site-sign = Lo que ves
# en: 505e3a05
site-cause = Causa probable
# en: f38307f5
site-confirm = Cómo confirmarlo
# en: 7e2160ba
site-first-output = Salida de ejemplo del comando inicial
# en: 675cc6cb
site-value-consumer-log = El archivo de log de la aplicación consumidora.
# en: 5f951df2
site-scope-nodes = brokers y controladores
# en: 7d2a86b3
site-search-none = Ninguna página encaja. Prueba otras palabras, o elige un síntoma abajo.
# en: 1aac3f96
site-search-no-page = { $name } es un error de Kafka, pero aquí no tiene página.
# en: 8872ccda
site-search-weak = Ninguna página encaja bien. Estas comparten algunas palabras. También puedes elegir un síntoma abajo.
# en: 1ccbe3df
site-symptoms = Síntomas
# en: 18cb8ebd
site-releases = Versiones
# en: 6162f772
site-source = Código fuente
