introduction = Desactiva una regla de seguridad de Kafka para ver qué evita. Afecta a todos los procesos desde este
    momento.
search = Buscar reglas
noMatch = Ninguna regla coincide.
source = desde { $since } · { $source }
off = no
on = sí
switchLabel = Regla { $name }
