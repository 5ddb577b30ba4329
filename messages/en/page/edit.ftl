### The dialog that changes settings and switches Kafka's safety rules off.

title = Change the run
tabs =
    .settings = Settings
    .rules = Rules of Kafka
