import { textsOfFilm } from '@lockstep/simulator/failure';
import type { Piece } from '@lockstep/simulator/picture';
import { FilmIndex } from '@lockstep/viewer/page/system';
import type { PlaygroundRun } from '../playground/take.ts';
import type { Clip } from './lesson.ts';
import { fits, labelOf } from './look.ts';

/** In real time: a message's flight, a stretch in which nothing moves, and a whole scene at most. */
const FLIGHT_MS = 900;
const QUIET_MS = 600;
const LONGEST_MS = 7_000;

/** Cuts a stretch out of a run, and keeps only what `shows` has introduced. */
export function extractClip(
  run: PlaygroundRun,
  fromMs: number,
  endMs: number,
  shows: readonly string[],
): PlaygroundRun {
  const ruleFor = (name: string, isField: boolean): string | undefined =>
    shows.findLast(
      (rule) =>
        (rule.includes(':') && !rule.includes('>')) === isField &&
        fits(`${rule.replace(/^-/, '')}(=.*)?`, name),
    );
  const isShown = (name: string): boolean => ruleFor(name, false)?.startsWith('-') === false;
  const reduced = (piece: Piece<string>): Piece<string> =>
    Object.fromEntries(
      Object.entries(piece).filter(
        ([field, value]) => ruleFor(`${piece.id}:${field}=${String(value)}`, true)?.startsWith('-') !== true,
      ),
    ) as unknown as Piece<string>;
  const first = { atUs: 0, parts: new FilmIndex(run.film).at(fromMs * 1000).pieces, gone: [] };
  const frames = [
    first,
    ...run.film.frames.filter(({ atUs }) => atUs > fromMs * 1000 && atUs <= endMs * 1000),
  ]
    .map(({ atUs, parts, gone }) => ({
      atUs,
      parts: parts.filter(({ id }) => isShown(id)).map(reduced),
      gone: gone.filter(isShown),
    }))
    .filter(({ parts, gone }, i) => i === 0 || parts.length + gone.length > 0);
  const messages = run.messages
    .filter((one) => one.atMs <= endMs && one.endMs >= fromMs)
    .filter(
      ({ id, from, to }) => isShown(from) && isShown(to) && isShown(`${from}>${to} ${labelOf(run, id)}`),
    )
    // The bodies would reveal the design of our solution.
    .map((one) => ({ ...one, body: '' }));
  const labels = Object.fromEntries(messages.map(({ id }) => [id, labelOf(run, id)]));
  const film = { ...run.film, frames, labels };
  const texts = new Set([...textsOfFilm(film), ...Object.values(labels)]);
  return {
    film,
    messages,
    endMs,
    timers: run.timers.filter((one) => one.atMs <= endMs && one.endMs >= fromMs),
    phrases: run.phrases.filter(([text]) => texts.has(text)),
    verdict: { status: 'pass' },
    moves: [],
    news: [],
    goals: {},
  };
}

/** Plays messages slowly enough to follow, and hurries through the time in which nothing moves. */
export function paceOf(
  { film, messages, endMs }: PlaygroundRun,
  fromMs: number,
  latencyMs: number,
): Clip['pace'] {
  const changes = [
    ...film.frames.map(({ atUs }) => Math.ceil(atUs / 1000)),
    ...messages.flatMap((one) => [one.atMs, one.endMs]),
  ];
  const times = [...new Set([fromMs, ...changes.filter((ms) => ms > fromMs && ms < endMs), endMs])].sort(
    (a, b) => a - b,
  );
  let realMs = 0;
  const pace = times.map((atMs, i) => {
    const lastMs = times[i - 1] ?? atMs;
    const slowMs = ((atMs - lastMs) * FLIGHT_MS) / latencyMs;
    const isMoving = messages.some((one) => one.atMs < atMs && lastMs < one.endMs);
    return [(realMs += isMoving ? slowMs : Math.min(slowMs, QUIET_MS)), atMs] as const;
  });
  return pace.map(([ms, atMs]) => [Math.round(ms * Math.min(1, LONGEST_MS / realMs)), atMs]);
}
