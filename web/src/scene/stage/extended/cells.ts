// The word below a record's offset: what a marker or a coordinator's record is, or the key by which captions call a record.

import { transactionText } from '../../../text/group_stage';
import type { Frame } from '../../frame';
import { lengthOf } from '../../length';
import { smallText } from '../layout';
import type { PanelScene } from '../replica';
import { runHasSign } from '../subjects';

export function withWords(frame: Frame, scene: PanelScene, em: number): PanelScene {
  const { grid, replica } = scene;
  const size = smallText(em);
  const fits = (word: string) => grid.cellHeight > 2.5 * size && lengthOf(word, size) < grid.cellWidth - 8;
  // Such as o1 and p2.
  const isShortKey = /\b[ad-z]\d\b/;
  const namesKeys = runHasSign(frame, 'keys');
  const views = new Map(replica.records.map((record) => [record.offset, record]));
  const records = scene.records.map((record) => {
    const { nature, gist, key } = views.get(record.offset) ?? {};
    const name = gist ?? (namesKeys && key && isShortKey.test(key) ? key : []);
    return { ...record, nature, word: [name, nature ? transactionText.cell[nature] : []].flat().find(fits) };
  });
  return { ...scene, records };
}
