# en: 9376b63a
metric-meaning = { $name ->
    [UnderReplicatedPartitions] Particiones lideradas aquí con alguna réplica fuera del ISR. 0 cuando todo va bien.
    [UnderMinIsrPartitionCount] Particiones lideradas aquí cuyo ISR está por debajo de min.insync.replicas: las escrituras con acks=all se rechazan.
    [AtMinIsrPartitionCount] Particiones lideradas aquí cuyo ISR es justo min.insync.replicas: una pérdida más detiene acks=all.
    [LeaderCount] Particiones lideradas aquí.
    [PartitionCount] Réplicas alojadas aquí, líderes y seguidoras.
    [ReassigningPartitions] Particiones lideradas aquí a las que se están añadiendo o quitando réplicas.
    [IsrShrinksPerSec] Cuántas veces un líder de aquí sacó a un miembro de un ISR.
    [IsrExpandsPerSec] Cuántas veces un líder de aquí dejó volver a una réplica a un ISR.
    [FailedIsrUpdatesPerSec] Cambios de ISR que el controlador rechazó o que no pudieron enviarse.
    [ProducerIdCount] Ids de productor cuyos números de secuencia se recuerdan aquí.
    [MaxLag] El mayor lag, en registros, de un seguidor de este broker en su último fetch.
    [FailedPartitionsCount] Particiones que un seguidor de aquí dejó de copiar tras un error.
    [OfflinePartitionsCount] Particiones sin líder. No se pueden escribir ni leer.
    [PreferredReplicaImbalanceCount] Particiones que no lidera la primera réplica de su asignación.
    [ActiveBrokerCount] Brokers registrados que no están excluidos.
    [FencedBrokerCount] Brokers registrados que están excluidos: no lideran nada ni entran en ningún ISR.
    [ActiveControllerCount] 1 en el controlador activo y 0 en los demás. Una suma de 0 significa que no hay ninguno activo.
    [GlobalTopicCount] Topics del clúster.
    [GlobalPartitionCount] Particiones del clúster.
    [UncleanLeaderElectionsPerSec] Líderes elegidos fuera del ISR y del ELR: pueden perderse registros confirmados. No se cuenta un segundo antes de que la partición se recupere.
    [ElectionFromEligibleLeaderReplicasPerSec] Líderes elegidos del ELR, porque en el ISR nadie podía liderar.
    [BrokerState] 1 arrancando, 2 recuperando sus logs o esperando ser readmitido, 3 en marcha, 6 en apagado controlado, 7 apagándose.
    [byte-rate] { $variant ->
        [LeaderReplication] Bytes por segundo que las réplicas limitadas han enviado a sus seguidores, en la ventana de la cuota.
       *[FollowerReplication] Bytes por segundo que las réplicas limitadas han copiado de sus líderes, en la ventana de la cuota.
    }
    [PurgatorySize] { $variant ->
        [Produce] Peticiones Produce en espera aquí hasta que el ISR tenga sus registros, contadas una vez por partición.
       *[Fetch] Peticiones Fetch en espera aquí hasta que lleguen registros, contadas una vez por partición.
    }
    [ExpiresPerSec] { $variant ->
        [follower] Fetches de seguidores que vencieron sin registros. Normal en reposo.
        [consumer] Fetches de consumidores que vencieron sin registros. Normal en reposo.
       *[DelayedProduceMetrics] Peticiones Produce que vencieron antes de que el ISR tuviera sus registros, una vez por partición.
    }
   *[other] { "" }
}
