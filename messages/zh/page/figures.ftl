# en: 1179f7ad
outcomes =
    .lost = 丢失
    .duplicated = 重复
    .reordered = 乱序
    .failed = 报错
    .undecided = 未定
    .safe = 安全
    .impossible = 不可行
# en: 5699e16b
verdicts =
    .lost = 丢失。
    .duplicated = 存了两次。
    .reordered = 乱序。
    .failed = 报错。
    .undecided = 尚未确定。
    .safe = 安全。
    .impossible = 不可行。
# en: b3a3e2ab
reason = { $reason ->
    [lost-after-answer] 生产者被告知 { $record } 已写入，但最终 Leader 没有 { $record }。
    [lost-without-answer] 最终 Leader 没有 { $record }。生产者没有要求响应，所以永远不会知道。
    [duplicated] 生产者再次发送 { $record }，日志里不止一条。
    [reordered] 重试把同一生产者更早的一条记录放到了 { $record } 之后。
    [failed] 生产者被告知 { $record } 发送失败。
    [failed-but-stored] 生产者被告知 { $record } 发送失败，但日志里有它。
    [leaderless] 最终分区没有 Leader。下一次选举决定 { $record } 的去留。
    [unanswered] 最终生产者没有收到 { $record } 的响应。
    [uncommitted] 最终 { $record } 算作已发送，但尚未提交。
    [deduplicated] 生产者再次发送 { $record }。Leader 认出了它，只保留一条。
    [retried] 生产者再次发送 { $record }，日志里只有一条。
    [stored] { $record } 第一次就写入成功，只存了一次。
    [nothing-sent] 没有发送记录，也没有记录丢失。
   *[impossible] 在这个时刻，故事中有一个操作无法执行。
}
# en: d4e7cc8a
withOthers = { $sentence }另有 { $others } 条记录也是这个结果。
# en: 99fa3e04
after = { DURATION($time) } 后
# en: d4da7ccc
afterMark = { DURATION($time) } 后：{ $mark }
# en: 128393e6
outcomeLabel = 结果
# en: 9f199552
setting = 配置
# en: f9175215
bar = { $label }：{ JOIN($spans, separator: "；") }。
# en: a4c484be
span = { DURATION($from) } 到 { DURATION($to) }：{ $outcome }
