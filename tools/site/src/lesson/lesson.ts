import type { Call, Row } from '@lockstep/simulator/picture';
import type { Opening } from '../playground/guide.ts';
import type { PlaygroundRun } from '../playground/take.ts';

/* The format of a lab's `picture/lesson.json`, and of its recording. */

/** The id of the course's own lesson. All others have the id of their lab. */
export const COURSE_LESSON = 'course';

/**
 * Describes pieces of a picture, or messages in flight, by their fields. A string is a regular expression for the whole
 * value. It holds if `count` things fit, or at least one if there is no count.
 */
export type PicturePattern = Readonly<Record<string, string | boolean | number>>;

/**
 * One thing that happens in a scene: a click such as `Crash n1` or `c1: Append`, a call of the lab's `Cluster`, a wait
 * for something to appear, or the loss of a message.
 */
export type Step = string | Call | { readonly until: PicturePattern } | { readonly drop: PicturePattern };

/** The start of a run. It has the playground's opening, except for what it sets itself. */
export interface Start extends Partial<Pick<Opening, 'servers' | 'settings' | 'moves'>> {
  /** The lab whose reference runs. Default: the lesson's. */
  readonly code?: string;
  /** A bug from that lab's catalogue, which makes it the naive design. */
  readonly bug?: string;
  /** Judges that would end the run before the reader has seen the damage. */
  readonly ignores?: readonly string[];
}

/** One idea. The picture moves first. Then it stops, and the caption appears. */
export interface Scene {
  /** Begins a new run, and the page says so. Without it, the run of the scene before goes on. */
  readonly start?: Start;
  /** Stays above the captions until the next heading. */
  readonly heading?: string;
  /** Happens before the scene, unseen. */
  readonly skip?: readonly Step[];
  readonly play?: readonly Step[];
  /**
   * What is visible from now on, as regular expressions. A leading `-` hides. A piece goes by its id, one of its fields
   * by `ID:FIELD=VALUE`, and a message by `FROM>TO LABEL`. At first, nothing is visible.
   */
  readonly shows?: readonly string[];
  /** A new term is written as `*term*`. */
  readonly caption: string;
  /** What to look at. */
  readonly points?: PicturePattern;
  /** What to click to make the move. It takes the place of `points`. */
  readonly clicks?: PicturePattern;
  /** The label of the reader's move, which the next scene plays. */
  readonly move?: string;
  /** What the caption says about the picture. A test checks it. */
  readonly claims: readonly PicturePattern[];
  /** The lab that builds what this scene shows. */
  readonly lab?: string;
}

/** A lesson. */
export interface Lesson {
  readonly title: string;
  /** A scene shows at most this much virtual time, which is the end of what it plays. */
  readonly longestMs?: number;
  /** Texts of the lesson's own picture that need a translation. */
  readonly words?: readonly string[];
  readonly scenes: readonly Scene[];
}

/** A scene with the part of its run that the reader sees. */
export interface Clip extends Pick<Scene, 'heading' | 'caption' | 'move' | 'lab'> {
  readonly isNaive: boolean;
  /** True if it doesn't continue the run of the scene before. */
  readonly isNewRun?: boolean;
  readonly take: PlaygroundRun;
  /** Pairs of real and virtual time, in ms. Time passes evenly between them. */
  readonly pace: readonly (readonly [realMs: number, atMs: number])[];
  /** The ids of the pieces or messages that it points at. */
  readonly targets: readonly string[];
  readonly isClickable: boolean;
  /** The visible rows at its end. They are shown as figures, with the value in `note`. */
  readonly figures: readonly Row<string>[];
}

/** A lesson as the page loads it. */
export interface RecordedLesson {
  readonly id: string;
  readonly title: string;
  readonly latencyMs: number;
  readonly clips: readonly Clip[];
  /** The English texts of the lesson and of its pictures. Only the build needs them. */
  readonly texts: readonly string[];
  readonly phrases: PlaygroundRun['phrases'];
}

/** Returns the id of a lab's lesson. An optional lab shares that of the lab whose problem it solves again. */
export function lessonIdOf(lab: string): string {
  if (lab === 'reshard') return 'shardkv';
  return lab === 'paxos' || lab === 'zab' ? 'raft' : lab;
}

/** Returns the texts of a lesson that the site translates. */
export function textsOfLesson({ title, words = [], scenes }: Lesson): string[] {
  const all = scenes.flatMap(({ heading, caption, move }) => [heading ?? [], caption, move ?? []].flat());
  return [...new Set([title, ...words, ...all])];
}

/** The name of the asset with a {@link RecordedLesson}. With a language, it has that lesson's translations. */
export function lessonAsset(id: string, language?: string): string {
  return `${language === undefined ? '' : `${language}/`}lesson-${id}.json`;
}
