// The word below a record's offset: what a marker or a coordinator's record is, or that its transaction is open.

import { gistWord, transactionText } from '../../../text/group_stage';
import { lengthOf } from '../../length';
import { smallText } from '../layout';
import type { PanelScene } from '../replica';

export function withWords(scene: PanelScene, em: number): PanelScene {
  const { grid, replica } = scene;
  const size = smallText(em);
  const views = new Map(replica.records.map((record) => [record.offset, record]));
  const records = scene.records.map((record) => {
    const { nature, gist } = views.get(record.offset) ?? {};
    const lines = record.name === '' ? 2.5 : 4;
    const fits = (word: string) => grid.cellHeight > lines * size && lengthOf(word, size) < grid.cellWidth - 8;
    return {
      ...record,
      nature,
      word: [gist ? gistWord(gist) : [], nature ? transactionText.cell[nature] : []].flat().find(fits),
    };
  });
  return { ...scene, records };
}
