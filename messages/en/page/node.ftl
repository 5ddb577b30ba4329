### The names that NODE gives in a label. They replace those of ../format.ftl, which may have an article.

format-broker = broker { $id }
format-controller = controller { $id }
