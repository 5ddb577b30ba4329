// Picks Kafka's commands, with what they printed, from the recorded output of a story.

import type { ToolRun } from './content';

/** A line of the run itself begins with its time. The lines of a tool have none. */
const TIMED_LINE = /^ *-?\d+\.\d{6} +(.*)/;

/** The commands under each caption, in the order of the captions. */
export function commandsByCaption(output: string): ToolRun[][] {
  const captions: ToolRun[][] = [];
  let running: ToolRun | null = null;
  for (const line of output.split('\n')) {
    const event = TIMED_LINE.exec(line)?.[1];
    if (event === undefined) {
      if (running !== null) running.output += `${line}\n`;
    } else if (event.startsWith('-- ')) captions.push([]);
    else if (event.startsWith('> ')) {
      running = /^> kafka-[\w-]+\.sh /.test(event) ? { command: event.slice(2), output: '' } : null;
      if (running !== null) captions.at(-1)?.push(running);
    }
  }
  return captions.map((runs) =>
    runs.map(({ command, output }) => ({ command, output: output.replace(/^\n+|\s+$/g, '') })),
  );
}
