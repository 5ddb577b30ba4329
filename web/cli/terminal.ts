// All that a command prints. A story or a file name can put any character into it, so control characters become
// escapes, which a terminal doesn't obey. `crates/cli/src/output.rs` does the same for `highwater`.

/** Keeps tabs and line breaks, including CRLF. The escapes are those of stories and of JSON, so either stays valid. */
export const escaped = (text: string): string =>
  text.replace(/(?!\t|\n|\r\n)\p{Cc}/gu, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`);

export const print = (line: string): void => console.log(escaped(line));

export const printError = (line: string): void => console.error(escaped(line));
