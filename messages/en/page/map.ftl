### The map, which leads to each lesson of the tour and to a few stories. The lessons' titles are in page.ftl.

title = Lessons and stories
tour = The tour: jump to any lesson
beyondTour = Beyond the tour: short stories
# For screen readers, after the title of a lesson that the visitor has seen.
shown = (done)

# What each lesson is about, in one short line below its title.
lessonTopics =
    .copy = Fetches and the high watermark
    .lose = The leader crashes, with acks=1
    .survive = acks=all, and the producer's retry
    .cutOff = The in-sync replicas (ISR)
    .reject = min.insync.replicas
    .pay = acks under steady traffic
    .isolate = Two leaders, epochs and truncation
    .spread = Three partitions, preferred leaders
storyTitles =
    .batch = One batch, from send to failover
    .duplicates = Duplicates
    .committed = Two meanings of “committed”
    .lag = Two kinds of lag
    .followerReads = Reading from a follower
    .unclean = Unclean election
    .controller = The controller
    .copies = How many copies?
storyTopics =
    .batch = Follow it through every step
    .duplicates = A retry after a lost response
    .committed = A saved offset is not the high watermark
    .lag = The consumer's, and the follower's
    .followerReads = A consumer stays in its rack
    .unclean = Back online, but records are gone
    .controller = Writes don't pass through it
    .copies = More survive more, and cost more
allStories = All stories
essay = The essay
