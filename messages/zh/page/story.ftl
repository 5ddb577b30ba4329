introduction = 本次运行的文本，包含你的操作。运行修改后的版本时，本次运行会保留为分支。
text = 故事文本
run = 运行
runKeys = Ctrl Enter
revert = 放弃修改
openFile = 打开文件…
dropHint = 松开即可打开文件。
noErrors = 没有语法错误。
errorCount = { $count ->
    [1] 1 个错误
   *[other] { $count } 个错误
}
runFailed = 运行失败：
errorLocation = 第 { $line } 行，第 { $column } 列
loadCurrentRun = 载入当前运行
tooLarge = { $name } 有 { $bytes } 字节，上限是 { $most }。
unreadable = 无法读取 { $name }。
fileLoaded = { $name } 已载入，尚未运行。
defaultTitle = 你自己的故事
suggestions = 建议
suggestionsHint = 在文本中按 Ctrl+Space 可跳到这里。
syntaxHint = 每行一条命令，后接参数和 key=value 选项。
