title = La regla
source = En el código de Kafka:
switchesHeading = Partes que puedes desactivar en Ajustes:
since = desde { $version }
isOff = Aquí está desactivada.
