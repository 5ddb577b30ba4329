### Texts about branches: the alternative runs that arise when the user acts in the past. Each is named after its first
### action.

runCount = { $count ->
    [1] { $count } run. Showing:
   *[other] { $count } runs. Showing:
}

# Stands in for a story's missing title.
ownStory = A story of this page

# Describes the original run, which no action started.
originalDescription = the story without your actions

# `from` is the name of the parent run, and `time` is in µs.
forkedFrom = branches from “{ $from }” at { CLOCK($time) } s
fromOtherStory = from another story: { $title }
nameField = Name of the run “{ $name }”
isCurrent = on screen
goTo = Go to it
goToNamed = Go to “{ $name }” at the same time
compare = Compare with
compareTitle = Switches between the two runs at the same time. Key: \ in the time bar
undo = Undo
redo = Redo

# `origin` is `originalDescription` or `forkedFrom`, and `acts` counts the actions after the first.
withLaterActs = { $acts ->
    [0] { $origin }
    [1] { $origin }, then { $acts } more action
   *[other] { $origin }, then { $acts } more actions
}
