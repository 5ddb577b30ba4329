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
isFewest = A search found no shorter way.
solutionWasShown = The goal is reached. A solution that was shown does not count: start over to solve it yourself.
failed = This try can no longer reach the goal. Undo a move, or start over.
time = Time
timeIsPaused = Time stands still until you let it run.
nothingHappens = Only heartbeats and idle fetches happen in the next minute. Make a move, or wait.
atRest = The cluster has come to rest, and the goal is not reached. Make a move, or undo one.
moveUnavailable = That move is used up, or not possible now. A broker takes some seconds to shut down or to start.
oneStep = One step
letItRun = Let it run
pause = Stop time
wait = Wait
waitFor = Wait { DURATION($micros) }
elapsed = at { $seconds } s
startTest = Put it to the test
testIsRunning = The test is not over yet. Let time run until the verdict appears.
hint = Give me a hint
anotherHint = Another hint
showSolution = Show me a solution
replayOwnSolution = Replay my solution
solution = A solution
