# en: 92a0d506
title = 帮助
# en: 5b8888d7
description = 一个模拟的 Apache Kafka 集群：播放、回退、生产自己的记录、追问原因。
# en: 0b531998
howToRead = 舞台上每一行是一个 Broker 和它的日志副本，每个方框是一条记录。已提交的记录是实心的，位于水中，直到高水位；空心的尚未提交。琥珀色表示故障，红色表示丢失或拒绝。箭头表示 Follower 向 Leader 请求某个偏移量。“内部细节”会加上每个副本的偏移量和 epoch，以及 Leader 所知的该副本的进度。
# en: 173406c8
conformance = 模型与真实 Kafka 集群的对比
# en: 5e89cd0f
gallery = 所有故事及其嵌入代码
# en: 4c5efadc
globalKeys = 全局快捷键
# en: 190d001d
stageKeys = 舞台和总览中的快捷键
# en: cf81856f
timeBarKeys = 时间栏中的快捷键
# en: 307dc836
glossary = 术语表
# en: dc1fb3ed
leftOutTitle = 本模型省略了什么
# en: c47b972a
leftOutIntroduction = 除下列各点外，这里的一切都与 Kafka 4.3 一致。每一点都说明了你因此看不到什么。
# en: 5fcc9d0e
showLeftOut = 显示全部 { $points } 点
# en: 97f1bace
globalEffects =
    .nextStep = 故事的下一步（完整页面）
    .previousStep = 故事的上一步（完整页面）
    .back = 后退一步
    .forward = 前进一步
    .undo = 撤销上一个操作；那次运行保留为分支
    .redo = 重做
    .help = 本帮助
    .escape = 关闭已打开的内容，清除选择
# en: 5b23b3ff
stageEffects =
    .move = 移到下一项
    .ends = 移到第一个 Broker 或最后一个副本
    .open = 打开 Broker、分区或客户端的菜单；在副本上则查看它，然后可在其记录间移动
    .select = 把 Broker 加入选择，相当于按住 Shift 点击
    .drag = 把连接拖向一旁以增加延迟：拖得越远，延迟越大
    .menu = 打开任意项的菜单，相当于右键或长按
# en: 83f1c0d2
timeBarEffects =
    .play = 播放、暂停
    .step = 后退或前进一步
    .event = 上一个或下一个事件
    .pace = 减速、加速
    .switch = 在本次运行和上次显示的运行之间切换
    .marks = 在轨道上：在标记间移动，并跳到某个标记
    .ends = 跳到开头或结尾
