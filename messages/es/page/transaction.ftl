state =
    .initializing = iniciando
    .ready = sin transacción
    .in-transaction = transacc. abierta
    .committing = confirmando
    .aborting = abortando
    .abortable-error = debe abortar
    .fatal-error = error fatal
buttons =
    .begin = Abrir
    .commit = Commit
    .abort = Abortar
buttonLabel = { $verb }: transacción de { $node }
lastStableLabels = { $isHanging ->
    [true] último offset estable: colgada, de { $who }
   *[false] último offset estable: lo frena { $who }
}
    .short = { $isHanging ->
        [true] LSO: colgada, de { $who }
       *[false] LSO: lo frena { $who }
    }
    .shorter = { $isHanging ->
        [true] colgada, de { $who }
       *[false] lo frena { $who }
    }
openCell = abierta
commitCell = commit
    .short = ✓
abortCell = abort
    .short = ✕
commitKey = ✓ marcador de commit
abortKey = ✕ marcador de aborto
producerId = productor { $id }
