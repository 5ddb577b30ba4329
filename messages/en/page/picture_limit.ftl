### Errors for an export that exceeds a limit. `most` is that limit; `millions` is the limit in millions of pixels.

tooManyCaptions = An SVG or PNG shows at most { $most } captions, and this interval has more. Choose a shorter one.
gifTooLong = The GIF would play for { $seconds } s, and the limit is { $most } s. Choose a shorter interval or a higher
    speed.
tooManyPixels = The picture would have { $width } × { $height } pixels, and the limit is { $millions } million. An SVG
    has no such limit.
