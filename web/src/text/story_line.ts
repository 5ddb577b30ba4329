// Writes lines of the story language: the `produce` line for the Produce form, and quoted values.

/** The records to send, as typed into the Produce form. */
export interface ProduceFields {
  topic: string;
  key: string;
  value: string;
  partition: 'auto' | number | string;
  acks: string;
  headers: string;
  /** How many; one when it is empty. */
  count: string;
  /** Records per second; all at once when it is empty. */
  rate: string;
  /** The size of each value, such as `500KB`. */
  size?: string;
  /** The producer that sends it; the story's own one when there is none. */
  from: string | null;
}

export function produceLine({ topic, key, value, acks, from, ...typed }: ProduceFields): string {
  const [headers, count, rate] = [typed.headers.trim(), typed.count.trim(), typed.rate.trim()];
  const partition = String(typed.partition).trim();
  const isSeveral = count !== '' && count !== '1';
  const words = ['produce', topic, ...keyOptions(key, isSeveral)];
  words.push(`value=${quoted(value)}`);
  if (headers !== '') words.push(`headers=${quoted(headers)}`);
  if (isSeveral || rate !== '') words.push(`count=${quoted(count === '' ? '1' : count)}`);
  if (rate !== '') words.push(`rate=${quoted(rate)}`);
  if (typed.size?.trim()) words.push(`size=${quoted(typed.size.trim())}`);
  if (partition !== 'auto' && partition !== '') words.push(`partition=${quoted(partition)}`);
  words.push(`acks=${acks}`);
  if (from !== null) words.push(`from=${from}`);
  return words.join(' ');
}

/** For several records, a key's trailing number (up to 18 digits) becomes a counter: `order-7` gives `key="order-{n}" first=7`. */
function keyOptions(key: string, isSeveral: boolean): string[] {
  const [, stem, digits] = (isSeveral && /^(.*?)(\d{1,18})$/.exec(key)) || [];
  if (digits === undefined) return key === '' ? [] : [`key=${quoted(key)}`];
  const padding = /^0\d/.test(digits) ? [`digits=${digits.length}`] : [];
  return [`key=${quoted(`${stem}{n}`)}`, `first=${BigInt(digits)}`, ...padding];
}

/** Quotes a value unless it is one plain word. */
export function quoted(text: string): string {
  if (/^[\w.:/+,>-]+$/.test(text)) return text;
  return `"${text.replace(/["\\]/g, '\\$&').replaceAll('\t', '\\t')}"`;
}
