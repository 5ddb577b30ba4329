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
# en: 0cdd5595
compare-headline = { $what ->
    [lost] 操作相同。一处改动决定了丢失什么。
    [read] 操作相同。一处改动决定了丢失的记录是否被读过。
    [duplicated] 操作相同。一处改动决定了什么被存储两次。
    [reordered] 操作相同。一处改动决定了记录的顺序。
    [failed] 操作相同。一处改动决定了哪些发送失败。
    [unanswered] 操作相同。一处改动决定了哪些发送得到答复。
    [uncommitted] 操作相同。一处改动决定了消费者能读到什么。
    [invariant] 操作相同。一处改动决定了 Kafka 的保证是否成立。
    [wait] 结果相同，但有一个生产者等得更久。
    [leaderless] 结果相同，但有一次运行没有 Leader 的时间更长。
   *[nothing] 操作相同，记录的结果也相同。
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
# en: 0176172a
compare-no-harm = 没有记录丢失或被存储两次。
# en: dffb6f63
compare-harm = { $harm ->
    [lost] { $what } 发送成功，却丢失了。
    [read] { $what } 在丢失之前已被读过。
    [duplicated] { $what } 被存储了不止一次。
    [reordered] { $what } 被存在了更晚发送的记录之后。
    [failed] 生产者发送 { $what } 时收到错误。
    [unanswered] 生产者发送的 { $what } 没有得到答复。
   *[uncommitted] { $what } 发送成功，但消费者还读不到。
}
# en: 7c99cb4f
compare-invariant = 不变式 { $invariant } 被违反。
# en: 037368f8
compare-fact-acknowledged = 成功的发送
# en: 40f334b2
compare-acknowledged = { $acknowledged } / { $sent }
# en: 55321a8f
compare-fact-wait = 发送的最长等待
# en: ef338f53
compare-longest-wait = { $is_waiting ->
    [true] 超过 { DURATION($longest) }
   *[false] { DURATION($longest) }
}{ $name ->
    [none] { "" }
   *[other] （记录 { $name }）
}
# en: 0dabb8de
compare-waits = { $median ->
    [none] { $longest }
   *[other] { $longest }；中位数为 { DURATION($median) }
}
# en: 94759675
compare-no-wait = 无
# en: babb545a
compare-fact-leaderless = 没有 Leader 的时间
# en: 926a7100
compare-leaderless = { $time ->
    [0] 无
   *[other] { $still ->
        [true] { DURATION($time) }，直到结束
       *[false] { DURATION($time) }
    }
}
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
