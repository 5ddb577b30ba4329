# en: e3e4cc10
format-broker = broker { $id }
# en: d71b3894
format-controller = controlador { $id }
# en: 0dc76d20
format-client = { $name }
# en: 8d319e0f
format-clients = { $names }
