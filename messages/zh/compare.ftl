# en: 9a52fff4
compare-label = { $name ->
    [client] { AND($values) } 客户端
    [kafka] Kafka { AND($values) }
   *[other] { $name }={ AND($values) }
}
# en: be27926c
compare-label-copies = { $one ->
    [true] 1 个副本
   *[false] { AND($values) } 个副本
}
# en: 20ccc0ea
compare-label-rule = { $state ->
    [on] 有规则 { $name }
    [off] 没有规则 { $name }
   *[both] 部分时间没有规则 { $name }
}
# en: 78e38d78
compare-difference = 两次运行在 { DURATION($time) } 后首次出现差异。
# en: 5eef269f
compare-no-difference = { $until ->
    [none] 两次运行的写入、答复、读取和选举都相同，时间差都在 { DURATION($tolerance) } 以内。
   *[other] 在最初的 { DURATION($until) } 内，两次运行的写入、答复、读取和选举都相同。之后的事件没有比较。
}
# en: 5d3655a1
compare-idempotence-follows = { $on ->
    [true] 使用 acks=all 时，Kafka 的生产者默认也是幂等的。
   *[false] 不使用 acks=all 时，Kafka 的生产者也不是幂等的。
}
# en: e41bfd0b
compare-not-kafka = 关闭了规则的运行不是 Kafka。
# en: 037368f8
compare-fact-acknowledged = 成功的发送
# en: 40f334b2
compare-acknowledged = { $acknowledged } / { $sent }
# en: 55321a8f
compare-fact-wait = 发送的最长等待
# en: babb545a
compare-fact-leaderless = 没有 Leader 的时间
# en: ac3f2279
compare-fact-difference = 第一处差异
# en: 495a901a
compare-instead = { $delay ->
    [0] { $event }
   *[other] { DURATION($delay) } 之后：{ $event }
}
# en: 474e8916
compare-never = 这在本次运行中没有发生。
# en: 6510c8ac
compare-note-left-out = “{ $line }”被略去：{ $reason }。
# en: 65f1a912
compare-note-overridden = “{ $line }”被略去，因为它会撤销这处改动。
# en: a79d341f
compare-note-no-answer = “{ $line }”被略去：acks=0 时没有可丢的响应。
# en: d0d0e6fe
compare-note-rewritten = “{ $line }”按“{ $changed }”执行。
# en: 3591bd6d
compare-note-unchanged = “{ $line }”无法应用这处改动：{ $reason }。
# en: 8c8a3c60
compare-note-late = “{ $line }”晚了 { DURATION($delay) }，因为它之前的一个操作用时更长。
# en: c107e40d
compare-note-refused = “{ $line }”得到的答复是 { $error }。
# en: c89cfba4
compare-note-no-copy = “{ $line }”已执行，但 Broker { $broker } 上没有副本。
# en: f14ff232
compare-more-notes = 还有 { $count } 条这样的说明。
# en: 6a50378b
compare-unknown-change = “{ $text }”不是可以对比的改动。请从列表中选择一个。
# en: 2a130560
compare-impossible = { COUNT($notes) ->
    [0] 本次运行中没有适用这处改动的对象，或者 Broker 太少。
   *[other] 这里无法做这处改动。{ JOIN($notes, separator: "") }
}
# en: af3f65da
compare-too-long = 本次运行太长，无法对比。上限是 100,000 步，大集群则更少。
# en: a859a8b2
compare-failed = 无法对比这两次运行：{ $reason }。
# en: 0fb9bd71
compare-note-no-retry = “{ $line }”已执行，但没有记录被重发：在这里它丢掉的是另一条消息，或者什么也没丢。
# en: 9e36c51b
compare-act-sent = 以 acks={ $acks } 向 { $topic } 发送了 { $records } 条记录。
# en: b9f3b45c
compare-act-steady = 开始以 acks={ $acks } 持续向 { $topic } 发送。
# en: aef49a59
compare-with = { $setting }，{ $what }。
# en: cdc227d9
compare-with-label = 使用 { $label } 时
# en: eb0d56ab
compare-with-mixed-acks = 混用不同的 acks 时
# en: af6347a3
compare-with-values = 设为 { AND($values) } 时
# en: 8ba0f4bf
compare-with-copies = 副本因子为 { AND($values) } 时
# en: dd4db2e0
compare-with-rule = { $state ->
    [on] 有这条规则时
    [off] 没有这条规则时
   *[both] 部分时间没有这条规则时
}
# en: d66230d2
compare-worse = { $harm ->
    [lost] { $amount ->
        [one] { compare-one-record }丢失了
        [more] 丢失的记录更多
       *[some] 已确认的记录丢失了
    }
    [read] { $amount ->
        [one] { compare-one-record }被读过之后丢失
        [more] 更多记录被读过之后丢失
       *[some] 有记录被读过之后丢失
    }
    [duplicated] { $amount ->
        [one] { compare-one-record }重复了
        [more] 重复的记录更多
       *[some] 有记录重复
    }
    [reordered] { $amount ->
        [more] 更多记录的顺序被打乱
       *[some] 有记录的顺序被打乱
    }
    [invariant] Kafka 的一项保证被打破
    [offline] { $amount ->
        [one] { $is_only_partition ->
            [true] 分区一直离线
           *[false] 有一个分区一直离线
        }
        [more] 更多分区一直离线
       *[some] 多个分区一直离线
    }
    [blocked] { $amount ->
        [more] 写入被阻塞得更久
       *[some] 写入被阻塞
    }
    [failed] { $amount ->
        [one] { $is_only_write ->
            [true] 这次发送失败了
           *[false] 有一次发送失败
        }
        [more] 失败的发送更多
       *[some] 有发送失败
    }
    [wait] { $is_only_write ->
        [true] 写入等得更久
       *[false] 最慢的写入等得更久
    }
    [exposed] { $amount ->
        [one] { compare-one-record }只在一个 Broker 上
        [more] 更多记录只在一个 Broker 上
       *[some] 有记录只在一个 Broker 上
    }
    [unreadable] { $amount ->
        [one] { compare-one-record }始终不可读
        [more] 更多记录始终不可读
       *[some] 有记录始终不可读
    }
    [leaderless] { $amount ->
        [more] 分区没有 Leader 的时间更长
       *[some] 有分区一度没有 Leader
    }
    [under-minimum] { $amount ->
        [more] ISR 低于最小值的时间更长
       *[some] ISR 曾低于最小值
    }
    [early] 确认早于复制
   *[slower] 确认更慢
}
# en: 594b2634
compare-one-record = { $is_only_write ->
    [true] 这条记录
   *[false] 有一条记录
}
# en: 3a8ff8f8
compare-no-trade-off = { $is_same ->
    [true] 这处改动对写入没有影响。
   *[false] 这处改动对写入影响很小。
}
# en: 7ea9a31c
compare-sending-stops = 两次运行都在 { DURATION($time) } 后停止发送。
# en: 17b04d68
compare-cut-short = 你的运行太长，无法完整对比，所以这些数字可能与你看到的不同。
# en: 02a9c53b
compare-waits = { $is_over ->
    [true] { $longest }
   *[false] 超过 { $longest }
}{ $median ->
    [none] { "" }
   *[other] （中位数 { $median }）
}
# en: 50f73780
compare-none = 无
# en: c2665ed6
compare-fact-blocked = 写入被阻塞的时间
# en: 368d67b1
compare-time = { $is_ongoing ->
    [true] { $time }，直到结束
   *[false] { $time }
}
