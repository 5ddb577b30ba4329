### The names that NODE and SUBJECT give in a label. They replace those of ../format.ftl, which are for sentences.

format-broker = broker { $id }
format-controller = controller { $id }
format-client = { $name }
format-clients = { $names }
