### The time bar.

timeBar = Time
start = To the start
back = Back
stepBack = Step back
playBackwards = Play backwards
play = Play
pause = Pause
step = Step
pace = Pace
eventPace = event pace
steadyPace = steady pace

# At event pace, playback lingers on each event, and `number` is a speed factor. At steady pace it is model seconds
# per second.
paceOption = { $kind ->
    [event] event pace { $number }×
   *[other] { $number } s per second
}
scrubber = Place in the run
stepNumber = step { $steps }
stepOf = { $step } of { $steps }
slowMotionNote = slowed network in slow motion
