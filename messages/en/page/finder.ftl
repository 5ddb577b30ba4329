### The dialog that finds a shipped story.

title = What do you want to know?
search = Search stories
placeholder = A question, a setting or an error
examples =
    .lost = lost
    .duplicate = duplicate
    .restart = restart
    .slow = slow
    .isr = ISR
examplesLabel = Common searches
otherGroup = More stories

# Marks the card of the story that is on screen.
isOpen = currently open
storyLength = { $steps ->
    [1] { $steps } step · { $minutes } min
   *[other] { $steps } steps · { $minutes } min
}
resultCount = { $count ->
    [1] 1 story
   *[other] { $count } stories, best match first
}
noMatch = No story matches “{ $query }”. Showing all stories instead.
