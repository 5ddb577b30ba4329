# en: 95216e41
title = Métricas (JMX)
# en: 9a1dc772
note = Lo que este proceso informa ahora. Las métricas PerSec son recuentos desde su arranque.
