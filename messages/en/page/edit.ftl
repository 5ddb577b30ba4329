### The dialog that changes settings, switches Kafka's safety rules off, and edits the story.

title = Change the run
tabs =
    .settings = Settings
    .rules = Rules of Kafka
    .story = Story text
