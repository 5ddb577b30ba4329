# en: 80996f07
console-offset = Offset { $offset } en la partición { $partition } de { $topic }. Con --time latest es el high watermark: los registros anteriores se pueden leer. Con --time earliest es el inicio del log.
# en: f58ac3d8
console-meaning = { $kind ->
    [Topic] El nombre del topic, { $value }.
    [TopicId] Un id aleatorio, asignado al crear el topic. Un topic que se borra y se vuelve a crear recibe otro.
    [PartitionCount] El número de particiones: { $value }. Se numeran desde 0.
    [ReplicationFactor] El número de réplicas de la primera partición: { $value }. No cuentan las que aún se están añadiendo.
    [Configs] { $value ->
        [none] Ningún ajuste de este topic difiere de los valores por defecto de Kafka.
       *[other] Ajustes que difieren de los valores por defecto de Kafka, fijados en el topic o para todo el clúster.
    }
    [Partition] La partición { $value } del topic: un log ordenado.
    [Leader] { $value ->
        [none] Ningún broker lidera: la partición está offline. Nadie puede escribir ni leer hasta que vuelva una réplica elegible.
       *[other] Lidera el broker { $value }: acepta las escrituras. Son los metadatos del controlador; un broker puede enterarse más tarde.
    }
    [Replicas] Los brokers a los que está asignada la partición: { $value }. El primero, { $first }, es el líder preferido. La lista incluye los brokers caídos.
    [Isr] { $value ->
        [none] Ninguna réplica está sincronizada.
       *[other] Réplicas sincronizadas: { $value }. acks=all las espera, y el próximo líder es una de ellas. Un seguidor sigue en la lista hasta que lleva replica.lag.time.max.ms atrasado, o su broker queda excluido o se apaga.
    }
    [Elr] { $value ->
        [none] No hay réplicas elegibles: de ninguna réplica fuera del ISR se sabe que tenga todos los registros confirmados.
       *[other] Réplicas elegibles: { $value }. Salieron del ISR cuando bajó de min.insync.replicas. El controlador confía en que tengan todos los registros confirmados, y elige una si nadie del ISR puede liderar.
    }
    [LastKnownElr] { $value ->
        [none] No consta ningún último líder conocido.
       *[other] El broker { $value } fue el último líder antes de que la partición quedara offline. Puede volver a liderar si ISR y ELR están vacíos, aunque puedan faltarle registros confirmados.
    }
    [Adding-Replicas] Réplicas que está añadiendo una reasignación: { $value }. Entran al ISR cuando se ponen al día.
    [Removing-Replicas] Réplicas que está quitando una reasignación: { $value }. Se borran cuando las añadidas están en el ISR.
    [offset-skipped] El líder no devolvió ningún offset. La herramienta sigue con las demás particiones.
    [elected] El controlador eligió un nuevo líder para estas particiones. Los brokers se enteran por el log de metadatos.
    [already-elected] Estas particiones ya tienen el líder pedido.
    [election-failed] El controlador no encontró ninguna réplica elegible.
    [exception] La primera línea de una traza de pila. Aquí se omite el resto.
    [elections-failed] La herramienta termina con error si falló alguna elección.
    [plan] Un plan de reasignación: los brokers de cada partición, primero el líder preferido. «any» deja que el broker elija el directorio de logs.
    [rollback] El plan de arriba es la asignación actual. Ejecutarlo desharía el traslado.
    [move-started] El controlador anotó las réplicas nuevas. Copian como cualquier seguidor; las viejas se quitan cuando todas las nuevas están en el ISR.
    [move-cancelled] Se quitan las réplicas añadidas. Las demás quedan, en el orden que les dio la reasignación.
    [move-in-progress] Una réplica añadida aún no está en el ISR.
    [move-completed] Las réplicas coinciden con el plan, en su orden.
    [no-move] No hay ninguna reasignación en curso, y las réplicas no coinciden con el plan.
    [throttles] La herramienta quita los límites de velocidad del traslado de los brokers y de los topics.
    [move] Una partición en traslado: sus réplicas actuales y futuras, las que se añaden y las que se quitarán.
    [created] El controlador anotó el topic. Los brokers se enteran por el log de metadatos.
    [metric-names] En los nombres de métricas, ambos caracteres pasan a ser guiones bajos.
    [retry] Se reenvía un lote. No se avisa a la aplicación.
    [send-failed] Un registro falló definitivamente, y la herramienta sigue. El registro aún puede estar guardado.
    [unknown-broker] Ningún broker vivo tiene este id, así que la herramienta no envió ninguna petición.
    [no-directory-moves] Ninguna de estas réplicas se está moviendo entre los directorios de logs de un broker, así que no hay ningún traslado de ese tipo que cancelar.
    [error] La herramienta o el controlador rechazó la petición, o esta agotó su tiempo.
   *[other] { "" }
}
