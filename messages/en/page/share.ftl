### Sharing a run as a link, an embed or a picture.

## The Share dialog.

title = Share
tabs =
    .link = Link
    .figure = Figure
    .picture = Picture
    .embed = Embed
    .more = More
introductions =
    .link = Opens this story at this moment, including everything you did. The story and your actions are in the link
        itself, so nothing is stored on a server.
    .figure = A figure for your docs, with a slider and captions. Edit the captions, then copy the code and paste it
        into a page.
    .embed = Embeds the playground in your own page, opened at this moment, so readers can carry on from here. They see
        a picture of it until it has loaded.
    .story = The whole run as story text, including your actions. You can edit it, save it, and run it on the command
        line.
    .picture = The stage and its caption as an image that needs no script. Use it in a README, wiki, chat or slide.
    .text = The event log for a time range.
    .diagram = The messages in a time range as a Mermaid diagram, which GitHub and many documentation tools can render.
contentLabels =
    .link = The link
    .figure = The code to paste
    .embed = The markup to paste
    .story = The story
    .picture = The picture as SVG
    .text = The text
    .diagram = The diagram
copyButtons =
    .link = Copy link
    .figure = Copy figure
    .embed = Copy embed
    .story = Copy story
    .picture = Copy SVG
    .text = Copy text
    .diagram = Copy diagram
localFileNote = This link points to a file on your computer. The part from # onwards works in any copy of the
    playground.
copied = Copied.
storyPage = This story also has its own page, with the answer and every step:
notCopied = Your browser blocked copying. The text is selected, so press Ctrl+C (⌘C on a Mac).
preview = Preview
from = From
to = To
seconds = s
wholeRun = The whole run
sinceCaption = Since this caption
includeRoutineTraffic = Include routine traffic (heartbeats, idle fetches, Metadata, ApiVersions)
playIt = Play it
tooLong = This run is too long for a link. You can copy its story text instead.
emptyInterval = Nothing happened in this time range.
ownStory = A story of my own
characterCount = { $letters } characters

# The choices of the tab More.
otherFormats =
    .story = Story
    .text = Text
    .diagram = Sequence

## The Figure tab of the Share dialog. A mark is a place in the run that has a caption.

makingFigure = Creating the figure …
figureEnds =
    .first = Starts at
    .last = Ends at
captions = Captions
captionFields =
    .headline = Headline of caption { $number }
    .text = Text of caption { $number }
captionHints =
    .headline = Headline
    .text = Text (optional)
includeCaption = Include caption { $number }, at { $time }
restoreCaption = Restore the suggestion
figureFormats =
    .markdown = Markdown
    .html = HTML
figureObstacles =
    .tooManyPartitions = A figure can show at most { $partitions } partitions, and this cluster has more. Embed has no
        such limit.
    .tooManyEvents = This range has too much activity. A figure can hold at most { $events } events, and the same number
        of steps around them. Start later or end earlier.
    .notReproduced = This range could not be turned into a story. Choose a different range, or use Embed.
playFirst = Nothing has happened yet. Close this dialog, send a record or crash a broker, and come back.
withoutComparison = A figure shows only one run. To share the comparison, use Embed.
slowFigure = This run will take a while to compute in your readers’ browsers. To make it start immediately, record it by
    running npx highwater-playground record on your pages.
firstFigure = First figure on this site?

# Follows the commands of `install`.
loadScript = It prints the lines that load the element. Add them to your pages once.

## The Embed tab of the Share dialog.

format = Format
formats =
    .html = HTML
    .mdx = MDX
    .markdown = Markdown fence
    .iframe = iframe
folder = Where does your site serve the files?

# Followed by two commands.
install = To add Highwater’s files to your site, run this in the site’s folder:

# Like `install`, where the package has no address to be installed from.
installLocal = To add Highwater’s files to your site, build the package by running npm run package in Highwater’s source
    folder. Copy the resulting file to your site’s folder, and run:
otherOrigin = A page on another site can load them only if this server allows it (CORS). An iframe doesn’t have this
    restriction.
onlyLocal = This address works only on your computer. Your readers need an address on your site, such as /highwater/.
minimalControls = Show only the time bar
withScript = Include the script tag

## Shown before a run with names from the user's real cluster is shared.

warning = This run contains the names of your topics and racks. Anyone who gets a link, an embed or an export can read
    them.
offer = You can replace them with topic1, rack1 and so on. Broker ids, replica placement and settings are kept.
replace = Replace the names
keep = Share with my names
pastedNamesTitle = Your cluster, with names replaced

## The Picture tab of the Share dialog.

extent = What to show
moment = This moment
interval = An interval
dark = Dark background
speed = GIF speed
gifDuration = The GIF plays for { $seconds } s (the limit is { $most } s). SVG and PNG show one picture per caption.
intervalReversed = The interval ends before it starts.
download = Download { $format }
downloadGif = Animated GIF …
loading = Loading the encoder …
encoding = Creating the file
stop = Stop
stopped = Stopped.
saved = Downloaded { $name } ({ $kilobytes } KB).
encoderNotLoaded = The encoder could not be loaded. Try again.

# For a PNG or GIF the browser must draw the picture on a canvas, which can fail. An SVG needs no canvas.
failed = The browser could not draw the picture. SVG export doesn’t depend on that, so try it instead.

## Texts of an exported picture. `story` is the story's title.

footer = { $story } · at { CLOCK($time) } s · Highwater

# The SVG's `<title>`, without and with a caption in the picture.
pictureTitle = { $story }, at { CLOCK($time) } s
outcome = In the end: { $outcome }
clusterSize = { $brokers ->
    [1] { $partitions } partitions on { $brokers } broker.
   *[other] { $partitions } partitions on { $brokers } brokers.
}
titleWithHeadline = { $story }, at { CLOCK($time) } s: { $headline }

## Errors for an export that exceeds a limit. `most` is that limit; `millions` is the limit in millions of pixels.

tooManyCaptions = An SVG or PNG can show at most { $most } captions, and this interval has more. Choose a shorter
    interval.
gifTooLong = The GIF would play for { $seconds } s, but the limit is { $most } s. Choose a shorter interval or a higher
    speed.
tooManyPixels = The picture would be { $width } × { $height } pixels, but the limit is { $millions } million pixels. SVG
    has no such limit.
