// @ts-check
// Turns the solution of a challenge into presses.

/**
 * The names of the buttons that play a challenge's solution, read from its text. *Let it run* does its last wait.
 * @param {string | null} text
 */
export function buttonsOfSolution(text) {
  const moves = [...(text ?? '').matchAll(/^move "(.*?)" "(.*?)"/gm)];
  const all = [...(text ?? '').matchAll(/^solution "(.*)"/gm)].flatMap(([, part = '']) => part.split('; '));
  const lines = all.slice(0, all.findLastIndex((line) => !line.startsWith('run ')) + 1);
  const buttons = lines.flatMap((line) => {
    const [, count, unit] = /^run (\d+)(ms|s)$/.exec(line) ?? [];
    if (count === undefined) return moves.find((move) => move[1] === line)?.[2] ?? line;
    const tenths = unit === 's' ? 10 * Number(count) : Number(count) / 100;
    return [
      ...Array(Math.floor(tenths / 100)).fill('Wait 10 s'),
      ...Array(Math.floor(tenths / 10) % 10).fill('Wait 1 s'),
      ...Array(tenths % 10).fill('Wait 100 ms'),
    ];
  });
  return /^ending /m.test(text ?? '') ? [...buttons, 'Put it to the test'] : [...buttons, 'Let it run'];
}
