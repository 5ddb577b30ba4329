# en: e3e4cc10
format-broker = Broker { $id }
# en: d71b3894
format-controller = 控制器 { $id }
