// @ts-check
// Looks for each log line of the runbooks and error pages in the source files that it names:
//
//   node extras/conformance/kafka/log_lines.mjs KAFKA OLD_KAFKA LIBRDKAFKA SARAMA KAFKAJS KAFKA_PYTHON
//
// Each is a folder with sources: of Kafka 4.3.1, of Kafka 3.6.2, and of the four other clients.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { globSync } from 'tinyglobby';
import { Stop, script } from '../../../tools/run/command.mjs';
import { outlineFile } from '../../site/outline.mjs';
import { allStems } from '../../site/runbooks/files.mjs';
import { fixedTexts, logLinesOf } from '../../site/runbooks/log_lines.mjs';

/** Whose lines each folder has. The first also has those of brokers, controllers and tools. */
const PRINTERS = ['java', 'old-java', 'librdkafka', 'sarama', 'kafkajs', 'kafka-python'];

/** Joins the pieces of a long string in Java, Scala and C. @param {string} path */
const readSource = (path) => readFileSync(path, 'utf8').replace(/"\s*\+?\s*s?"/g, '');

/** A logger's prefix, an exception's name, an error's name and a cause's message are put into a line at run time. */
const JOINT = /(?<=Exception): |(?<=Error:| error) (?=[A-Z_]+$)|: (?=Th)|(?<=\]) (?=C)/;

await script(() => {
  const folders = process.argv.slice(2);
  if (folders.length !== PRINTERS.length)
    throw new Stop(`Name a folder of sources for each of ${PRINTERS.join(', ')}.`);
  const sources = folders.map((cwd) => globSync('**/*.{java,scala,c,go,js,py}', { cwd, absolute: true }));
  const lines = allStems.flatMap((stem) => outlineFile(stem, 'en').flatMap(({ parts }) => logLinesOf(parts.lines)));
  const missing = lines.flatMap((line) => {
    const paths = sources[PRINTERS.indexOf(line.printer)] ?? sources[0] ?? [];
    const source = paths
      .filter((path) => line.files.includes(basename(path)))
      .map(readSource)
      .join('\n');
    const texts = fixedTexts(line).flatMap((text) => text.split(JOINT));
    return texts.filter((text) => !source.includes(text.trim())).map((text) => `${line.files}: there is no "${text}"`);
  });
  if (missing.length > 0) throw new Stop(missing.join('\n'));
  console.log(`All ${lines.length} lines are in their sources.`);
});
