import { FilmIndex } from '@lockstep/viewer/page/system';
import type { Message, PlaygroundRun } from '../playground/take.ts';
import type { PicturePattern } from './lesson.ts';

/** A piece of a picture, or a message in flight. */
export interface SceneElement {
  readonly id: string;
}

/** A lost message stays in the picture for a moment. */
const LOSS_MS = 15;

const goneAt = ({ endMs, isLost }: Message): number => endMs + (isLost ? LOSS_MS : 0);

const REELS = new WeakMap<PlaygroundRun, FilmIndex>();

/** Returns the pieces and the messages in flight at one time. */
export function sceneElementsAt(take: PlaygroundRun, atMs: number): SceneElement[] {
  const reel = REELS.getOrInsertComputed(take, () => new FilmIndex(take.film));
  const flying = take.messages
    .filter((one) => one.atMs <= atMs && atMs < goneAt(one))
    .map((one) => ({ ...one, kind: 'message', label: labelOf(take, one.id) }));
  return [...reel.at(atMs * 1000).pieces, ...flying];
}

/** Returns what the picture writes on a message. */
export function labelOf({ film }: PlaygroundRun, id: string): string {
  return film.labels?.[id] ?? '';
}

/** True if a regular expression matches the whole text. */
export function fits(pattern: string, text: string): boolean {
  return new RegExp(`^(?:${pattern})$`).test(text);
}

/** Returns the things that a look describes. */
export function find(look: PicturePattern, things: readonly SceneElement[]): SceneElement[] {
  return things.filter((thing) =>
    Object.entries(look).every(([name, wanted]) => {
      if (name === 'count') return true;
      const value = Reflect.get(thing, name) as string | number | boolean | undefined;
      return typeof wanted === 'string' ? fits(wanted, String(value ?? '')) : wanted === (value ?? false);
    }),
  );
}

/** True if a picture has the look. */
export function holds(look: PicturePattern, things: readonly SceneElement[]): boolean {
  const { length } = find(look, things);
  return look['count'] === undefined ? length > 0 : length === look['count'];
}

/** Returns the first time from `fromMs` on at which a run has the look. For a message, that is when it's halfway. */
export function firstTime(take: PlaygroundRun, look: PicturePattern, fromMs: number): number | undefined {
  const { film, messages, endMs } = take;
  const moments: (readonly [atMs: number, look: PicturePattern])[] =
    look['kind'] === 'message' && look['count'] !== 0
      ? messages.map(({ id, atMs, endMs: ms }) => [Math.floor((atMs + ms) / 2), { ...look, id }])
      : [fromMs, ...film.frames.map(({ atUs }) => Math.ceil(atUs / 1000)), ...messages.map(goneAt)].map(
          (ms) => [ms, look],
        );
  return moments
    .filter(([ms]) => fromMs <= ms && ms <= endMs)
    .sort(([a], [b]) => a - b)
    .find(([ms, wanted]) => holds(wanted, sceneElementsAt(take, ms)))?.[0];
}
