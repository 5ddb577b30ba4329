### The charts of Kafka's metrics.

title = Metrics over time
tabs =
    .alerts = Worth an alert
    .all = All metrics
introduction = Each chart is the sum over all running processes (MaxLag: the maximum). PerSec metrics are counts since
    the process started. The dashed line marks the moment on screen.
sampled = This run is long, so it was sampled at intervals: a short peak may be missing.
reading = Reading the run …
alwaysZero = 0 throughout
currentValue = { $value ->
    [none] now –
   *[other] now { $value }
}
goToPeak = Go to the peak: { $value } at { CLOCK($time) } s

# One change of a metric, for screen readers.
change = { $value ->
    [none] not reported from { CLOCK($time) } s
   *[other] { $value } from { CLOCK($time) } s
}
outdated = Pause to bring the charts up to date.
