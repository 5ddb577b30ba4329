### The pages of the site. Its header's words are in page/page.ftl.

site-description = See how Apache Kafka replicates a partition. Send records, vary acks, crash brokers, go back in time
    and ask why, in your browser.
site-needs-script = This is a still picture of free play. Playing needs JavaScript and WebAssembly, but these can be
    read without:
site-compared = Highwater is a model of Apache Kafka 4.3. See how it compares with a real cluster.
site-trademark = Apache Kafka is a trademark of the Apache Software Foundation, which has no part in this project.
site-releases = Releases
site-source = Source code
site-model-made = This translation is model-made.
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
site-not-found-title = There is no page at this address
site-not-found-description = The link may be old or misspelt. Search for what you were looking for.

## Runbooks

site-runbooks = Runbooks
site-runbooks-title = What is wrong with your Kafka?
site-runbooks-description = Each runbook starts from a symptom: whether data is in danger, how to tell the causes apart,
    and what to do.
site-paste-line = Paste a line from a log
site-runbooks-producers = A producer fails
site-runbooks-brokers = Brokers and partitions
site-runbooks-consumers = A consumer is stuck, or gets the wrong records
site-danger = Is data in danger?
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
site-remedy = Remedy
site-cost = Cost:
site-undo = To undo:
site-alert = An alert for next time
site-about-commands = Before you run a command: versions and placeholders
site-commands-assume = The commands work with Kafka 3.6 or later in KRaft mode, unless a note says otherwise. Replace
    localhost:9092 with a broker’s address, and add --command-config if you use TLS or SASL. If systemd, Docker or
    Kubernetes runs your brokers, stop and start them with that. Replace everything in angle brackets.
site-value-topic = The affected topic. Some tools read it as a regular expression, in which a dot matches any character.
site-value-partition = The number of the affected partition. Repeat the step for each one.
site-value-group = The consumers’ group.id.
site-value-transactional-id = The producer’s transactional.id.
site-value-broker = The broker’s node.id.
site-value-config-file = The node’s properties file, such as config/server.properties. Run the command on its machine.
site-value-log-dir = The entry of log.dirs that has the partition or the problem. Run the command on that broker’s machine.
site-value-server-log = The node’s own log file, by default logs/server.log.
site-value-backup-dir = An empty directory with enough room, outside log.dirs.
site-needs-version = Needs Kafka { $version } or later.
site-older-command = With older versions, use
site-example-output = Example output
site-watch = The cause and its remedy, in a run
site-not-modelled = Highwater’s model lacks this cause, so its remedy was not played. Source in Kafka:
site-paste-title = Check your own cluster
site-paste-label = Paste the output of this command to learn what is at risk, and what you may restart. It stays in your
    browser.
site-paste-button = Open in Your cluster
site-runbook-made = The example outputs come from Highwater’s model of Kafka, from the same runs as the figures. Some
    time-outs are shortened there.
site-runbooks-about = Runbooks

## Stories

site-stories-title = What do you want to know about Kafka?
site-stories-description = Each story answers one question about replication, with a cluster that you can watch, rewind
    and change.
site-other-stories = More stories
site-story-length = { $steps } steps · { $minutes } min
site-not-kafka = This story switches off one of Kafka’s safety rules, to show what the rule prevents.
site-answer = The answer
site-change-it = Change it in the playground
site-steps = Step by step
site-play-from-here = Play from here
site-in-this-story = In this story
site-related = Related stories
site-embed = Embed
site-embed-paste = Paste this into your page. The first line loads Highwater, once for all the stories on a page.
site-embed-host = To serve Highwater’s files from your own site, install its package and run:
site-embed-more = Site generators, figures and stories of your own

## Errors and settings

site-errors = Errors
site-errors-title = Kafka’s errors, explained
site-errors-description = What each error means, what causes it, and what to do.
site-error-title = { $name }: what Kafka’s { $exception } means
site-name-and-meaning = { $name }: { $meaning }
site-in-java = In Java, with its default message
site-formerly = In older clients, such as { $release }
site-error-code = Error code
site-retriable = A RetriableException
site-yes = yes
site-no = no
site-settings-title = Kafka’s settings, shown at work
site-settings-description = What each setting does, Kafka’s default, and what we recommend.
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
site-values-compared = The values, compared
site-example = An example
site-stories-about = Stories about it
site-stories-with = Stories in which it occurs in passing ({ $count })

## The search

site-search-title = What are you looking for?
site-search-description = Paste a line from a Kafka log, or search the runbooks, errors, settings, stories and the manual.
site-search-needs-script = The search needs JavaScript.
site-search-loading = Loading the search …
site-search-failed = The search could not be loaded. Press Enter in the field to try again.
site-search-none = No page fits that. Try the name of an error, or pick a symptom below.
site-search-weak = No page fits that well. These share some of its words. You can also pick a symptom below.
site-symptoms = Symptoms
site-search-found = The closest first
site-browse = Or look through the lists:
site-kind-runbook = Runbook
site-kind-term = Definition
site-kind-story = Story
site-kind-error = Error
site-kind-setting = Setting
site-kind-essay = Learn
site-kind-manual = Manual
