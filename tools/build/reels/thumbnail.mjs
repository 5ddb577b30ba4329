// @ts-check
// A board as a small SVG with the signs of the stage: brokers are rows, and records are boxes that are filled once
// they are committed. The water reaches up to each replica's high watermark. Most stories have three short logs, so
// their faults and a line about their clients are what tells them apart.

/** @import { Board, BrokerView, PartitionView, QuorumView, RecordView } from '../../../web/types/view' */

/** @typedef {{ text: string, tone: string }} Chip */

const WIDTH = 280;
const ROW = 36;
/** Space for the broker's number. */
const MARGIN = 26;
/** Space for the leader's star. */
const INDENT = 22;
const CELL = 23;
/** As in web/src/tokens/tokens.ts. */
const EPOCH_COLOUR_COUNT = 6;

/** @type {(token: string, light: string, dark: string) => string} */
const colour = (token, light, dark) => `var(--hw-${token},light-dark(${light},${dark}))`;
const ink = colour('ink', '#1b1e24', '#eceae4');
const wire = colour('wire', '#9c9a93', '#6a707b');
const accent = colour('accent', '#1c5ba8', '#79b0f2');
const warning = colour('warning', '#8f4a00', '#e3a458');
const error = colour('error', '#b3261e', '#f2938c');
const card = 'var(--card,light-dark(#fff,#20242c))';
const record = 'var(--record,light-dark(#8fb8ef,#3e6a9e))';
const onRecord = 'var(--on-record,light-dark(#0e2d54,#fff))';
/** Below a broker's name: a broken line, two bars, or a wave. */
const FAULT_SIGNS = { cut: 'M2 30h6m2-4 3 8m2-4h6', held: 'M9 26v8m5-8v8', slow: 'M2 30q2.5-5 5 0t5 0 5 0 5 0' };

/** @param {Board} board @param {readonly string[]} internalPartitions These are left out. */
export function thumbnail(board, internalPartitions) {
  const { brokers, partitions, quorum } = board;
  const own = partitions.filter(({ name }) => !internalPartitions.includes(name));
  const all = quorum === undefined ? brokers.map((broker) => brokerRow(board, broker, own)) : controllerRows(quorum);
  const rows = all.map((row, i) => `<g transform="translate(0 ${i * ROW})">${row}</g>`);
  const { markup: chips, height } = chipRow(quorum === undefined ? chipsOf(board, own) : [], rows.length * ROW);
  const text = 'font-family="system-ui,sans-serif" font-size="11" font-weight="600" text-anchor="middle"';
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${rows.length * ROW + height}" ${text} ` +
    `aria-hidden="true">${rows.join('')}${chips}</svg>`
  );
}

/**
 * What the clients have, the most telling first. The texts are Kafka's names, numbers and signs, so that the picture is
 * the same in every language.
 * @param {Board} board
 * @param {PartitionView[]} partitions
 * @returns {Chip[]}
 */
function chipsOf({ producers, consumers, groups = [] }, partitions) {
  /** @type {(tone: string) => (text: string) => Chip} */
  const inTone = (tone) => (text) => ({ text, tone });
  const results = producers.flatMap(({ sends = [] }) => sends);
  const errors = [...partitions.map(({ refused }) => refused?.error), ...results.map(({ error }) => error)];
  const sending = producers.filter(({ sent }) => sent > 0);
  const reading = consumers.flatMap(({ partitions }) => partitions[0]?.position ?? []);
  const chips = [
    ...errors.flatMap((name) => name ?? []).map(inTone(warning)),
    ...sending.flatMap(({ transaction }) => (transaction ? 'transactional.id' : [])).map(inTone(accent)),
    ...groups.map(({ members }) => `group.id ×${members.length}`).map(inTone(accent)),
    ...reading.map((position) => `poll() → ${position}`).map(inTone(accent)),
    ...sending.map(({ acks, waiting }) =>
      inTone(waiting > 0 ? warning : ink)(`acks=${acks}${waiting > 0 ? ' …' : ''}`),
    ),
  ];
  return chips.filter(({ text }, index) => chips.findIndex((other) => other.text === text) === index);
}

/** As many chips as fit into one line at `y`. @param {Chip[]} chips @param {number} y */
function chipRow(chips, y) {
  let x = MARGIN;
  const drawn = chips.flatMap(({ text, tone }) => {
    const width = 14 + text.length * (text === text.toUpperCase() ? 7.4 : 6.2);
    if (x + width > WIDTH) return [];
    const left = x;
    x += width + 4;
    return (
      `<rect x="${left}" y="${y + 3}" width="${Math.round(width)}" height="19" rx="9" fill="none" stroke="${tone}"/>` +
      `<text x="${Math.round(left + width / 2)}" y="${y + 16}" fill="${tone}">${text}</text>`
    );
  });
  return { markup: drawn.join(''), height: drawn.length > 0 ? 24 : 0 };
}

/**
 * @param {Board} board
 * @param {BrokerView} broker
 * @param {PartitionView[]} partitions
 */
function brokerRow({ links }, { id, node, state, disk }, partitions) {
  const width = Math.floor((WIDTH - MARGIN) / partitions.length);
  const panels = partitions.map(({ replicas }, i) => {
    const replica = replicas.find(({ broker }) => broker === id);
    if (replica === undefined) return '';
    // All replicas show the same offsets, so that a copy stands under its original.
    const end = Math.max(...replicas.map(({ logEndOffset }) => logEndOffset));
    const first = Math.max(0, end - Math.floor((width - INDENT - 10) / CELL));
    return `<g transform="translate(${MARGIN + i * width})">${panel(replica, first, width - 4)}</g>`;
  });
  const fault = links.find(({ from }) => from === node)?.state;
  const faultSign = fault && `<path d="${FAULT_SIGNS[fault]}" fill="none" stroke="${warning}" stroke-width="2"/>`;
  const used = disk && Math.round(((WIDTH - MARGIN - 12) * Math.min(disk.used, disk.capacity)) / disk.capacity);
  const gauge = disk && `<path d="M${MARGIN + 4} 32h${used}" stroke="${warning}" stroke-width="3"/>`;
  return row(`b${id}`, state === 'down', panels) + (faultSign ?? '') + (gauge ?? '');
}

/**
 * A story with a quorum is about the metadata log. Its batches stand in for records.
 * @param {QuorumView} quorum
 */
function controllerRows({ members }) {
  const first = Math.max(...members.map(({ batches }) => batches[0]?.index ?? 0));
  return members.map(({ node, role, batches }) => {
    const records = batches.map((batch) => ({ ...batch, offset: batch.index, epoch: Math.max(0, batch.epoch - 1) }));
    const last = batches.findLast(({ committed }) => committed);
    const log = panel(
      { role, records, highWatermark: last === undefined ? null : last.index + 1 },
      first,
      WIDTH - MARGIN - 4,
    );
    return row(node, role === null, [`<g transform="translate(${MARGIN})">${log}</g>`]);
  });
}

/**
 * @param {string} name
 * @param {boolean} isDown
 * @param {string[]} panels
 */
function row(name, isDown, panels) {
  return isDown
    ? `<path d="M6 13l10 10m0-10L6 23" stroke="${warning}" stroke-width="2.5"/><g opacity=".45">${panels.join('')}</g>`
    : `<text x="11" y="22" fill="${ink}">${name}</text>${panels.join('')}`;
}

/**
 * @param {{
 *   role: string | null, membership?: string, highWatermark: number | null,
 *   records: Pick<RecordView, 'offset' | 'epoch' | 'committed' | 'nature' | 'mark'>[]
 * }} log
 * @param {number} first The first offset to draw.
 * @param {number} width
 */
function panel({ role, membership, records, highWatermark }, first, width) {
  /** @param {number} offset */
  const left = (offset) => INDENT + (offset - first) * CELL;
  const dashes = membership === 'out' ? ' stroke-dasharray="3"' : '';
  const parts = [
    `<rect y="2" width="${width}" height="32" rx="6" fill="${card}" ` +
      `stroke="${role === 'leader' ? ink : wire}"${dashes}/>`,
  ];
  if (role === 'leader') parts.push(`<path d="M11 12l3.6 11-9.4-6.8h11.6L7.4 23z" fill="${ink}"/>`);
  if (highWatermark !== null && highWatermark >= first) {
    const line = left(highWatermark);
    parts.push(
      `<path d="M${INDENT - 2} 3H${line}v30H${INDENT - 2}z" fill="${accent}" opacity=".11"/>`,
      `<path d="M${line} 2v32" stroke="${accent}" stroke-width="2"/>`,
    );
  }
  for (const { offset, epoch, committed, nature, mark } of records.filter(({ offset }) => offset >= first)) {
    const harm = (mark || nature === 'aborted') && (mark === 'lost' ? error : warning);
    const tone = harm || `var(--own-epoch-${epoch % EPOCH_COLOUR_COUNT},${committed ? record : accent})`;
    const onFill = harm ? card : onRecord;
    parts.push(
      `<rect x="${left(offset) + 2}" y="8.5" width="19" height="19" rx="${nature?.endsWith('marker') ? 10 : 3}" ` +
        `fill="${committed ? tone : 'none'}" stroke="${tone}"/>`,
      `<text x="${left(offset) + CELL / 2}" y="22" fill="${committed ? onFill : tone}">${offset}</text>`,
    );
  }
  return parts.join('');
}
