# en: 13cd805e
the_life_of_a_batch =
    El líder de la partición lo añade a su log, y los seguidores lo copian de allí. Cuando todas las réplicas
    sincronizadas lo tienen, queda confirmado: un productor con acks=all recibe el ack, y los consumidores pueden
    leerlo.
# en: 0edd4d2a
acks_0_1_and_all_wait_for_different_things =
    acks=0 no espera nada, acks=1 espera a que el líder lo añada, y acks=all a todas las réplicas sincronizadas. Por
    defecto, ninguno espera a un disco.
# en: b6367288
high_watermark_waits_for_the_slowest_in_sync_replica =
    Cuando el high watermark lo ha pasado, es decir, cuando lo tiene todo el ISR, las réplicas sincronizadas. No basta
    una mayoría, así que el miembro más lento del ISR marca el ritmo.
# en: b5a6cc43
followers_learn_the_high_watermark_one_fetch_later =
    Las respuestas del líder a sus fetches llevan su high watermark. Por eso un seguidor se entera de una confirmación
    al menos un fetch después que el líder.
# en: 794e111f
one_broker_leads_and_follows =
    Ningún broker lidera el clúster: cada partición tiene su propio líder. Un mismo broker lidera unas particiones y es
    seguidor en otras.
# en: 75e0711e
writes_do_not_pass_through_the_controller =
    Guarda los metadatos: quién lidera cada partición y quién está en su ISR. Los registros nunca pasan por él, así que
    las escrituras siguen sin él hasta que haya que cambiar un líder o un ISR.
# en: a5f2d182
produce_to_a_follower_finds_the_leader =
    No, solo el líder acepta registros. Cualquier otra réplica responde NOT_LEADER_OR_FOLLOWER e indica el líder, y el
    productor de Java lo reintenta allí.
# en: eb1a3646
replication_factor_one =
    Solo si puedes prescindir de la partición mientras su broker esté caído, y de sus registros si se pierde el disco.
    Con una réplica, ni siquiera acks=all espera a nadie más, y Kafka no crea otra copia por sí solo.
# en: 6e88ebb2
more_copies_survive_more_and_cost_more =
    Con min.insync.replicas=2, tres copias siguen aceptando escrituras tras un fallo, y cinco tras más. Cada copia
    adicional cruza la red y ocupa un disco una vez más.
# en: e47596fe
a_rare_race_loses_a_record_with_acks_all =
    Sí, pero solo en una carrera rara que necesita mensajes retrasados, una elección del líder preferido y dos caídas. Un
    líder que se entera de dos elecciones a la vez se fía de lo que un seguidor le dijo antes, y da el ack a un registro que
    ese seguidor ya ha truncado. acks=all sigue siendo la opción correcta.
# en: ddab0c33
acks_1_record_is_lost_when_its_leader_dies =
    No: el líder da el ack cuando solo él tiene el registro. Si cae antes de que un seguidor lo copie, el registro se
    pierde, y el productor nunca se entera.
# en: 993d638f
acks_0_producer_never_knows =
    El productor no recibe respuesta, así que un registro rechazado o que nunca llega cuenta como enviado. Hasta un
    cambio de líder planificado puede perder registros, y ni el productor ni el consumidor ven un hueco.
# en: 79fd17b9
unclean_election_loses_committed_records =
    Cuesta todos los registros confirmados que le falten al nuevo líder, incluso los que recibieron el ack con acks=all.
    A cambio, la partición vuelve enseguida; por defecto unclean.leader.election.enable es false, y Kafka espera a una
    réplica completa.
# en: 0bf60f7e
power_loss_of_the_last_replica =
    No: acks=all promete copias en las réplicas sincronizadas, y todas pueden estar solo en memoria. Un broker que sufre
    un corte de luz puede perder registros con ack, así que Kafka prefiere una réplica que se sabe completa.
# en: 8bbb3e75
old_leader_truncates_its_divergent_tail =
    Tenía registros que el nuevo líder no tiene, normalmente porque era el líder y nadie los había copiado. Con las
    épocas de líder halla dónde se separan los dos logs, corta el suyo ahí y copia el resto.
# en: 8c53d55c
isolated_leader_is_a_zombie_until_it_learns =
    Dos brokers pueden creer que lideran, pero solo uno puede confirmar registros. El que está aislado sigue dando el
    ack a las escrituras con acks=1, que se pierden cuando conoce la nueva época; las de acks=all agotan su tiempo.
# en: 0ca4c0dd
response_lost_record_kept =
    El registro se guardó, pero la respuesta se perdió, así que se envió de nuevo. Con enable.idempotence, activo por
    defecto, el líder reconoce el reintento del propio productor, pero nunca un segundo send() de la aplicación.
# en: 4a22b0b7
a_retry_after_a_lost_answer_is_recognised =
    El productor numera sus registros, y el líder recuerda los números de los últimos cinco lotes de cada productor. Un
    reintento recibe el offset original y no se escribe otra vez, ni siquiera con un líder nuevo.
# en: 5fe4da2a
a_batch_given_up_ends_the_epoch_of_its_producer =
    Tras una TimeoutException no puedes saberlo: el registro puede estar guardado aunque delivery.timeout.ms se haya
    agotado. Si la aplicación lo envía de nuevo, es un registro nuevo, y la idempotencia no lo elimina.
# en: c500c541
two_producers_one_order =
    El líder de cada partición: los registros quedan en el orden en que le llegan, sin importar quién envió primero.
    Entre particiones no hay orden.
# en: 509de609
five_in_flight_stay_in_order_after_the_first_failed =
    No con un productor idempotente, que es lo predeterminado. Si un lote falla, el líder rechaza los siguientes con
    OUT_OF_ORDER_SEQUENCE_NUMBER, y el productor los reenvía todos en orden.
# en: c919d0fa
a_gap_in_the_sequence_is_refused =
    Es un lote cuyo número de secuencia no es el siguiente que el líder espera de su productor. El líder no escribe nada
    y responde OUT_OF_ORDER_SEQUENCE_NUMBER, porque el lote que falta aún puede llegar.
# en: 14802d04
a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time =
    O un broker se ha detenido o ha perdido su sesión, o, como aquí, un seguidor lleva replica.lag.time.max.ms sin
    ponerse al día. El líder lo saca entonces tras 30 a 45 s, y hasta ese momento el high watermark lo espera.
# en: e138effe
a_follower_that_caught_up_joins_the_isr_again =
    Sigue copiando hasta que pide un offset en el high watermark o más allá, dentro de la época actual del líder.
    Entonces el líder lo propone para el ISR, y el controlador escribe el cambio.
# en: 992c35f8
a_slow_disk_makes_a_follower_lag =
    acks=all es tan lento como la réplica sincronizada más lenta, así que un seguidor con un disco lento retrasa todas
    las escrituras. Sigue en el ISR mientras se ponga al día dentro de replica.lag.time.max.ms.
# en: 00cc2b27
a_paused_follower_is_fenced_first =
    Un seguidor en pausa no hace fetch ni envía latidos, así que las escrituras con acks=all lo esperan. Tras
    broker.session.timeout.ms, 9 s, el controlador lo excluye y lo saca del ISR, y las escrituras siguen.
# en: 555a1e83
slow_follower_cannot_become_leader =
    Solo mientras siga en el ISR, o sea elegible porque tiene todos los registros confirmados. Si no, se le pasa por
    alto, y por defecto Kafka prefiere dejar la partición sin líder antes que elegirlo.
# en: 027cc663
min_isr_refuses_before_the_append =
    La partición tiene menos réplicas sincronizadas que min.insync.replicas, así que su líder rechaza las escrituras con
    acks=all. No se escribió nada, y un reintento funciona cuando vuelven al ISR suficientes seguidores.
# en: 716328df
appended_then_stuck_below_min_isr =
    El líder añadió el registro cuando el ISR aún era suficiente, y luego esperó en vano a los seguidores.
    REQUEST_TIMED_OUT no quita nada del log, así que el registro se confirmó cuando volvió un seguidor.
# en: 2ace1ab7
before_3_7_an_error_came_after_the_append =
    Sí, si el error es NOT_ENOUGH_REPLICAS_AFTER_APPEND: el registro ya está en el log. Hasta Kafka 3.6, un líder que se
    quedaba solo en el ISR lo confirmaba, y los consumidores leían lo que el productor daba por fallido.
# en: 4155954b
min_isr_equal_to_replication_factor_stops_writes_at_one_failure =
    Con tres réplicas no deja margen: un solo reinicio detiene todas las escrituras con acks=all. Con
    min.insync.replicas=2 continúan, y un registro con ack sigue sobreviviendo a la pérdida de un broker.
# en: aa60c76c
consumer_lag_is_not_replication_lag =
    El lag del consumidor es su distancia al high watermark, y el de replicación, la de un seguidor al final del log del
    líder. Un seguidor atascado frena el high watermark, así que el lag del consumidor puede ser 0 durante una avería.
# en: a2ac1e6a
committed_record_is_not_committed_offset =
    No. Un registro está confirmado cuando lo tienen todas las réplicas sincronizadas y el high watermark lo ha dejado
    atrás. Un offset confirmado es la posición que ha guardado un grupo de consumidores, así que un consumidor que se
    reinicia vuelve a leer los registros a partir de ahí.
# en: 3b49c968
a_group_reads_again_what_it_could_not_commit =
    Un miembro que asume una partición empieza en el último offset confirmado del grupo. Esos offsets van a
    __consumer_offsets, y guardarlos puede fallar sin que se note mientras la lectura sigue, así que todo lo leído desde
    entonces vuelve a llegar.
# en: 21fd5d16
a_new_leader_does_not_rebalance_a_group =
    No: a un miembro se le asigna una partición, no un broker, y sigue leyendo del nuevo líder en el mismo offset. Un
    grupo se rebalancea cuando cambian sus miembros, sus suscripciones o sus particiones.
# en: 1d22d1cc
one_copy_of_the_offsets_topic_stops_a_group =
    Si __consumer_offsets tiene una sola réplica, el coordinador de un grupo cae con ese broker, y los miembros reciben
    COORDINATOR_NOT_AVAILABLE. offsets.topic.replication.factor solo cuenta al crear el topic, así que añade réplicas
    con una reasignación.
# en: d271f197
an_offset_out_of_range_is_reset =
    Normalmente la retención ha borrado los registros de ese offset, porque no espera a los consumidores. Tras
    OFFSET_OUT_OF_RANGE, auto.offset.reset decide dónde sigue la lectura, y su valor por defecto también se salta los
    registros que aún existen.
# en: b51a50ef
a_consumer_reads_from_the_follower_in_its_rack =
    Sí, de una réplica de su propio rack, si definen client.rack y los brokers definen replica.selector.class. Un
    seguidor solo sirve lo que está bajo su propio high watermark, así que los registros llegan un poco más tarde.
# en: b373f4bb
read_committed_stops_at_the_last_stable_offset =
    Con isolation.level=read_committed se detiene en el último offset estable, donde empieza la transacción abierta más
    antigua. Todo lo posterior espera hasta que se replique el marcador de esa transacción.
# en: 061bcc63
a_commit_marker_leaves_a_lag_of_1 =
    Cada transacción termina en un marcador, que ocupa un offset pero nunca se entrega a la aplicación. Si esta confirma
    el offset de su último registro más 1, queda uno por detrás; si confirma la posición del consumidor, su lag es 0.
# en: ba0b1d6a
an_abandoned_transaction_blocks_read_committed =
    Un productor cayó con una transacción abierta, y todos los registros posteriores de la partición esperan tras ella,
    los escribiera quien los escribiera. El coordinador la aborta tras transaction.timeout.ms, 60 s por defecto.
# en: 0f83e217
a_lost_marker_leaves_a_hanging_transaction =
    Búscala con kafka-transactions find-hanging y abórtala con la misma herramienta. Ningún plazo la termina, porque el
    coordinador ya la dio por acabada y la partición perdió su marcador.
# en: a236a0af
exactly_once_covers_output_and_offsets =
    Cubre lo que una transacción escribe en el mismo clúster de Kafka: los registros de salida y los offsets consumidos
    cuentan juntos o no cuentan. Un registro aún puede procesarse dos veces, y con él un correo o una escritura en una
    base de datos.
# en: af6b7338
controlled_shutdown_moves_leaders_first =
    Primero avisa al controlador, que da nuevos líderes a sus particiones y lo saca de todos los ISR. A los productores
    les basta un reintento, y nadie espera a que expire una sesión como tras una caída.
    Los registros escritos con acks=0 o acks=1 durante el relevo aún pueden perderse.
# en: 6b81bc63
rolling_restart_with_no_headroom =
    Cuando ya no haya ninguna partición subreplicada. No basta con que el proceso esté en marcha: hasta que el último
    broker vuelva a todos los ISR, la siguiente parada puede dejar menos de min.insync.replicas, y las escrituras se
    detienen.
# en: 8af6a255
metrics_follow_an_outage =
    UnderReplicatedPartitions indica que una réplica no está sincronizada, UnderMinIsrPartitionCount que se rechaza
    acks=all, y OfflinePartitionsCount que nadie lidera. Vigila las tres, porque las dos primeras no ven una partición
    sin líder.
# en: 39b7d0f6
preferred_leader_takes_over_again =
    No por el hecho de volver: regresa como seguidor. Si es el líder preferido, la primera réplica de la asignación, una
    elección preferida le devuelve el liderazgo cuando ya está en el ISR.
# en: 76a0a8e3
leadership_drifts_and_is_rebalanced =
    Cada reinicio pasa los liderazgos de un broker a otros, y no vuelven con él. El controlador los devuelve a los
    líderes preferidos cada cinco minutos (leader.imbalance.check.interval.seconds).
# en: 63a61966
a_partition_moves_by_adding_before_it_removes =
    Una reasignación añade primero la réplica nueva, que copia el log como cualquier seguidor. La réplica antigua solo
    se elimina cuando la nueva está en el ISR.
# en: ae3f2a6d
a_reassignment_changes_the_replication_factor =
    Con una reasignación que dé a cada partición una lista de réplicas más larga o más corta. El factor de replicación
    es solo la longitud de esa lista, así que kafka-topics --alter no puede cambiarlo.
# en: 1f441339
a_new_broker_gets_no_partitions =
    Kafka solo elige brokers al crear una partición, y nunca mueve una réplica por sí solo. Un broker nuevo sigue vacío
    hasta que le reasignes particiones o crees otras nuevas.
# en: 9af22b5d
a_broker_is_removed_after_its_replicas_have_moved =
    Reasigna sus réplicas a otros brokers, detenlo y luego anula su registro. Detenerlo sin más solo mueve sus
    liderazgos, y deja a cada una de sus particiones con una copia menos.
# en: 7980cf96
three_replicas_need_three_registered_brokers =
    Un broker tiene como mucho una réplica de cada partición, así que un topic con más réplicas que brokers registrados
    recibe INVALID_REPLICATION_FACTOR. Añade brokers o pide menos réplicas, también para los topics internos, que piden
    3 por defecto.
# en: 4682e7ba
a_deleted_topic_does_not_come_back_with_its_broker =
    El borrado no espera a ningún broker, y los registros antiguos no vuelven con él. Al regresar, reconoce su log por
    el id del topic antiguo y lo aparta, aunque un topic nuevo se llame igual.
# en: 54d991d1
a_reassignment_competes_with_producers =
    Una reasignación copia logs enteros tan rápido como permite la red, y los fetches que acks=all espera hacen cola
    detrás. Un límite de velocidad hace más lento el traslado y devuelve a los productores su latencia.
# en: 9e47a6ef
a_throttled_move_races_the_writes =
    El límite también cuenta los registros nuevos que debe copiar la réplica nueva, así que por debajo del ritmo de
    escritura esta se queda cada vez más atrás. Súbelo por encima de ese ritmo, y verifica el traslado terminado para
    quitarlo.
# en: 772aa69f
a_disk_fills_up =
    Un broker se para en seco cuando falla una escritura en su único disco, y sus registros quedan intactos. Las otras
    réplicas guardan los mismos registros y pronto le siguen, así que dales más espacio y limita el log con
    retention.bytes.
# en: ce2c37c6
a_crashed_broker_recovers_its_log =
    Tras una caída o una parada forzada, un broker relee cada archivo de log que no se volcó del todo antes de volver a
    servir. Un apagado limpio le ahorra esta recuperación del log, así que dale tiempo para terminar.
# en: ee21513c
a_restarted_pod_opens_its_port =
    No: un broker reiniciado acepta conexiones mucho antes de haber copiado lo que se perdió. Reinicia el siguiente pod
    solo cuando no haya ninguna partición subreplicada.
# en: 099c9316
one_of_three_zones_fails = Sí, si cada partición conserva min.insync.replicas réplicas fuera de esa zona, y los
    controladores su mayoría. Con broker.rack, Kafka reparte los topics nuevos entre las zonas, pero no comprueba tus
    propias asignaciones ni mueve las réplicas existentes.
# en: a2329c15
two_data_centres_lose_their_link =
    No: uno de los dos tiene la mayoría de los controladores, y si falla ese, nadie puede elegir un líder. Con un
    controlador en una tercera sede, puede fallar cualquiera de ellas.
# en: 08473bda
longest_log_does_not_win =
    Cuando termina su sesión, el controlador da cada partición que lideraba a la primera réplica viva y sincronizada de
    la asignación. La longitud de los logs no cuenta: los registros confirmados sobreviven, y lo que le falta al nuevo
    líder se corta de los demás logs.
# en: 9ac85547
every_replica_down_then_back =
    Una réplica que estaba en el ISR, o en el ELR: las réplicas de las que se sabe que tienen todos los registros
    confirmados. Cualquier otra debe esperar, y la partición sigue sin líder aunque ese broker esté en marcha.
# en: ce8f8b20
all_crashed_then_the_last_known_leader_leads =
    Tras una caída no se sabe de ninguna réplica que esté completa, así que Kafka espera al último líder conocido y lo
    elige. Lo que ese broker perdiera en su caída se corta entonces también de los demás.
# en: 0a327a88
the_active_controller_crashes =
    Los otros controladores lo notan tras controller.quorum.fetch.timeout.ms, 2 s, y eligen a un sucesor que ya tiene
    los metadatos. Mientras tanto las escrituras siguen, porque no necesitan controlador.
# en: b1de970b
an_isolated_controller_steps_down =
    Por un momento dos pueden creer que lideran, pero solo el que tiene mayoría puede confirmar algo. El otro renuncia
    cuando ninguna mayoría le ha hecho fetch durante 3 s.
# en: f5824274
brokers_go_on_without_a_majority_of_controllers =
    Los brokers siguen con los líderes y los ISR que conocen, así que las lecturas y escrituras funcionan. Pero nada
    puede cambiar: un solo seguidor caído se queda entonces en el ISR y detiene todas las escrituras con acks=all.
# en: 7d9e1d78
every_controller_and_broker_restarts =
    Primero debe arrancar una mayoría de los controladores y elegir a uno activo. Solo entonces pueden registrarse los
    brokers, cada uno cuando haya expirado su antigua sesión, y las particiones vuelven a tener líder.
# en: 23808e7a
a_controller_returns_with_a_longer_log =
    No: gana el log con la época más reciente, sea cual sea su longitud. Un controlador que vuelve con registros nunca
    confirmados los corta.
# en: 5c0bd2b8
combined_nodes_lose_two_of_three =
    No, si cada nodo es broker y controlador a la vez. El tercero puede tener todos los registros, pero un controlador
    de tres no es mayoría, así que nadie puede elegirlo.
# en: db5ca816
a_topic_whose_creation_timed_out_exists =
    No necesariamente: un plazo agotado indica que el resultado se desconoce, y no deshace nada. El cambio puede esperar
    en el log del controlador y surtir efecto cuando vuelva una mayoría.
# en: a5355493
without_truncation_by_epoch_a_follower_throws_away_committed_records =
    Un seguidor conoce el high watermark con un fetch de retraso, así que cortaría registros confirmados y podría ser
    elegido sin ellos. Desde 0.11 compara en su lugar las épocas de líder.
# en: fb6a4b23
without_the_epoch_in_the_answer_a_fork_stays_in_the_logs =
    Puede que el líder nunca haya tenido la última época del seguidor, y entonces un offset solo no indica dónde se
    separan los logs. El seguidor cortaría de menos, y los dos logs diferirían para siempre.
# en: bdf285a7
without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates =
    Para que un líder solo cuente a los seguidores que saben de su elección. Uno con noticias atrasadas podría contar
    para una confirmación, cortar luego ese registro para ajustarse a un líder pasado, y ser elegido sin él.
# en: 6e9f9821
without_the_epoch_start_test_a_lagging_replica_joins_the_isr =
    El high watermark de un líder nuevo puede ir por detrás de lo que confirmó su predecesor. Un seguidor que solo haya
    llegado a esa marca podría entrar en el ISR, y ser elegido, sin registros que ya recibieron el ack.
# en: df56109d
without_the_high_watermark_test_a_lagging_replica_joins_the_isr =
    Cualquier miembro del ISR puede ser elegido, así que cada uno debe tener todos los registros confirmados. Uno que
    entrara por debajo del high watermark podría liderar sin ellos, y los demás también los cortarían.
# en: a1182f75
without_waiting_for_unknown_followers_a_new_leader_commits_alone =
    No sabe por dónde va un seguidor hasta que este hace fetch. Si confirmara sin esperar, a un miembro del ISR podría
    faltarle un registro con ack y ser el siguiente elegido.
# en: 7f7ba4ca
without_the_leaving_member_a_shrink_commits_too_early =
    Hasta que el controlador lo acepte, esa réplica sigue en el ISR y puede ser elegida. Los registros confirmados sin
    ella se perderían entonces.
# en: d4abe157
without_the_joining_member_an_expansion_commits_too_early =
    El controlador puede haberla aceptado antes de que el líder lo sepa, y desde entonces puede elegirla. Por eso el
    líder la espera desde el momento en que la propone.
# en: f38e5125
without_broker_epochs_a_restarted_broker_joins_on_old_merits =
    Distinguen a un broker reiniciado del proceso que era antes. Sin ellas, una propuesta tardía podría meter en el ISR
    a un broker que entretanto ha perdido su log.
# en: ed60898d
without_a_fresh_start_in_each_epoch_a_follower_is_refused_for_ever =
    Cada fetch lleva una época de líder, y un líder rechaza las antiguas. Un seguidor que mantuviera su época anterior
    porque el líder es el mismo broker no recibiría ningún registro más.
# en: 7283c337
without_comparing_offsets_a_late_answer_leaves_a_hole =
    Un seguidor puede haber cortado su log mientras la respuesta estaba en camino. Si aun así añadiera esos registros,
    su log tendría un hueco.
# en: e2c7f822
without_comparing_epochs_a_late_answer_cuts_committed_records =
    Una respuesta tardía de una época anterior puede coincidir por azar con el offset del seguidor. Si ordena cortar el
    log, el seguidor cortaría registros confirmados desde entonces.
# en: 36fb487c
without_the_frozen_high_watermark_a_record_is_committed_on_one_replica =
    Por debajo de min.insync.replicas no se confirma nada más, así que una réplica que sale entonces del ISR sigue
    completa y puede liderar después sin riesgo. Si el high watermark avanzara, elegirla perdería registros confirmados.
# en: fe88b17d
without_unclean_shutdowns_noticed_a_replica_that_lost_records_leads =
    Un broker que no se apagó limpiamente puede haber perdido registros que no había volcado a disco. Kafka lo saca del
    ELR, para que no sea elegido antes que una réplica que los tiene.
# en: 964a04d3
without_emptying_the_elr_a_stale_replica_leads =
    Con suficientes réplicas sincronizadas se vuelven a confirmar registros, y los miembros del ELR no los reciben. Si
    siguieran siendo elegibles, uno de ellos podría liderar sin esos registros.
# en: 66b09ef6
without_forgetting_empty_epochs_a_follower_diverges_for_ever =
    Un broker que lideró sin escribir nada tiene una época que el siguiente líder nunca tuvo. Si la conservara, cada
    fetch recibiría la orden de truncar, y nunca volvería a estar sincronizado.
# en: da3c66af
without_the_test_of_the_last_known_leader_a_fenced_broker_leads =
    Un broker excluido aún no ha dicho que esté listo. Si fuera elegido, se enviaría a los clientes a un líder que no
    responde.
# en: 499382c6
without_consent_an_unclean_election_loses_committed_records =
    A una réplica fuera del ISR pueden faltarle registros con ack, y elegirla los pierde. Kafka prefiere esperar, salvo
    que lo aceptes con unclean.leader.election.enable u ordenes esa elección.
# en: 31cfbfdf
without_the_end_of_the_old_session_one_epoch_has_two_histories =
    Puede haber perdido registros que sus seguidores aún tienen. En la misma época escribiría otros en esos offsets, y
    comparar épocas nunca podría distinguir los logs.
# en: 0a45127a
without_a_pending_proposal_a_leader_believes_in_an_isr_that_never_was =
    El controlador elige entre el ISR que él ha escrito, no entre el que cree el líder. Un líder que tomara
    INVALID_UPDATE_VERSION por un sí confirmaría sin una réplica que aún puede ser elegida.
# en: 3105335f
without_the_high_watermark_for_readers_a_consumer_reads_what_goes_again =
    Los registros por encima aún no están en todas las réplicas sincronizadas, y un cambio de líder puede reemplazarlos.
    Un consumidor que los leyera habría actuado sobre registros que ya no existen.
# en: d0c1ab3b
without_recognising_copies_a_lost_answer_makes_two_records =
    Un productor cuya respuesta se perdió envía de nuevo el mismo lote. Solo por sus números de secuencia puede el líder
    distinguir ese reintento de un lote nuevo, y guardarlo una sola vez.
# en: 8aeec422
without_refusing_gaps_a_retry_comes_after_what_was_sent_after_it =
    Un hueco significa que un lote anterior falló y puede volver. Si el líder aceptara el posterior, el reintento
    quedaría detrás, y el orden cambiaría sin ningún error.
# en: 3476ca38
librdkafka_writes_twice_what_java_writes_once =
    confluent-kafka, de Python, usa librdkafka, cuyo productor no es idempotente por defecto, así que un reintento
    tras un cambio de líder puede guardarse otra vez. Pon enable.idempotence=true, que es el valor por defecto en
    Java. La aplicación debe entonces tratar un error fatal creando otro productor: librdkafka se detiene para siempre
    si un líder perdió sus últimos registros con ack, como tras una elección no limpia.
# en: 47a3d2ff
two_clients_put_one_key_into_two_partitions =
    El productor de Java aplica murmur2 a la clave, y librdkafka, que usa confluent-kafka de Python, CRC-32. Con
    partitioner=murmur2_random en librdkafka, ambos eligen la misma partición.
# en: 1cce78cc
kafka_3_9_trusts_the_last_replica_after_a_power_loss =
    En 3.9 la última réplica sincronizada vuelve a liderar aunque un corte de luz le haya quitado registros, y las
    demás también los descartan. Con las réplicas elegibles de 4.x activadas, y min.insync.replicas de al menos 2,
    lidera en su lugar una réplica completa.
# en: 0438d309
a_compacted_log_skips_offsets =
    La compactación quita los registros antiguos de cada clave, y los demás conservan sus offsets. Un consumidor que
    pide un offset quitado recibe el registro siguiente.
# en: 972b5d48
a_deleted_key_comes_back =
    Una réplica faltaba cuando se escribió el tombstone de la clave y, tras delete.retention.ms, se quitó. Conserva el
    valor antiguo, y lo sirve cuando lidera.
# en: 5fc7e5aa
one_disk_fails_and_its_broker_lives =
    Con varios log.dirs, un disco averiado solo deja fuera de línea sus réplicas, y otros brokers toman el relevo. El
    broker se para en seco si era el último disco, o el del log de metadatos.
# en: 0ccfaf52
one_disk_fills_while_the_other_is_empty =
    Un broker pone una réplica nueva en el disco con menos réplicas, sea cual sea su tamaño, y nunca mueve una por sí
    solo. Una reasignación con log_dirs sí lo hace.
# en: 12541e16
a_topic_that_created_itself_has_one_replica =
    Con auto.create.topics.enable, un cliente que pide un topic inexistente lo crea con los valores por defecto de los
    brokers, y default.replication.factor es 1.
# en: 07b7d39a
a_client_brings_a_deleted_topic_back =
    Un cliente en marcha sigue pidiendo el topic, y auto.create.topics.enable lo crea de nuevo: vacío, y con los valores
    por defecto de los brokers. Detén antes los clientes.
