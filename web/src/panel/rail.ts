// The collapsed timeline: one rail with a dot for each notable moment, and a name above those that have space for one.
// A wait that playback shortens is dotted. An x is a share of the rail's width, from 0 to 1.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLive } from '../model/playback/free_play';
import { type NamedMoment, namedMoments } from '../model/playback/named_moments';
import { pointAt, wallMsAt } from '../model/playback/schedule';
import type { ShownRun } from '../model/store/state';
import { styled } from '../render/styled';
import type { Words } from '../text/words';
import type { LaneData } from './lane_data';
import { dentsOf, writesCurve } from './writes_curve';

/**
 * Dots and names are laid out for rails of these widths (em). time_line.css shows the widest layout that fits. The
 * first is a phone's, and has no names.
 */
const RAIL_WIDTHS_EM = [6, 14, 22, 28, 44, 62, 80];
/** Generous widths, so that nothing has to be measured. */
const NAME_EM = { perLetter: 0.6, perIdeograph: 1, gap: 1 };
const MAX_FREE_PLAY_NAMES = 3;
/** The rail shows at most this many of the latest shortened waits. */
const MAX_WAITS = 120;
/** In em: the least distance between two dots. */
const DOT_GAP = 0.85;
/** The curve of steady sending grows by this much model time. */
const CURVE_STEP_MICROS = 200_000;

/** A moment, or the longest wait in an outage, which has no dot. */
type Mark = Pick<NamedMoment, 'name' | 'tone' | 'rank'> & { x: number; isWait?: boolean };

const cache = new WeakMap<LaneData, { recordsKey: string; moments: NamedMoment[] }>();

/** Returns the same list until the run changes, or what is known of a record. */
export function railMoments(words: Words, shownRun: ShownRun, laneData: LaneData): NamedMoment[] {
  const recordsKey = JSON.stringify(shownRun.board.sends ?? []);
  if (cache.get(laneData)?.recordsKey !== recordsKey)
    cache.set(laneData, { recordsKey, moments: namedMoments(words, shownRun) });
  return cache.get(laneData)?.moments ?? [];
}

/** The rail covers the first `spanShare` of the schedule, and `playedShare` of the rail lies behind the playhead. */
export function rail(
  words: Words,
  shownRun: ShownRun,
  laneData: LaneData,
  spanShare: number,
  playedShare: number,
): TemplateResult {
  const { schedule, lesson, position } = shownRun;
  const moments = railMoments(words, shownRun, laneData);
  // The names of what lies ahead would give away a lesson's answer, and in a live run it has not happened yet. The
  // user's own later acts are shown, because *Undo* takes back the last of them.
  const lastKnown =
    isLive(shownRun) || lesson !== null ? moments.findLastIndex((each) => each.position <= position) : moments.length;
  const { steady, end } = shownRun.timeline;
  // The curve keeps up with playback, because a gap would look like an outage. It leaves out a second that has been
  // computed only in part.
  const playedMicros = pointAt(schedule, shownRun.furthestWallMs)?.time ?? 0;
  const untilMicros = Math.min(playedMicros - (playedMicros % CURVE_STEP_MICROS), end.time - (end.time % 1e6));
  const xOfTime = (time: number) => wallMsAt(schedule, { position: 0, time }) / (schedule.durationMs * spanShare);
  const dents = steady && schedule.durationMs > 0 ? dentsOf(steady, untilMicros, xOfTime) : [];
  const content = () => {
    const shown = moments.filter(({ rank, isUserAction }, index) => index <= lastKnown || rank === 0 || isUserAction);
    const placed = shown
      .map((moment) => ({ ...moment, x: laneData.xOf(moment) / spanShare }))
      .filter(({ x }) => x <= 1);
    const spanMs = schedule.durationMs * spanShare;
    const waits = schedule.segments
      .filter(({ mode, startMs }) => mode === 'skip' && startMs < spanMs)
      .slice(-MAX_WAITS);
    const wait = ({ startMs, endMs }: (typeof waits)[number]) =>
      html`<u ${styled(`--x:${startMs / spanMs};--to:${Math.min(1, endMs / spanMs)}`)}></u>`;
    const lengths = dents.map(({ x, to, micros }): Mark => {
      return {
        name: words.duration(micros),
        tone: 'fault',
        rank: Number.MAX_SAFE_INTEGER,
        x: (x + to) / 2,
        isWait: true,
      };
    });
    return [
      waits.map(wait),
      dotsAndNames([...placed, ...lengths], shownRun.isFreePlay ? MAX_FREE_PLAY_NAMES : Infinity),
    ];
  };
  const curve = () => (steady && schedule.durationMs > 0 ? writesCurve(steady, dents, untilMicros, xOfTime) : nothing);
  return html`<div class="rail" aria-hidden="true">
    ${guard([schedule, spanShare, steady && untilMicros], curve)}
    <div class="rail-played" ${styled(`scale: ${playedShare} 1`)}></div>
    ${guard([moments, lastKnown, spanShare, dents.length], content)}
  </div>`;
}

/** The marks that a rail of this width has room for. The most important come first. */
function spacedOut(marks: readonly Mark[], railEm: number): Mark[] {
  const dots: Mark[] = [];
  return marks.filter((mark) => {
    const isFree = mark.isWait || dots.every(({ x }) => Math.abs(x - mark.x) * railEm >= DOT_GAP);
    if (isFree && !mark.isWait) dots.push(mark);
    return isFree;
  });
}

function dotsAndNames(marks: readonly Mark[], maxNames: number): TemplateResult[] {
  // The most important come first, and among equals the latest.
  const byRank = marks.toReversed().sort((a, b) => b.rank - a.rank);
  const layouts = RAIL_WIDTHS_EM.map((widthEm, index) => {
    const shown = spacedOut(byRank, widthEm);
    const names = [...placeNames(index > 0 ? shown : [], widthEm)].slice(0, maxNames);
    return { shown: new Set(shown), names: new Map(names) };
  });
  const drawn = marks.filter((mark) => layouts.some(({ shown }) => shown.has(mark)));
  return drawn.map((mark) => {
    const dots = layouts.map(({ shown }, index) => (shown.has(mark) && !mark.isWait ? `dot-${index}` : ''));
    const fits = layouts.map(({ names }, index) => (names.has(mark) ? `fits-${index}` : ''));
    const style = layouts.map(({ names }, index) => `;--shift-${index}:${names.get(mark) ?? 0}`);
    return html`<i class=${dots.join(' ')} data-tone=${mark.tone} ?data-wait=${mark.isWait}
      ${styled(`--x:${mark.x}${style.join('')}`)}><b class=${fits.join(' ')}>${mark.name}</b></i>`;
  });
}

/**
 * Places each name in turn above its dot, as centred as the earlier names and the rail's ends allow. The result has,
 * for each name that finds a place, the share of it that lies left of its dot.
 */
export function placeNames<Moment extends { name: string; x: number }>(moments: readonly Moment[], railEm: number) {
  const shifts = new Map<Moment, number>();
  const taken = [
    { left: -Infinity, right: 0 },
    { left: railEm, right: Infinity },
  ];
  for (const moment of moments.filter(({ name }) => name !== '')) {
    const letterEm = (letter: string) => (letter >= '\u2e80' ? NAME_EM.perIdeograph : NAME_EM.perLetter);
    const width = [...moment.name].reduce((sum, letter) => sum + letterEm(letter), 0);
    const dot = moment.x * railEm;
    const centred = dot - width / 2;
    const isFree = (left: number) => taken.every((other) => other.right <= left || left <= other.left - width);
    const [left] = [centred, ...taken.flatMap((other) => [other.right, other.left - width])]
      .filter((left) => left <= dot && dot - width <= left && isFree(left))
      .sort((a, b) => Math.abs(a - centred) - Math.abs(b - centred));
    if (left === undefined) continue;
    taken.push({ left: left - NAME_EM.gap, right: left + width + NAME_EM.gap });
    shifts.set(moment, (dot - left) / width);
  }
  return shifts;
}
