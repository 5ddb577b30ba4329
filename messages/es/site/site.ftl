# en: 408ea337
site-skip = Saltar al contenido
# en: 0bdbb12a
site-description = Mira cómo Apache Kafka replica una partición. Envía registros, cambia acks, tumba brokers, retrocede
    en el tiempo y pregunta por qué, en tu navegador.
# en: a09da477
site-needs-script = Esta es una imagen fija del modo libre. Para reproducirlo hacen falta JavaScript y WebAssembly, pero
    esto se lee sin ellos:
# en: 32bba2ee
site-compared = Highwater es un modelo de Apache Kafka 4.3. Mira cómo se compara con un clúster real.
# en: 5aad9468
site-trademark = Apache Kafka es una marca de la Apache Software Foundation, que no participa en este proyecto.
# en: c70eb25f
site-model-made = Esta traducción la hizo un modelo.
# en: 55eae72c
site-chapters = Capítulos
# en: a3df0ca1
site-on-this-page = En esta página
# en: 71de92cc
site-kinds = Historias, errores y ajustes
# en: f70e0659
site-stories-title = ¿Qué quieres saber de Kafka?
# en: d07574e5
site-stories-description = Cada historia responde a una pregunta sobre la replicación, con un clúster que puedes
    observar, rebobinar y cambiar.
# en: 8e5f2168
site-other-stories = Más historias
# en: 652938c3
site-story-length = { $steps } pasos · { $minutes } min
# en: 36fe8477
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
# en: 6e99d946
site-embed = Pon esta historia en tu propia página
# en: f74cdcb6
site-errors = Errores
# en: baf60b37
site-errors-title = Los errores de Kafka, explicados
# en: 3ba20a11
site-errors-description = Los errores que muestran las historias: qué significa cada uno y cómo llega a él un clúster.
# en: 94a27a66
site-error-title = { $name }: qué significa { $exception } en Kafka
# en: c5e1db99
site-name-and-meaning = { $name }: { $meaning }
# en: 4a301b4b
site-in-java = En Java, con su mensaje por defecto
# en: 4d867892
site-formerly = En clientes antiguos, como { $release }
# en: 44e54d77
site-error-code = Código de error
# en: 8f2b2b8e
site-retriable = Es una RetriableException
# en: de8c308a
site-yes = sí
# en: 5e842f1e
site-no = no
# en: fc6efc8c
site-settings-title = Los ajustes de Kafka, en acción
# en: 458f5303
site-settings-description = Los ajustes de los que tratan las historias: qué hace cada uno y su valor por defecto en
    Kafka.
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
# en: 8bfd78d5
site-example = Un ejemplo
# en: d7b12b26
site-stories-about = Historias sobre esto
# en: 72498758
site-stories-with = Historias en las que aparece de paso ({ $count })
# en: 6475fc55
site-search-title = ¿Qué buscas?
# en: e9492e4b
site-search-description = Busca en las historias sobre la replicación de Kafka, sus errores y ajustes, y el manual.
# en: 3348fab0
site-search-needs-script = La búsqueda necesita JavaScript.
# en: 4a1d9604
site-search-loading = Cargando la búsqueda…
# en: 8b05dc2d
site-search-failed = No se pudo cargar la búsqueda. Pulsa Intro en el campo para reintentarlo.
# en: df1f78ed
site-search-none = No hay resultados. Prueba otras palabras o el nombre de un error.
# en: 628dff8a
site-search-found = Lo más cercano primero
# en: b43e6c55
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
# en: 56c7a27c
meaning-DUPLICATE_BROKER_REGISTRATION = El controlador aún tiene una sesión viva de un proceso anterior con este id de
    broker. Tras un reinicio, el broker lo reintenta y es admitido cuando esa sesión termina
    (broker.session.timeout.ms).
# en: c8cd7df5
meaning-INVALID_REPLICATION_FACTOR = El topic pide más réplicas que brokers registrados, o menos de una. No se crea
    ningún topic.
# en: fda03f06
meaning-UNKNOWN_TOPIC_ID = Este broker no conoce ningún topic con el id de la petición. El topic se ha borrado, o el
    broker aún no sabe de él.
# en: da3fa847
meaning-PREFERRED_LEADER_NOT_AVAILABLE = Se rechazó una elección preferida, porque la primera réplica de la asignación
    no está en el ISR o no está viva. El líder actual se queda.
# en: 6069edde
meaning-NEW_LEADER_ELECTED = El controlador aceptó un cambio del ISR pedido por el líder, y eso completó una
    reasignación que dio otro líder a la partición.
