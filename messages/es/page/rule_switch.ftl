# en: 06529d41
introduction = Desactiva una regla de seguridad de Kafka para ver qué evita. Afecta a todos los procesos desde este
    momento.
# en: f6b9fb28
search = Buscar reglas
# en: e46ed25d
noMatch = Ninguna regla coincide.
# en: e6217564
source = desde { $since } · { $source }
# en: 414429d0
off = no
# en: 98166aab
on = sí
# en: 921c14fc
switchLabel = Regla { $name }
