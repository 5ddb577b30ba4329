### The tab that switches Kafka's safety rules off.

introduction = Switch one of Kafka’s safety rules off to see what it prevents. It applies to every process from this
    moment on.
search = Search rules
noMatch = No rule matches.
source = since { $since } · { $source }
off = off
on = on
switchLabel = Rule { $name }
