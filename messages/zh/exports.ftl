# en: 75ffed88
export-event = { CLOCK($time) }{ "  " }{ $event }
# en: 7760b2af
export-event-in = { CLOCK($time) }{ "  " }{ $partition }：{ $event }
# en: 41347b00
export-turning-point = { CLOCK($time) }{ "  " }{ JOIN($sentences, separator: "") }
# en: 870a77a5
export-truncated = 区间太长，无法完整显示。
# en: 5529804f
export-in-flight = { $label }（在途）
# en: 7a657d35
export-undelivered = { $label }（未送达）
# en: 776370a3
export-partitions = { $partitions ->
    [1] { $content }，{ $partition }
   *[other] { $content }，{ $partitions } 个分区
}
# en: 8d0c72ff
export-error = { $error }
# en: e928ba2c
export-client = { $name }
# en: 16b00b8f
export-api = { $is_of_metadata ->
    [true] 拉取元数据日志
   *[false] { $api }
}{ $error ->
    [none] { "" }
   *[other] ，{ $error }
}
# en: ae43001f
export-acknowledged = { $offset ->
    [none] 已确认
   *[other] 已确认 { $offset }
}
# en: 69f683ac
export-fetch = { $offset ->
    [none] 拉取
   *[other] 从 { $offset } 拉取
}
# en: 8ba298fe
export-fetched = { $records ->
    [0] { $high_watermark ->
        [none] 无新记录
       *[other] HW { $high_watermark }
    }
    [1] 记录 { $offset }
   *[other] 记录 { $offset }–{ $last }
}
# en: 4a2f023b
export-vote = { $pre_vote ->
    [true] 预投票
    [false] epoch { $epoch } 的投票
   *[none] 投票或预投票
}：{ $granted ->
    [true] 同意
    [false] 拒绝
   *[none] 请求
}
# en: 7709fbec
figure-leader = Broker { $broker } 是 { $partition } 的 Leader。
# en: ec84705f
figure-isr = { COUNT($brokers) ->
    [1] 只有 Broker { $brokers } 保持同步。
   *[other] Broker { AND($brokers) } 保持同步。
}
# en: f878fa0f
figure-cluster = { $brokers } 个 Broker 上有 { $partitions } 个分区。
# en: 2af9b5f4
figure-crashed-leader = { narration-of-partition }Leader 崩溃了。
# en: bbacb49c
figure-crash = { SUBJECT($nodes) } 崩溃了。
# en: 9ac36290
figure-stop = { SUBJECT($nodes) } 开始受控关闭。
# en: 593b2818
figure-started = { SUBJECT($nodes) } 启动了。
# en: c360261d
figure-pause = { SUBJECT($nodes) } 暂停了。
# en: e1bacc93
figure-resume = { SUBJECT($nodes) } 恢复了。
# en: 296d88fb
figure-isolate = { SUBJECT($nodes) } 被网络隔离了。
# en: 71bffe14
figure-cut = { $link }的网络被切断了。
# en: b2dec299
figure-heal = { $reconnected ->
    [processes] { NODE($nodes) } 的网络恢复了。
    [all] 整个网络恢复了。
   *[other] { $link }的网络恢复了。
}
# en: 57da39d2
figure-waited = 写入已恢复，最长等待了 { DURATION($wait) }。
# en: 95a78fac
figure-add-broker = { SUBJECT($node) } 加入了集群。
