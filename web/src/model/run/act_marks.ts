// The page narrates the user's acts, and tells a story's own lines with the story's captions. A link keeps the two
// apart. In the editor, a file or Markdown, a run is one text, so a comment marks where the user's acts begin.

export const MARK_LINE = /^[ \t]*#[ \t]*played on the stage:?[ \t]*$/im;
/** Free play has one caption, and all that follows it is the user's. Versions up to 0.3.0 wrote no mark. */
const CAPTION_OF_FREE_PLAY = /^[ \t]*say[ \t]+free-play[ \t].*$/im;
const CAPTION = /^[ \t]*say[ \t]/im;
/** Any line but a comment, or one that only lets time pass. */
const ACT = /^[ \t]*(?!run\b)[^#\s]/im;

/** The story and the user's acts in a text. Null if it has no such acts. */
export function splitAtActs(text: string): { story: string; acts: string } | null {
  const script = text.replace(/\r\n?/g, '\n').replace(/^[ \t]*---[ \t]*$[\s\S]*/m, '');
  const lastLine = MARK_LINE.exec(script) ?? CAPTION_OF_FREE_PLAY.exec(script);
  if (lastLine === null) return null;
  const end = lastLine.index + lastLine[0].length + 1;
  const acts = script.slice(end).trim();
  // An author who has written a caption among the acts tells the story, and so they are its lines.
  return ACT.test(acts) && !CAPTION.test(acts) ? { story: script.slice(0, end), acts } : null;
}
