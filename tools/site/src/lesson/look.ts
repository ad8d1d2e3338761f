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
export function sceneElementsAt(run: PlaygroundRun, atMs: number): SceneElement[] {
  const filmIndex = REELS.getOrInsertComputed(run, () => new FilmIndex(run.film));
  const flying = run.messages
    .filter((one) => one.atMs <= atMs && atMs < goneAt(one))
    .map((one) => ({ ...one, kind: 'message', label: labelOf(run, one.id) }));
  return [...filmIndex.at(atMs * 1000).pieces, ...flying];
}

/** Returns what the picture writes on a message. */
export function labelOf({ film }: PlaygroundRun, id: string): string {
  return film.labels?.[id] ?? '';
}

/** True if a regular expression matches the whole text. */
export function fits(pattern: string, text: string): boolean {
  return new RegExp(`^(?:${pattern})$`).test(text);
}

/** Returns the elements that a pattern describes. */
export function find(pattern: PicturePattern, elements: readonly SceneElement[]): SceneElement[] {
  return elements.filter((element) =>
    Object.entries(pattern).every(([name, wanted]) => {
      if (name === 'count') return true;
      const value = Reflect.get(element, name) as string | number | boolean | undefined;
      return typeof wanted === 'string' ? fits(wanted, String(value ?? '')) : wanted === (value ?? false);
    }),
  );
}

/** True if a picture matches the pattern. */
export function holds(pattern: PicturePattern, elements: readonly SceneElement[]): boolean {
  const { length } = find(pattern, elements);
  return pattern['count'] === undefined ? length > 0 : length === pattern['count'];
}

/** Returns the first time from `fromMs` on at which a run matches. For a message, that is when it's halfway. */
export function firstTime(run: PlaygroundRun, pattern: PicturePattern, fromMs: number): number | undefined {
  const { film, messages, endMs } = run;
  const moments: (readonly [atMs: number, look: PicturePattern])[] =
    pattern['kind'] === 'message' && pattern['count'] !== 0
      ? messages.map(({ id, atMs, endMs: ms }) => [Math.floor((atMs + ms) / 2), { ...pattern, id }])
      : [fromMs, ...film.frames.map(({ atUs }) => Math.ceil(atUs / 1000)), ...messages.map(goneAt)].map(
          (ms) => [ms, pattern],
        );
  return moments
    .filter(([ms]) => fromMs <= ms && ms <= endMs)
    .sort(([a], [b]) => a - b)
    .find(([ms, wanted]) => holds(wanted, sceneElementsAt(run, ms)))?.[0];
}
