# en: d21ba214
title = La regla
# en: d60e8572
source = En el código de Kafka:
# en: 2ac0caee
switchesHeading = Partes que puedes desactivar en Ajustes:
# en: 67dbe19d
since = desde { $version }
# en: 61121396
isOff = Aquí está desactivada.
