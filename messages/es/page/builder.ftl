brokers = Brokers
topics = Topics
id = Id
rack = Rack
name = Nombre
partitions = Particiones
copies = Copias
minIsr = ISR mín.
moreTopics = Hay { $count } topics más que no se muestran aquí.
addBroker = Añadir broker
addTopic = Añadir topic
remove = Quitar { $what }
fieldLabel = { $field } de { $what }
idTaken = Otro broker tiene este id.
quorumSize = { $combined ->
    [true] { $count ->
        [1] { $count } controlador dentro de los brokers
       *[other] { $count } controladores dentro de los brokers
    }
   *[false] { $count ->
        [1] { $count } controlador
       *[other] { $count } controladores
    }
}
asPasted = según lo pegado, o uno que nunca falla
done = Listo
