# en: 4da7b710
brokers = Brokers
# en: 9111ab2a
topics = Topics
# en: 17435ddf
id = Id
# en: 9d76d864
rack = Rack
# en: 159c89f6
name = Nombre
# en: 0413b6c3
partitions = Particiones
# en: 6486b3fc
copies = Copias
# en: 2343a1ec
minIsr = ISR mín.
# en: 5fd948ce
moreTopics = Hay { $count } topics más que no se muestran aquí.
# en: 8efe2247
addBroker = Añadir broker
# en: 93ed2284
addTopic = Añadir topic
# en: da8c22fb
remove = Quitar { $what }
# en: b789aeb8
fieldLabel = { $field } de { $what }
# en: bbd53644
idTaken = Otro broker tiene este id.
# en: d2cafa66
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
# en: f163b206
asPasted = según lo pegado, o uno que nunca falla
# en: 40bdbe75
done = Listo
