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
    .link = Opens this story at this moment, with everything you did in it. The link contains the story and your
        actions; nothing is stored on a server.
    .figure = A figure for your docs, with a slider and your captions. Edit them, copy the code, and paste it into a page.
    .embed = The playground itself in your own page, at this moment, for readers to play on. Until it has loaded, they see
        its picture.
    .story = The whole run as story text, including your actions. You can edit it, save it, and run it on the command
        line.
    .picture = For a README, a wiki, a chat or a slide: the stage and its caption as a file that needs no script.
    .text = The event log between two times.
    .diagram = The messages between two times as a Mermaid diagram, which GitHub and many documentation tools render.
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
localFileNote = This link names a file on your computer. The part that begins with # opens in any copy of the
    playground.
copied = Copied.
storyPage = This story also has a page, with its answer and every step:
notCopied = The browser did not allow copying. It is selected: press Ctrl+C, or ⌘C on a Mac.
preview = What it looks like
from = From
to = To
seconds = s
wholeRun = The whole run
sinceCaption = Since the caption began
includeRoutineTraffic = With routine traffic: heartbeats, idle fetches, Metadata, ApiVersions
playIt = Play it
tooLong = This run is too long for a link. Its story can be copied instead.
emptyInterval = Nothing happened between these times.
ownStory = A story of my own
characterCount = { $letters } characters

# The choices of the tab More.
otherFormats =
    .story = Story
    .text = Text
    .diagram = Sequence

## The Figure tab of the Share dialog. A mark is a place in the run that has a caption.

makingFigure = Making the figure …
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
restoreCaption = Restore the proposal
figureFormats =
    .markdown = Markdown
    .html = HTML
figureObstacles =
    .tooManyPartitions = A figure shows at most { $partitions } partitions, and this cluster has more. Embed has no such
        limit.
    .tooManyEvents = Too much happens in this range: a figure holds at most { $events } events, and as many steps near
        them. Start later or end earlier.
    .notReproduced = This range could not be written as a story. Choose another one, or use Embed.
playFirst = Nothing has happened yet. Close this dialog, send a record or crash a broker, and come back.
withoutComparison = A figure shows one run. To share the comparison, use Embed.
slowFigure = Your readers’ browsers need a while to compute this run. With a recording it starts at once: run npx
    highwater-playground record on your pages.
firstFigure = First figure on this site?

# Follows the commands of `install`.
loadScript = It prints the lines that load the element in your pages. Add them once.

## The Embed tab of the Share dialog.

format = Format
formats =
    .html = HTML
    .mdx = MDX
    .markdown = Markdown fence
    .iframe = iframe
folder = Where does your site serve the files?

# Followed by two commands.
install = To add them to your site, run this in its folder:

# Like `install`, where the package has no address to be installed from.
installLocal = To add them to your site, make the package with npm run package in Highwater’s source folder. Put that
    file into your site’s folder, and run:
otherOrigin = A page on another site can load them only if this server allows it (CORS). An iframe needs no such
    permission.
onlyLocal = This address works only on your computer. Your readers need one on your site, such as /highwater/.
minimalControls = With the time bar only
withScript = With the script tag

## Shown before a run with names from the user's real cluster is shared.

warning = This run has the names of your topics and racks. Whoever gets a link, an embed or an export can read them.
offer = They can be replaced with topic1, rack1 and so on. Broker ids, placement and settings stay.
replace = Replace the names
keep = Share with my names
pastedNamesTitle = Your cluster, with other names

## The Picture tab of the Share dialog.

extent = What to show
moment = This moment
interval = An interval
dark = Dark background
speed = Speed of the GIF
gifDuration = The GIF plays for { $seconds } s; the limit is { $most } s. SVG and PNG show one picture for each caption.
intervalReversed = The interval ends before it begins.
download = Download { $format }
downloadGif = Animated GIF …
loading = Loading the encoder …
encoding = Making the file
stop = Stop
stopped = Stopped.
saved = Downloaded { $name }, { $kilobytes } KB.
encoderNotLoaded = The encoder could not be loaded. Try again.

# For a PNG or GIF the browser must draw the picture on a canvas, which can fail. An SVG needs no canvas.
failed = The browser could not draw the picture. SVG works without that.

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

tooManyCaptions = An SVG or PNG shows at most { $most } captions, and this interval has more. Choose a shorter one.
gifTooLong = The GIF would play for { $seconds } s, and the limit is { $most } s. Choose a shorter interval or a higher
    speed.
tooManyPixels = The picture would have { $width } × { $height } pixels, and the limit is { $millions } million. An SVG
    has no such limit.
