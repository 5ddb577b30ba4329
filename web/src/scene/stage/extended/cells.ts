// Adds a word below a record's offset: the kind of a marker or coordinator record, or "open" in an open transaction.

import { gistWord, transactionText } from '../../../text/group_stage';
import { textWidth } from '../../text_width';
import { smallText } from '../layout';
import type { PanelScene } from '../replica';

export function withCellWords(scene: PanelScene, em: number): PanelScene {
  const { grid, replica } = scene;
  const size = smallText(em);
  const views = new Map(replica.records.map((record) => [record.offset, record]));
  const records = scene.records.map((record) => {
    const { nature, gist } = views.get(record.offset) ?? {};
    const lines = record.name === '' ? 2.5 : 4;
    const fits = (word: string) => grid.cellHeight > lines * size && textWidth(word, size) < grid.cellWidth - 8;
    return {
      ...record,
      nature,
      word: [gist ? gistWord(gist) : [], nature ? transactionText.cell[nature] : []].flat().find(fits),
    };
  });
  return { ...scene, records };
}
