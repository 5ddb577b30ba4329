# en: e3e4cc10
format-broker = Broker { $id }
# en: d71b3894
format-controller = 控制器 { $id }
# en: 0dc76d20
format-client = { $name }
# en: 8d319e0f
format-clients = { $names }
