# en: f9277dd6
reproducesPanic = 用此链接可以重现：
# en: c093fca7
copy = 复制链接
# en: b1f54f3d
copied = 已复制。
# en: f76bd8e7
notCopied = 链接已选中，请用键盘复制。
