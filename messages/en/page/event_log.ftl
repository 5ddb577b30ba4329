### The event log.

title = What happened
empty = Nothing yet. The story begins here.
goToEvent = Go to this moment (seconds since the start)
showRule = The rule behind this
whyRefused = Why was this refused?
