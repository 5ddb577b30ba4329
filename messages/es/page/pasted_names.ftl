warning = Esta ejecución tiene los nombres de tus topics y racks. Quien reciba un enlace, un código insertado o una
    exportación podrá leerlos.
offer = Pueden sustituirse por topic1, rack1, etc. Los ids de broker, la distribución y los ajustes se mantienen.
replace = Sustituir los nombres
keep = Compartir con mis nombres
title = Tu clúster, con otros nombres
