### The pages of the site. Its header's words are in page/page.ftl.

site-description = See how Apache Kafka replicates a partition, right in your browser. Send records, change acks, crash
    brokers, go back in time and ask why.
site-needs-script = This is a static picture of free play. The playground needs JavaScript and WebAssembly, but you can
    read these pages without them:
site-compared = Highwater is a model of Apache Kafka 4.3. See how it compares with a real cluster.
site-trademark = Apache Kafka is a trademark of the Apache Software Foundation, which is not affiliated with this
    project.
site-releases = Releases
site-source = Source code
site-model-made = This translation was made by a language model.
site-outline = Outline
site-outline-essay = Read the essay
site-outline-course = Take the course
site-to-course = Or take the course
site-level-done = done
site-on-this-page = On this page
site-kinds = Runbooks, errors, settings and stories
site-copy = Copy
site-copied = Copied
site-not-copied = Press Ctrl+C or ⌘C
site-not-found-title = Page not found
site-not-found-description = The link may be out of date or mistyped. Try searching for the page instead.

## Runbooks

site-runbooks = Runbooks
site-runbooks-title = What is wrong with your Kafka cluster?
site-runbooks-description = Each runbook starts from a symptom and explains whether your data is at risk, how to find
    the cause, and how to fix it.
site-paste-line = Paste a log line
site-runbooks-producers = A producer is failing
site-runbooks-brokers = Brokers and partitions
site-runbooks-consumers = A consumer is stuck or getting the wrong records
site-danger = Is data at risk?
site-passes = Will it resolve on its own?
site-causes = Causes
site-in-the-logs = In the logs
site-printer-java = Java client
site-printer-old-java = Java client 3.6
site-printer-librdkafka = librdkafka (Python, .NET, Go)
site-printer-sarama = Sarama
site-printer-kafkajs = KafkaJS
site-printer-kafka-python = kafka-python
site-printer-broker = Broker
site-printer-controller = Controller
site-printer-tool = Kafka’s tools
site-check = How to tell
site-remedy = What to do
site-cost = Cost:
site-undo = To undo:
site-alert = An alert for next time
site-about-commands = Before you run a command: versions and placeholders
site-commands-assume = Unless otherwise noted, the commands work with Kafka 3.6 or later in KRaft mode. Replace
    localhost:9092 with the address of one of your brokers, and add --command-config if you use TLS or SASL. If your
    brokers run under systemd, Docker or Kubernetes, use that to stop and start them. Replace everything in angle
    brackets with your own values.
site-value-topic = The affected topic. Some tools treat the name as a regular expression, so a dot matches any
    character.
site-value-partition = The number of the affected partition. If there are several, repeat the step for each one.
site-value-group = The consumers’ group.id.
site-value-transactional-id = The producer’s transactional.id.
site-value-broker = The broker’s node.id.
site-value-config-file = The node’s properties file, such as config/server.properties. Run the command on that node’s
    machine.
site-value-log-dir = The directory in log.dirs that contains the partition or has the problem. Run the command on that
    broker’s machine.
site-value-server-log = The node’s application log, which is logs/server.log by default.
site-value-backup-dir = An empty directory outside log.dirs with enough free space.
site-needs-version = Requires Kafka { $version } or later.
site-older-command = With older versions, use
site-example-output = Example output
site-watch = Watch the problem and the fix
site-not-modelled = Highwater does not model this cause, so the fix has not been simulated. Relevant Kafka source code:
site-paste-title = Check your own cluster
site-paste-label = Paste the output of this command to see what is at risk and what you can safely restart. The output
    never leaves your browser.
site-paste-button = Open in Your cluster
site-runbook-made = The example output comes from the same runs of Highwater’s Kafka model as the figures. Some timeouts
    are shortened in those runs.
site-runbooks-about = Runbooks

## Stories

site-stories-title = What do you want to know about Kafka?
site-stories-description = Each story answers one question about replication, using a cluster that you can watch, rewind
    and change.
site-other-stories = More stories
site-story-length = { $steps } steps · { $minutes } min
site-not-kafka = This story turns off one of Kafka’s safety rules to show what the rule prevents.
site-answer = The answer
site-change-it = Change it in the playground
site-steps = Step by step
site-play-from-here = Play from here
site-in-this-story = In this story
site-related = Related stories
site-embed = Embed
site-embed-paste = Paste this code into your page. The first line loads Highwater, and you only need it once per page.
site-embed-host = To serve Highwater’s files from your own site, install the package and run:
site-embed-more = Site generators, figures and your own stories

## Errors and settings

site-errors = Errors
site-errors-title = Kafka’s errors, explained
site-errors-description = What each error means, what causes it, and what to do about it.
site-error-title = { $name }: what Kafka’s { $exception } means
site-name-and-meaning = { $name }: { $meaning }
site-in-java = Java exception and default message
site-formerly = In older clients, such as { $release }
site-error-code = Error code
site-retriable = Extends RetriableException
site-yes = yes
site-no = no
site-settings-title = Kafka’s settings in action
site-settings-description = What each setting does, its default in Kafka, and what we recommend.
site-setting-title = { $name } in Kafka: meaning and default
site-default = Kafka’s default
site-no-default = (not set)
site-values = Values
site-scope = Applies to
site-scope-topic = a topic
site-scope-broker = a broker
site-scope-controller = a controller
site-scope-nodes = brokers and controllers
site-scope-producer = a producer
site-scope-consumer = a consumer
site-scope-cluster = the whole cluster
site-recommendation = Recommendation
site-values-compared = How the values compare
site-example = Example
site-stories-about = Stories that explain it
site-stories-with = Other stories where it appears ({ $count })

## The search

site-search-title = What are you looking for?
site-search-description = Paste a line from a Kafka log, or search the runbooks, errors, settings, stories and manual.
site-search-needs-script = Search requires JavaScript.
site-search-loading = Loading search …
site-search-failed = The search index could not be loaded. Press Enter in the search box to try again.
site-search-none = No pages match your search. Try the name of an error, or pick a symptom below.
site-search-weak = No pages match your search closely, but these contain some of the words. You can also pick a symptom
    below.
site-symptoms = Symptoms
site-search-found = Best matches first
site-browse = Or browse by category:
site-kind-runbook = Runbook
site-kind-term = Definition
site-kind-story = Story
site-kind-error = Error
site-kind-setting = Setting
site-kind-essay = Learn
site-kind-manual = Manual
