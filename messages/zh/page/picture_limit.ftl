# en: eff0ee97
tooManyCaptions = SVG 或 PNG 最多显示 { $most } 条解说，而这个区间更多。请选择更短的区间。
# en: 8861280b
gifTooLong = GIF 将播放 { $seconds } s，而上限是 { $most } s。请选择更短的区间或更快的速度。
# en: 93c9fbd0
tooManyPixels = 图片将有 { $width } × { $height } 像素，而上限是 { $millions } 百万像素。SVG 没有这个限制。
