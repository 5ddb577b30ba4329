# en: 39c38631
warning = Esta ejecución tiene los nombres de tus topics y racks. Quien reciba un enlace, un código insertado o una
    exportación podrá leerlos.
# en: e66ecabf
offer = Pueden sustituirse por topic1, rack1, etc. Los ids de broker, la distribución y los ajustes se mantienen.
# en: 92114b30
replace = Sustituir los nombres
# en: bb28e72f
keep = Compartir con mis nombres
# en: ce033aa9
title = Tu clúster, con otros nombres
