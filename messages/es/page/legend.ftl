# en: 25347b30
title = Leyenda
# en: ed452664
meanings =
    .safe = El registro C en el offset 2. Su nombre es su clave o una letra. Relleno: este broker sabe que está a salvo.
    .unsafe = Hueco: guardado aquí, pero no se sabe si está a salvo.
    .epoch = Cada época de líder tiene su color.
    .lost = Discontinuo: perdido o a punto de truncarse.
    .flag = El high watermark, según lo conoce este broker. Los consumidores se detienen aquí.
    .fetch = Un seguidor pide al líder el siguiente offset.
    .ring = Una petición que espera, o un temporizador.
    .distance = Cuánto retraso lleva un seguidor o un consumidor.
    .gauge = Una red o un disco limitados y cuánto se usa (morado: replicación), o cuánto de un log está copiado.
    .split = Una división de la red. Un recuadro sombreado alrededor de brokers es un rack.
    .earlier = Los registros anteriores no están a la vista.
