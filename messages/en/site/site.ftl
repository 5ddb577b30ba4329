### The pages of the site. Its header's words are in page/page.ftl.

site-skip = Skip to the content
site-description = See how Apache Kafka replicates a partition. Send records, vary acks, crash brokers, go back in time
    and ask why, in your browser.
site-needs-script = This is a still picture of free play. Playing needs JavaScript and WebAssembly, but these can be
    read without:
site-compared = Highwater is a model of Apache Kafka 4.3. See how it compares with a real cluster.
site-trademark = Apache Kafka is a trademark of the Apache Software Foundation, which has no part in this project.
site-model-made = This translation is model-made.
site-chapters = Chapters
site-on-this-page = On this page
site-kinds = Stories, errors and settings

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
site-embed = Put this story into your own page

## Errors and settings

site-errors = Errors
site-errors-title = Kafka’s errors, explained
site-errors-description = The errors that the stories show: what each one means, and how a cluster gets there.
site-error-title = { $name }: what Kafka’s { $exception } means
site-name-and-meaning = { $name }: { $meaning }
site-in-java = In Java, with its default message
site-formerly = In older clients, such as { $release }
site-error-code = Error code
site-retriable = A RetriableException
site-yes = yes
site-no = no
site-settings-title = Kafka’s settings, shown at work
site-settings-description = The settings that the stories are about: what each one does, and Kafka’s default.
site-setting-title = { $name } in Kafka: meaning and default
site-default = Kafka’s default
site-no-default = (not set)
site-values = Values
site-scope = Applies to
site-scope-topic = a topic
site-scope-broker = a broker
site-scope-controller = a controller
site-scope-producer = a producer
site-scope-consumer = a consumer
site-example = An example
site-stories-about = Stories about it
site-stories-with = Stories in which it occurs in passing ({ $count })

## The search

site-search-title = What are you looking for?
site-search-description = Search the stories about Kafka’s replication, its errors and settings, and the manual.
site-search-needs-script = The search needs JavaScript.
site-search-loading = Loading the search …
site-search-failed = The search could not be loaded. Press Enter in the field to try again.
site-search-none = Nothing matches. Try other words, or the name of an error.
site-search-found = The closest first
site-browse = Or look through the lists:
site-kind-story = Story
site-kind-error = Error
site-kind-setting = Setting
site-kind-essay = Learn
site-kind-manual = Manual

## The meaning of errors for which errors.ftl has no sentence, or one that needs the event around it

meaning-DUPLICATE_BROKER_REGISTRATION = The controller still has a live session of an earlier process with this broker
    id. After a restart the broker tries again, and is let in when that session has ended (broker.session.timeout.ms).
meaning-INVALID_REPLICATION_FACTOR = The topic asks for more replicas than there are registered brokers, or for fewer
    than one. No topic is created.
meaning-UNKNOWN_TOPIC_ID = This broker knows no topic with the id in the request. The topic has been deleted, or the
    broker has not heard of it yet.
meaning-PREFERRED_LEADER_NOT_AVAILABLE = A preferred election was refused, because the first replica of the assignment
    is not in the ISR or not alive. The current leader stays.
meaning-NEW_LEADER_ELECTED = The controller accepted a leader’s change of the ISR, and that completed a reassignment
    which gave the partition another leader.
