### A challenge, in which the learner makes moves to reach a goal.

goal = Goal
goalStates =
    .holds = Holds now:
    .open = Not yet:
    .broken = Broken:
moves = Your moves
moveCount = { $moves ->
    [0] No move yet.
    [1] 1 move so far.
   *[other] { $moves } moves so far.
}
solvedIn = { $moves ->
    [1] Solved in 1 move.
   *[other] Solved in { $moves } moves.
}

# These three follow `solvedIn`: a search found a shorter solution, a shorter one is merely known, or the learner's
# is shortest.
fewest = It can be done in { $moves }.
bestKnown = The best known is { $moves }.
isFewest = No shorter way is known.
solutionWasShown = The goal is reached. A solution that was shown does not count: start over to solve it yourself.
time = Time
timeIsPaused = Time stands still until you let it run.
beforeTest = Make your moves, and then put them to the test.
nothingHappens = Only heartbeats and idle fetches happen in the next minute. Make a move, or wait.
moveUnavailable = That move is used up, or not possible now. A broker takes some seconds to shut down or to start.
oneStep = One step
letItRun = Let it run
pause = Stop time
wait = Wait
waitFor = Wait { DURATION($micros) }
elapsed = at { $seconds } s
startTest = Put it to the test
hint = Give me a hint
anotherHint = Another hint
showSolution = Show me a solution
replayOwnSolution = Replay my solution
solution = A solution
tryAgain = Try again
solutionIsOutdated = This challenge has changed, and your stored solution no longer wins it. Your tick stays.

# The verdict on a try that has not won. `rests` follows a look-ahead, which `unknown` could not finish.
outcomes =
    .failed = This try can no longer reach the goal.
    .rests = Not yet. Make or undo a move: waiting will not help.
    .unknown = Not yet. This run is too busy to look far ahead, so more time may still change that.
notMet = Not met: “{ $goal }”.
earlier = At { $seconds } s:
nothingSent = No new record has been sent.
leads = Broker { $broker } leads { $partition }.
nobodyLeads = Nobody leads { $partition }.
notItsTurn = It was not the turn of broker { $broker }: an election takes the first in-sync broker of the list.
watchSlowly = Watch it slowly
askWhy = All the causes
unmadeMove = You have not made the move “{ $move }”.
ownSolutionWasReplayed = The goal is reached. That was your own solution.

# What replays have shown about the moves of a try. The attributes are the kinds in crates/view/src/session/lesson.rs.
mistakes =
    .harmful = “{ $move }” was the mistake: without it, this try wins.
    .wrongChoice = “{ $move }” was the mistake: with another move in its place, this try wins.
    .breaksRule = “{ $move }” was a mistake.
    .tooEarly = “{ $move }” came too early: made later, it wins.
    .tooLate = “{ $move }” came too late: after a shorter wait, it wins.
    .unprepared = “{ $move }” came too early: another move has to come before it.
    .unfinished = After “{ $move }”, too much time passed: another move has to follow sooner.
    .needless = “{ $move }” is not needed to win.
    .incomplete = No move was wrong so far, but the goal needs more.
brokenRule = It broke the rule “{ $goal }”.
