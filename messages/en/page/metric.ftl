### The metrics of one process in the inspector.

title = Metrics (JMX)
note = What this process reports now. PerSec metrics are counts since it started.
