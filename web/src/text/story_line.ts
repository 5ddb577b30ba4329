// Writes lines of the story language: the `produce` line for the Produce form, and quoted values.

/** The records to send, as typed into the Produce form. */
export interface ProduceFields {
  topic: string;
  key: string;
  value: string;
  partition: 'auto' | number | string;
  acks: string;
  headers: string;
  /** The number of records. Empty means one. */
  count: string;
  /** Records per second. Empty means all at once. */
  rate: string;
  /** The size of each value, such as `500KB`. */
  size?: string;
  /** The name of the producer. Null means the story's default producer. */
  from: string | null;
}

export function produceLine({ topic, key, value, acks, from, ...fields }: ProduceFields): string {
  const headers = fields.headers.trim();
  const count = fields.count.trim();
  const rate = fields.rate.trim();
  const partition = String(fields.partition).trim();
  const isSeveral = count !== '' && count !== '1';
  const words = ['produce', topic, ...keyOptions(key, isSeveral)];
  words.push(`value=${quoted(value)}`);
  if (headers !== '') words.push(`headers=${quoted(headers)}`);
  if (isSeveral || rate !== '') words.push(`count=${quoted(count === '' ? '1' : count)}`);
  if (rate !== '') words.push(`rate=${quoted(rate)}`);
  if (fields.size?.trim()) words.push(`size=${quoted(fields.size.trim())}`);
  if (partition !== 'auto' && partition !== '') words.push(`partition=${quoted(partition)}`);
  words.push(`acks=${acks}`);
  if (from !== null) words.push(`from=${from}`);
  return words.join(' ');
}

/**
 * For several records, a key's trailing number (up to 18 digits) becomes a counter: `order-7` gives
 * `key="order-{n}" first=7`.
 */
function keyOptions(key: string, isSeveral: boolean): string[] {
  const [, stem, digits] = (isSeveral && /^(.*?)(\d{1,18})$/.exec(key)) || [];
  if (digits === undefined) return key === '' ? [] : [`key=${quoted(key)}`];
  const zeroPadding = /^0\d/.test(digits) ? [`digits=${digits.length}`] : [];
  return [`key=${quoted(`${stem}{n}`)}`, `first=${BigInt(digits)}`, ...zeroPadding];
}

/** Quotes a value unless it is one plain word. */
export function quoted(text: string): string {
  if (/^[\w.:/+,>-]+$/.test(text)) return text;
  return `"${text.replace(/["\\]/g, '\\$&').replaceAll('\t', '\\t')}"`;
}
