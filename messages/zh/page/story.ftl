# en: d57a46b6
introduction = 本次运行的文本，包含你的操作。运行修改后的版本时，本次运行会保留为分支。
# en: 86e85d90
text = 故事文本
# en: df6b96f4
run = 运行
# en: 4252a30a
runKeys = Ctrl Enter
# en: b54ef3c1
revert = 放弃修改
# en: 06b2e9f2
openFile = 打开文件…
# en: 8bf4c942
dropHint = 松开即可打开文件。
# en: eba7c0d2
noErrors = 没有语法错误。
# en: 1f41c9d0
errorCount = { $count ->
    [1] 1 个错误
   *[other] { $count } 个错误
}
# en: 55d0bd99
runFailed = 运行失败：
# en: 7a854efb
errorLocation = 第 { $line } 行，第 { $column } 列
# en: b61fb3fe
loadCurrentRun = 载入当前运行
# en: 3bc505a0
tooLarge = { $name } 有 { $bytes } 字节，上限是 { $most }。
# en: c2407c73
unreadable = 无法读取 { $name }。
# en: 07d4f463
fileLoaded = { $name } 已载入，尚未运行。
# en: e5450df4
defaultTitle = 你自己的故事
# en: 917902c0
suggestions = 建议
# en: bf4a1848
suggestionsHint = 在文本中按 Ctrl+Space 可跳到这里。
# en: fe0694c9
syntaxHint = 每行一条命令，后接参数和 key=value 选项。
# en: 62770363
isOnStage = 这段文本已在舞台上。
