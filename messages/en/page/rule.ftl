### Labels in the popover that shows the rule of Kafka behind an event. The rule's text comes from the engine.

title = The rule
source = In Kafka’s source:
switchesHeading = Parts that you can switch off under Settings:
since = since { $version }
isOff = It is switched off here.
