### The course.

## The course. A level is a story with questions, in which the learner predicts an outcome, or a challenge, in which
## the learner makes moves to reach a goal. In the last level the search for a lost record tests the learner's
## settings.

title = Learn how Kafka keeps a record
introduction = Watch a story and predict its outcome. Then try it yourself. Every level is open.
start = Start: { $title }
resume = Continue: { $title }
doneCount = { $done } of { $all } done
kinds =
    .story = Story
    .challenge = Challenge
    .design = Design against an attacker
    .search = Your settings against the search
predict = Watch and predict
isDone = Done
solvedIn = { $moves ->
    [1] Solved in 1 move
   *[other] Solved in { $moves } moves
}
predicted = { $right } of { $all } predicted
levelNumber = Chapter { $chapter }, level { $level } of { $levels }
route = The main route
routeSummary = The essentials, in the order of the essay. Start here.
routeLevelNumber = Main route: { $level } of { $levels }
byChapter = All { $levels } levels, by chapter
routeEnd = That was the main route
afterRoute = The chapters have more on consumers, operations and elections.
readEssay = Prefer to read? The essay covers the same ground.
levels = Levels
previous = Previous level
skip = Skip to the next level
unknownLevel = The course has no level called { $name }.
storedLocally = Your progress and your solutions are kept in this browser only.
notStored = An embedded playground stores nothing. Your progress lasts until you leave this page.
moveProgress = Move to another browser
linkLabel = Open this link there. It adds your progress to what that browser has.
progressAdded = { $count ->
    [1] The progress in the link was added: 1 more level is done.
   *[other] The progress in the link was added: { $count } more levels are done.
}
badLink =
    .damaged = The link with your progress is damaged, perhaps cut short. Nothing was changed. Copy it again, whole.
    .newer = The link with your progress comes from a newer Highwater. Nothing was changed.
storageProblems =
    .damaged = The progress stored in this browser is damaged. It is left as it is, and new progress is not saved.
    .newer = The progress in this browser was stored by a newer Highwater. It is left as it is, and new progress is not
        saved.
    .refused = This browser refuses to store your progress. It lasts until you leave this page.
backUp = Back it up and start saving again
chapter = Chapter { $number }: { $title }
keep = Three things to keep
comesNext = In the next chapter: { $summary }
nextChapter = On to chapter { $number }: { $title }
tryFreely = Try it in free play
allLevels = All levels
checkCluster = Check your own cluster
takeHome = The settings to take home
settings =
    .copies = For each topic. One broker can be away, and two copies are left.
    .minimum = For each topic. Kafka's default is 1, with which acks=all can mean a single copy.
    .unclean = For each topic, and the default. A replica that lacks committed records does not take over.
    .acks = For each producer, and the default. It waits for every in-sync replica.
    .idempotence = For each producer, and the default. A retry is not stored twice.
    .racks = For each broker: its zone. Kafka then spreads the copies of new topics over the zones.
backToEssay = ← Back to the essay

## The questions in which the learner predicts an outcome.

prediction = Predict
numbered = Predict: question { $number } of { $all }
beforeQuestion = The story stops before an outcome and asks what you expect.
chooseHint = Choose one, or go on without.
watchHint = Go on, and the run will show it.
right = The run shows that you were right.
wrong = The run went another way.
unanswered = This is what the run showed.
rightAnswerPrefix = What happened:
ownAnswerPrefix = Your answer:

## A challenge, in which the learner makes moves to reach a goal.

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
challengeSolvedIn = { $moves ->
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
whatHappened = What happened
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
    .notAtOnce = “{ $move }” came too late: it wins if you make it right away, before you let any time pass.
    .unprepared = “{ $move }” came too early: another move has to come before it.
    .unfinished = After “{ $move }”, too much time passed: another move has to follow sooner.
    .needless = “{ $move }” is not needed to win.
    .incomplete = No move was wrong so far, but the goal needs more.
brokenRule = It broke the rule “{ $goal }”.

## A design challenge: the learner chooses options within a budget, and a search attacks the result.

designTitle = Your design
option = { $text } · cost { $cost }
budget = Cost: { $cost } of at most { $budget }
attack = Attack my design
searching = Searching …
attackerMoves = The attacker’s moves, up to { $presses } in a row
shortest = The shortest attack:
playAgain = Play the attack again
timePasses = Time passes, until any pending election has taken place.
chosenOption = “{ $headline }: { $text }”
blamed = { $count ->
    [1] Your choice { AND($choices) } let this attack succeed.
   *[other] Your choices { AND($choices) } let this attack succeed. Changing one of them stops it.
}
noSingleChoice = No single change within the budget is enough. Change two or more choices.
held = Your design holds.
searched = The search tried all { $runs } sequences of up to { $presses } of the attacker’s moves, and nothing else.
