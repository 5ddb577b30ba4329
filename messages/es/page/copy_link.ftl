# en: f9277dd6
reproducesPanic = Este enlace lo reproduce:
# en: c093fca7
copy = Copiar enlace
# en: b1f54f3d
copied = Copiado.
# en: f76bd8e7
notCopied = El enlace está seleccionado. Cópialo con el teclado.
