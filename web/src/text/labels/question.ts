// Written by `npm run labels` from messages/en/page/question.ftl.

import english from '../../../../messages/en/page/question.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const questionWords = labelFile<{
  readonly predict: string;
  readonly numbered: (args: { number: Value; all: Value }) => string;
  readonly beforeQuestion: string;
  readonly chooseHint: string;
  readonly watchHint: string;
  readonly right: string;
  readonly wrong: string;
  readonly unanswered: string;
  readonly rightAnswerPrefix: string;
  readonly ownAnswerPrefix: string;
}>('question', english, [
  'numbered',
]);
