broker = Un servidor del clúster. Guarda réplicas: lidera unas particiones y sigue otras.
controller = Mantiene los metadatos del clúster: quién está vivo, quién lidera, quién está en el ISR. Los registros
    nunca pasan por él.
partition = Un log ordenado de un topic. El orden y los offsets solo valen dentro de una partición.
replica = La copia que un broker tiene del log de una partición. Una réplica lidera y las demás la siguen.
leader = La única réplica que acepta escrituras. Las demás copian de ella, y los consumidores leen de ella por defecto.
    Entre controladores: el activo.
follower = Una réplica que pide los registros del líder, en el orden del líder. Nunca acepta escrituras de un cliente.
offset = El número de un registro en su partición. Lo asigna el líder y es igual en todas las réplicas.
log-end-offset = Dónde termina un log: el offset que recibirá su próximo registro. Cada réplica tiene el suyo.
high-watermark = La marca de agua alta: el offset por debajo del cual los registros están en todas las réplicas
    sincronizadas, de modo que los consumidores pueden leerlos.
ISR = Réplicas sincronizadas: el líder y los seguidores que lo han alcanzado en los últimos 30 segundos. Cuenta el
    tiempo, no el número de registros.
ELR = Réplicas elegibles como líder: están fuera del ISR, pero se sabe que tienen todos los registros confirmados.
    Pueden liderar si nadie del ISR puede.
committed = Por debajo del high watermark: todas las réplicas sincronizadas lo tienen y ninguna elección dentro del ISR
    puede perderlo. No es lo mismo que el offset que guarda un consumidor.
acks = Qué espera un productor: 0 nada, 1 la escritura del líder, all todas las réplicas sincronizadas. Ninguno espera
    al disco.
batch = Registros de una partición que viajan y se guardan juntos.
fetch = Una petición de registros a partir de un offset. El fetch de un seguidor también le dice al líder que tiene todo
    lo anterior a ese offset.
parked = Una petición que aún no puede responderse espera en su broker hasta que se pueda o se agote su tiempo.
leader-epoch = Cuenta los líderes de una partición o del quórum. Cada registro lleva la época del líder que lo aceptó;
    una petición de una época anterior se rechaza.
min-insync-replicas = Con menos miembros en el ISR, acks=all se rechaza y el high watermark deja de avanzar. acks=all
    sigue esperando a todo el ISR.
replica-lag-time-max-ms = Cuánto puede tardar un seguidor en ponerse al día antes de que el líder lo saque del ISR: 30 s
    por defecto.
preferred-leader = La primera réplica de la asignación. El liderazgo vuelve a ella cuando un reequilibrio de líderes lo
    pide.
fenced = Un broker del que el controlador no recibe latidos (fenced): no puede liderar ni entrar en un ISR.
metadata = Lo que el clúster sabe de sí mismo. Los brokers lo piden al controlador, así que cada uno puede ir algo
    atrasado.
position = El próximo offset que leerá un consumidor. Avanza al leer, se guarde o no.
lag = Cuánto retraso hay. Un consumidor lo tiene respecto al high watermark (con read_committed, al último offset
    estable); un seguidor, respecto al final del log del líder: son dos cosas distintas.
truncated = Cortado por el final: un seguidor descarta los registros que su líder no tiene.
last-known-ELR = El broker que lideraba cuando el ISR y el ELR quedaron vacíos. Vuelve a liderar al regresar, aunque
    puedan faltarle registros.
unclean-election = Elige un líder al que pueden faltarle registros confirmados, porque no hay otra réplica disponible.
    Los que le falten se pierden. Desactivada por defecto.
partition-epoch = Sube con cada cambio de los metadatos de una partición. El controlador rechaza un cambio de ISR que
    lleve una anterior.
broker-epoch = Identifica un alta de un broker. El controlador le da una mayor cada vez que se registra.
assignment = Los brokers asignados a una partición, en orden. El primero es el líder preferido.
session = Mientras los latidos de un broker llegan al controlador, su sesión continúa: termina 9 s después del último, y
    el broker queda excluido.
heartbeat = Lo que un broker envía al controlador cada 2 s (heartbeat), para decir que vive y cuántos metadatos ha
    leído.
controlled-shutdown = Un broker que va a detenerse avisa antes al controlador, que pasa sus liderazgos a otros.
log-start-offset = El primer offset que sigue en un log. Lo anterior se borró, por retención o a petición.
recovery-point = Hasta aquí, el log está volcado a disco. Un proceso que cae no pierde nada de lo posterior; una máquina
    que se queda sin luz, quizá sí.
linger-ms = Cuánto espera un productor a más registros antes de enviar un lote: 5 ms por defecto.
accumulator = Donde un productor guarda los registros hasta enviarlos. Ningún broker los conoce aún.
idempotent = Un productor idempotente numera sus lotes, para que el líder reconozca un duplicado y rechace un hueco. Es
    el comportamiento por defecto.
producer-id = Identifica a un productor idempotente. Un broker se lo asigna cuando el productor arranca.
producer-epoch = Sube cada vez que un id de productor se vuelve a inicializar. Los números de secuencia vuelven entonces
    a 0, y se rechazan los lotes de una época anterior.
sequence-number = Numera los registros de un productor en una partición. El líder solo acepta el número siguiente: uno
    repetido es un duplicado y cualquier otro, un hueco.
transaction = Registros de varias particiones que se confirman o se abortan juntos; un marcador en cada log dice cuál de
    las dos cosas.
marker = El registro que confirma o aborta una transacción en una partición. Ocupa un offset, pero ninguna aplicación lo
    recibe.
group = Consumidores que se reparten particiones, cada una para un miembro, y guardan sus offsets en Kafka.
committed-offset = Dónde sigue la lectura tras un reinicio. El de un grupo es un registro del topic __consumer_offsets.
coordinator = El broker a cargo de un grupo o una transacción: el líder de la partición interna donde se guarda.
rebalance = Un nuevo reparto de las particiones de un grupo, por ejemplo cuando entra o sale un miembro.
quorum = Los controladores que votan. Más de la mitad debe estar de acuerdo para elegir al activo o confirmar metadatos.
pre-vote = Una elección de prueba que no sube la época, para que un controlador aislado no moleste a nadie.
last-stable-offset = Por debajo de él, todas las transacciones están decididas. Los consumidores con
    isolation.level=read_committed se detienen ahí; los demás, en el high watermark.
