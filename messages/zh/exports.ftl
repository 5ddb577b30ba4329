# en: 75ffed88
export-event = { CLOCK($time) }{ "  " }{ $event }
# en: 7760b2af
export-event-in = { CLOCK($time) }{ "  " }{ $partition }：{ $event }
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
# en: fbf2f24f
export-api = { $is_of_metadata ->
    [true] 拉取元数据日志
   *[false] { $api }
}{ $error ->
    [none] { "" }
   *[other] ，{ $error }
}
# en: 3a707a18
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
# en: 6bdda155
export-vote = { $pre_vote ->
    [true] 预投票
    [false] epoch { $epoch } 的投票
   *[none] 投票或预投票
}：{ $granted ->
    [true] 同意
    [false] 拒绝
   *[none] 请求
}
