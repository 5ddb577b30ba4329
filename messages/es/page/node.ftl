# en: e3e4cc10
format-broker = broker { $id }
# en: d71b3894
format-controller = controlador { $id }
