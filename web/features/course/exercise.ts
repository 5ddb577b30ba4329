// The three kinds of exercise behind one interface: a challenge, a design challenge, and a story with questions.

import type { Intent } from '../../src/model/store/intent';
import type { ShownRun } from '../../src/model/store/state';
import type { LessonStage } from '../../src/model/subjects/moves';
import { withTranslatedFields } from '../../src/text/translation';
import { ChallengePlay } from './challenge';
import { challengeView } from './challenge_view';
import { DesignPlay } from './design';
import { designView } from './design_view';
import type { LessonContext } from './lesson_context';
import { Questions } from './questions';

export interface Exercise {
  /** A challenge has its own controls, in place of those of the stage and the time bar. */
  kind: 'challenge' | 'questions';
  /** Follows the run, and returns what the exercise changes on the stage. */
  update(shownRun: ShownRun | null): LessonStage;
  view(shownRun: ShownRun, navigation: unknown): unknown;
  /** Returns true if it has handled the intent in the store's place. */
  intercept?(intent: Intent): boolean;
  /** Returns true if the question on screen has this answer. */
  answer?(index: number): boolean;
  /** Whether the exercise has put this story on the stage itself, and so goes on. */
  hasOpened?(text: string | null): boolean;
  stop?(): void;
}

const challengeExercise = (play: ChallengePlay): Exercise => ({
  kind: 'challenge',
  update(shownRun) {
    if (shownRun !== null) play.update(shownRun);
    return {};
  },
  view: (shownRun, navigation) => challengeView(play, shownRun, navigation),
  intercept: (intent) => play.intercept(intent),
});

const designExercise = (play: DesignPlay): Exercise => ({
  kind: 'challenge',
  update: () => ({}),
  view: (shownRun, navigation) => designView(play, shownRun, navigation),
  hasOpened: (text) => text === play.text,
  stop: () => play.stop(),
});

const asksToContinue = (intent: Intent) =>
  intent.kind === 'next' || (intent.kind === 'play' && intent.direction === 'forwards');

const questionsExercise = (questions: Questions): Exercise => ({
  kind: 'questions',
  update(shownRun) {
    if (shownRun !== null) questions.update(shownRun);
    return { hidesForecasts: shownRun !== null && questions.isAsking(shownRun) };
  },
  view: (shownRun, navigation) => questions.view(shownRun, navigation),
  intercept: (intent) => asksToContinue(intent) && questions.showQueuedQuestion(),
  answer: (index) => questions.answer(index),
});

/** The exercise of the story on screen, whose text this is. */
export function exerciseOf(context: LessonContext, text: string): Exercise {
  const { store } = context;
  const challenge = store.read((run) => run.session.challenge());
  if (challenge) {
    const texts = ['title', 'text', 'goals', 'label', 'mistake', 'hints', 'closing'];
    const translated = withTranslatedFields(store.words, challenge, texts, challenge.title);
    return challengeExercise(new ChallengePlay(context, translated));
  }
  const verbs = store.read(({ engine }) => engine.verbOutline(text));
  if (verbs?.design) return designExercise(new DesignPlay(context, { ...verbs, design: verbs.design }, text));
  return questionsExercise(new Questions(context));
}
