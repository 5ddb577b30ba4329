reproducesPanic = 用此链接可以重现：
copy = 复制链接
copied = 已复制。
notCopied = 链接已选中，请用键盘复制。
