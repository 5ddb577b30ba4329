### The editor of the story text.

introduction = This run as text, including your actions. When you run an edited version, this one is kept as a branch.
text = Story text
run = Run it
runKeys = Ctrl Enter
revert = Discard changes
openFile = Open a file …
dropHint = Drop the file to open it.
noErrors = No syntax errors.
errorCount = { $count ->
    [1] 1 error
   *[other] { $count } errors
}
runFailed = The run failed:
errorLocation = line { $line }, column { $column }
loadCurrentRun = Load the current run
tooLarge = { $name } has { $bytes } bytes; the limit is { $most }.
unreadable = { $name } could not be read.
fileLoaded = { $name } is loaded, and has not been run yet.
defaultTitle = A story of your own
suggestions = Suggestions
suggestionsHint = Ctrl+Space moves here from the text.
syntaxHint = Each line is a command, followed by arguments and key=value options.
isOnStage = This text is now on the stage.
