# en: 2ea1cbe9
rackState =
    .up = { "" }
    .partly-down = caída parcial
    .down = caído
# en: 87126acd
isolated = aislado
# en: 9d217b04
controls =
    .crash = Tumbar
    .start = Iniciar
    .isolate = Aislar
    .heal = Reparar
# en: 4161df93
moreActions = Más acciones
# en: 36885341
split = división
# en: f8256e74
splitDescription = Red dividida entre { $one } y { $other }
# en: 0795d3eb
resources =
    .networkIn = entrada
    .networkOut = salida
    .disk = vel. disco
    .both = red y disco
# en: ac2969dd
idle = { $name } { $limit }/s, libre
# en: 1cb4bb1e
inUse = { $name } { $limit }/s: replicación { $replication } %, clientes { $clients } %
    .short = { $name } { $limit }/s: uso { $used } %
# en: 5b5797cd
throttle = replicación limitada a { $rate }/s
    .short = límite { $rate }/s
# en: 31d3a796
disk = disco { $usage }
# en: 1d30db2e
halted = parado, disco lleno: { $usage }
    .short = parado: disco lleno
# en: 42e7be58
usage = { $used } de { $capacity }
# en: 231b4856
recovery = recupera su log: { $bytes } por leer, faltan { DURATION($micros) }
    .short = recupera, faltan { DURATION($micros) }
# en: c4c07f9a
sizeOfEach = { $size } cada uno
# en: 74fdfaed
behind = faltan { $bytes }
# en: 9853733d
notCatchingUp = no alcanza
# en: 6ba05280
noRack = sin rack
# en: c2be88e5
timeLeft = quedan { DURATION($micros) }
# en: 780a3a29
written = escrito { $rate }/s
# en: 816496d2
copied = copiado { $rate }/s
# en: d2f2801c
copiedInBursts = copiado a ráfagas, hasta { $rate }/s de media
    .short = copiado ≤ { $rate }/s
# en: c655c14f
directory = { $path }: { $count ->
    [one] 1 réplica
   *[other] { $count } réplicas
}
# en: 5ba0f2a9
directoryUse = { $path }: { $used } de { $capacity }
# en: 298ae955
directoryBroken = { $path }: roto
# en: 10308cab
directoryOffline = { $why ->
    [full] { $path }: lleno, inactivo
    [broken] { $path }: roto, inactivo
   *[other] { $path }: inactivo
}
# en: 1cb6c09f
moreDirectories = +{ $count } discos más
# en: 22748417
inDirectory = en { $path }
# en: b671d116
movingTo = pasando a { $path }
# en: 20b517eb
replicaOffline = { $path } ha fallado
# en: 81a58927
cleanedCell = hueco
# en: 90a1d15f
tombstoneCell = null
# en: 97be7f5c
undeleted = borrado, pero sigue aquí
