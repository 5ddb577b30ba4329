# en: eff0ee97
tooManyCaptions = Un SVG o PNG muestra como máximo { $most } explicaciones, y este intervalo tiene más. Elige uno más
    corto.
# en: 8861280b
gifTooLong = El GIF duraría { $seconds } s, y el límite es { $most } s. Elige un intervalo más corto o más velocidad.
# en: 93c9fbd0
tooManyPixels = La imagen tendría { $width } × { $height } píxeles, y el límite es { $millions } millones. Un SVG no
    tiene ese límite.
