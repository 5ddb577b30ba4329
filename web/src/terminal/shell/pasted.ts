// What surrounds a command when it is copied from a terminal, a web page or a chat: prompts, fences, wrappers, paths.

import { baseName } from '../command';

/** `$ `, `user@host:~$ `, `[root@host bin]# `, `bash-5.1$ `, `me@mac kafka % `, `C:\kafka>`, `PS C:\kafka> ` */
export const PROMPT =
  /^[ \t]*(?:(?:\[[^\]\n]+\]|[\w.-]+@[\w.-]+(?:[: ]\S* ?)?|(?:ba)?sh-[\d.]+|I have no name!@\S+|(?:[\w.-]+:)?[~/][\w/.-]* ?)[$#%] |[$%❯➜] |(?:PS )?[A-Z]:\\[^>\n]*>)/;

export function cleanPaste(pasted: string): string {
  const text = pasted
    .replace(/[\ufeff\u200b]/g, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^[ \t]*```[\w-]*[ \t]*$\n?/gm, '')
    .trim()
    .replace(/^`([^`]+)`$/, '$1');
  // "# " is root's prompt only before a lone command. In a script it disables the line, which may well delete something.
  const isLone = !/\n(?![\s>]*-)/.test(text);
  return isLone ? text.replace(/^# (?=.*kafka-\S+ )/, '') : text;
}

/** Programs that run another command somewhere else or in another way. */
const WRAPPERS = /^(docker|docker-compose|podman|nerdctl|kubectl|k|oc|sudo|ssh|env|time|watch|winpty|exec|sh|bash)$/;

/** `bin/kafka-topics.sh` is `kafka-topics`. */
export function programName(word: string): string {
  return baseName(word)
    .toLowerCase()
    .replace(/\.(sh|bat|cmd|exe)$/, '');
}

/** The command inside `docker exec …` and the like: its words, or the script that `bash -c` or `ssh` was given. */
export function unwrap(words: string[], isTool: (name: string) => boolean): string[] | string {
  if (!WRAPPERS.test(programName(words[0] ?? ''))) return words;
  // Containers and namespaces have names like kafka-1 and kafka-cluster, so the tool is looked for from the right.
  const inner = words.slice(Math.max(words.indexOf('--'), 0) + 1);
  const isFlagValue = (at: number) => /^--(topic|bootstrap-server|entity-name|group)$/.test(inner[at - 1] ?? '');
  const script = inner.find((word, at) => /^-l?c$/.test(inner[at - 1] ?? '') && /\s/.test(word));
  const tool = inner.findLastIndex((word, at) => !/\s/.test(word) && isTool(programName(word)) && !isFlagValue(at));
  return script ?? (tool >= 0 ? inner.slice(tool) : (inner.find((word) => /kafka-\S+ +-/.test(word)) ?? words));
}
