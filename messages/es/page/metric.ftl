title = Métricas (JMX)
note = Lo que este proceso informa ahora. Las métricas PerSec son recuentos desde su arranque.
