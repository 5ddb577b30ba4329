reproducesPanic = Este enlace lo reproduce:
copy = Copiar enlace
copied = Copiado.
notCopied = El enlace está seleccionado. Cópialo con el teclado.
