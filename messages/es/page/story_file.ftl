# en: 9d1028af
httpError = { $address }: el servidor respondió { $status }. Comprueba que el sitio publica el archivo de la historia en
    esa dirección.
# en: 0a2b0ae8
foundWebPage = { $address }: hay una página web en vez de una historia. Comprueba que el sitio publica el archivo de la
    historia en esa dirección.
# en: b88ef137
unreachable = { $address }: no se pudo obtener el archivo. Comprueba la dirección y la conexión; otro origen tiene que
    permitirlo (CORS).
