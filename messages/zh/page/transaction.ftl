state =
    .initializing = 初始化中
    .ready = 无事务
    .in-transaction = 事务进行中
    .committing = 提交中
    .aborting = 中止中
    .abortable-error = 必须中止
    .fatal-error = 致命错误
buttons =
    .begin = 开始
    .commit = 提交
    .abort = 中止
buttonLabel = { $verb }：{ $node } 的事务
lastStableLabels = { $isHanging ->
    [true] 最后稳定偏移量：悬挂，来自 { $who }
   *[false] 最后稳定偏移量：受阻于 { $who }
}
    .short = { $isHanging ->
        [true] LSO：悬挂，来自 { $who }
       *[false] LSO：受阻于 { $who }
    }
    .shorter = { $isHanging ->
        [true] 悬挂，来自 { $who }
       *[false] 受阻于 { $who }
    }
openCell = 未决
commitCell = 提交
    .short = ✓
abortCell = 中止
    .short = ✕
commitKey = ✓ 提交标记
abortKey = ✕ 中止标记
producerId = 生产者 { $id }
