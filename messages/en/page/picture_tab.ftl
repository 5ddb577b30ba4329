### The Picture tab of the Share dialog.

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
