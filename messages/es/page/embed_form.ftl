format = Formato
formats =
    .html = HTML
    .mdx = MDX
    .markdown = Bloque Markdown
    .iframe = iframe
folder = ¿Dónde sirve tu sitio los archivos?
copyFiles = Para ponerlos en un sitio: npx highwater-playground copy CARPETA
otherOrigin = Una página de otro sitio solo puede cargarlos si este servidor lo permite (CORS). Un iframe no necesita
    ese permiso.
onlyLocal = Esta dirección solo funciona en tu equipo. Tus lectores necesitan una de tu sitio, como /highwater/.
minimalControls = Solo con la barra de tiempo
withScript = Con la etiqueta script
