// Free play is the story in which the user does all the acting. It is shared, edited and undone like any other, but is
// played differently: time goes on for ever in slow motion, and only long waits are shortened. Steady sending has its
// own pace (steady_pace.ts). This file builds the playback schedule, which maps wall time (ms on screen) to model time
// (µs) in segments that `play`, `hold`, or `skip` through a wait.

import partitionsText from '../../../../crates/scenario/free_play/partitions.story?raw';
import racksText from '../../../../crates/scenario/free_play/racks.story?raw';
import text from '../../../../crates/scenario/free_play/start.story?raw';
import type { Narration } from '../../../types/explain';
import type { Board, Place, SteadySending } from '../../../types/view';
import type { Timeline } from '../../engine/timeline';
import { countUpTo, type MomentGroup } from './grouping';
import { type PlaybackSchedule, ScheduleBuilder } from './schedule';
import { isSteadyBetween, standstillMicros, steadyPacer } from './steady_pace';

export const FREE_PLAY: string = text;
/** The clusters that it can start from, the smallest first. The engine names one by its index. */
export const FREE_PLAY_CLUSTERS: readonly string[] = [FREE_PLAY, partitionsText, racksText];

/**
 * Which of them a story starts from, or -1. Only the commands before the caption count, and one from an earlier release
 * may have another kind of delay.
 */
export function clusterIndexOf(story: string): number {
  const layout = (text: string) => text.replace(/say\s+free-play[\s\S]*|#.*|where=\w+|\s/g, '');
  return FREE_PLAY_CLUSTERS.map(layout).indexOf(layout(story));
}

/** The engine recognises free play by the same line. This also works for a run that isn't loaded. */
export const isFreePlayText = (story: string): boolean => /^\s*say\s+free-play\s/im.test(story);

/** The name of its reel, the recording that plays before the engine has loaded. */
export const FREE_PLAY_REEL = 'free_play';
/** One producer per value of acks. The stage draws them as one producer with a choice of acks. */
export const FREE_PLAY_PRODUCERS: readonly string[] = ['producer', 'producer-acks-1', 'producer-acks-0'];

/** A follower with a longer delay than this counts as slow. */
export const USUAL_DELAY_MICROS = 200_000;

/** Whether the user has *Keep sending* on, in free play or in any other run. */
export const isSendingSteadily = ({ sending }: Board): boolean => sending !== undefined;

/** Whether time goes on for as long as the user watches, and does not come to rest after the last moment. */
export const isLive = ({ isFreePlay, board }: { isFreePlay: boolean; board: Board }): boolean =>
  isFreePlay || isSendingSteadily(board);

/** The first acknowledgement after the position `from`, and up to `to`. Those of steady sending don't count. */
export function acknowledgementBetween(run: { timeline: Timeline; board: Board }, from: number, to: number) {
  const { moments } = run.timeline;
  const passed = isSendingSteadily(run.board) ? [] : moments.slice(countUpTo(moments, from), countUpTo(moments, to));
  return passed.find(({ kind }) => kind === 'acknowledged');
}

/** The rates of steady sending that the producer's menu offers, in records a second. */
export const SENDING_RATES: readonly number[] = [5, 15, 30, 60, 120];

/** How many times slower than real time it is played, unless it sends steadily. */
export const SLOW_MOTION = 10;
const MS_PER_MICRO = 0.001;
export const SLOW_MOTION_MS_PER_MICRO = MS_PER_MICRO * SLOW_MOTION;
/** A wait above `aboveMicros` is skipped, except for its start and for the flight of the message that ends it. */
const LONG_WAIT = { aboveMicros: 700_000, keptBeforeMicros: 120_000, flightMicros: 100_000 };
/** Skipping takes 0.6 s, and another second for each 3 s of the wait, but at most 3.6 s. */
const skipWallMs = (waitMicros: number) => Math.min(3600, 600 + waitMicros / 3000);
/**
 * The least wall time from an acknowledgement (acks=1) to a follower's copy (`pulled`), so that the user can crash the
 * leader.
 */
const CRASH_WINDOW_MS = 2400;
/** A restart starts a process in the instant that it has ended, so time stands still to show it down. */
const RESTART_HOLD_MS = 1500;
const SPEED_UP_WHILE_RECORDS_QUEUE = 6;
/** A record then takes about 2 s. */
const SPEED_UP_FOR_FAMILIAR_ACTS = 4;
/** The controllers' connections are not slowed, so the short flight before each of their moments is stretched. */
const QUORUM_FLIGHT = { micros: 500, wallMs: 1000 };

/**
 * Plays in slow motion from each notable moment to the next. A `MomentGroup` is one such moment, or several similar
 * ones.
 */
export function freePlaySchedule(
  begin: Place,
  end: Place,
  groups: readonly MomentGroup[],
  steady?: Pick<SteadySending, 'periods' | 'standstills'>,
): PlaybackSchedule {
  const schedule = new ScheduleBuilder(begin);
  const isSteadyUpTo = (to: Place) => isSteadyBetween(steady?.periods ?? [], schedule.end, to);
  const playSteadilyTo = steadyPacer(schedule, groups, steady?.standstills ?? []);
  const playTo = (to: Place, minWallMs = 0, maxPosition?: number) => {
    const wallMs = (to.time - schedule.end.time) * SLOW_MOTION_MS_PER_MICRO;
    schedule.add('play', to, Math.max(minWallMs, wallMs), maxPosition);
  };
  groups.forEach(({ place, kind, cues }, index) => {
    if (isSteadyUpTo(place)) {
      playSteadilyTo(place);
      return;
    }
    // On the way to the group only the time is known. Playback looks up the position, between `position` and
    // `maxPosition`.
    const { position, time } = schedule.end;
    const waitMicros = place.time - time;
    const maxPosition = place.position - 1;
    if (waitMicros > LONG_WAIT.aboveMicros) {
      playTo({ position, time: time + LONG_WAIT.keptBeforeMicros }, 0, maxPosition);
      // Skipping ends before the arriving message's flight, or else 1 µs before the moment.
      const skipEnd = place.time - (cues.includes('arrival') ? LONG_WAIT.flightMicros : 1);
      schedule.add('skip', { position, time: skipEnd }, skipWallMs(waitMicros), maxPosition);
    }
    if (cues.includes('quorum')) {
      playTo({ position, time: Math.max(schedule.end.time, place.time - QUORUM_FLIGHT.micros) }, 0, maxPosition);
      playTo(place, QUORUM_FLIGHT.wallMs);
    } else {
      const isCopyAfterAcknowledgement = kind === 'pulled' && groups[index - 1]?.kind === 'acknowledged';
      playTo(place, isCopyAfterAcknowledgement ? CRASH_WINDOW_MS : 0);
    }
    const next = groups[index + 1]?.place;
    if (kind === 'process' && next?.time === place.time && next.position === place.position + 1)
      schedule.add('hold', place, RESTART_HOLD_MS);
  });
  (isSteadyUpTo(end) ? playSteadilyTo : playTo)(end);
  return schedule;
}

const countWaiting = ({ producers }: Board): number =>
  producers.flatMap(({ sends = [] }) => sends).filter(({ result }) => result === 'waiting').length;

/**
 * How many times faster than its schedule free play runs. The engine says when there is nothing new to watch. A send
 * also hurries once its caption is stale, because many slow round trips leave no wait for the schedule to skip.
 */
export function speedUpFactor(
  { board, narration }: { board: Board; narration: Narration | null },
  isCaptionStale = false,
): number {
  if (isSendingSteadily(board)) return 1;
  if (narration?.isQueueing) return SPEED_UP_WHILE_RECORDS_QUEUE;
  const dragsOn = isCaptionStale && countWaiting(board) > 0 && !narration?.wait?.isOffered;
  return narration?.isQuick || dragsOn ? SPEED_UP_FOR_FAMILIAR_ACTS : 1;
}

/** A user who sends steadily, or in quick succession, wants to see the records arrive, not to read about each. */
export const hasSeveralRecordsUnderWay = (board: Board): boolean => isSendingSteadily(board) || countWaiting(board) > 1;

/** While only idle fetches travel: about 20 frames a second. */
const DELAY_WITH_FETCHES_MS = 48;
/** While only the timeline's knob moves: about 12 frames a second. */
const DELAY_WITHOUT_FETCHES_MS = 80;
/** After so long without input or news, idle traffic gets about 3 frames a second. */
const LEFT_ALONE = { afterMs: 20_000, delayMs: 300 };

/**
 * How long (ms) the page may wait before the next frame. Free play never ends, and mostly shows only idle traffic:
 * small dots, which need few frames. `quietMs` is the time since the last input or notable moment.
 */
export function frameDelayMs({ messages, producers, partitions }: Board, quietMs = 0): number {
  if (quietMs > LEFT_ALONE.afterMs) return LEFT_ALONE.delayMs;
  // The engine marks no fetch request as idle. A follower's has news only if its leader does not know where its log
  // ends.
  const areAllEndsKnown = partitions.every(({ replicas }) => replicas.every((each) => !each.leadersKnowledge));
  const idleRequests = areAllEndsKnown ? ['consumer-fetch', 'fetch'] : ['consumer-fetch'];
  const hasNews = messages.some(({ idle, kind }) => !idle && !idleRequests.includes(kind));
  if (hasNews || producers.some(({ waiting }) => waiting > 0)) return 0;
  return messages.some(({ kind }) => kind.startsWith('fetch')) ? DELAY_WITH_FETCHES_MS : DELAY_WITHOUT_FETCHES_MS;
}

/**
 * How far free play is computed ahead: past a broker's 9 s session, and if a follower may lag, past the 45 s until it
 * leaves the ISR. Steady sending is computed in short stretches that each fit into a frame, and past a wait that is
 * shortened.
 */
export function lookAheadMicros(board: Board): number {
  if (isSendingSteadily(board)) return standstillMicros(board) + 3_000_000;
  return board.freePlay?.mayLag ? 50_000_000 : 12_000_000;
}
