import type { Action, Tone } from '@lockstep/simulator/picture';

/* The format of a lab's `picture/playground.json`. All times are virtual, in ms. */

/** An action at a time. */
export interface Move extends Action<string> {
  readonly atMs: number;
  /** If the move drops a message: its id, and a time shortly before it's sent. The call is made at that time. */
  readonly message?: { readonly id: string; readonly sinceMs: number };
}

/** How a run begins. */
export interface Opening {
  readonly servers: number;
  /** The lab's settings, as in a test. */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly moves?: readonly Move[];
  /** The player joins at this time. */
  readonly startMs?: number;
  /** True if a move doesn't start time. Set it if a hint's moves must follow each other faster than a person clicks. */
  readonly isPaused?: boolean;
}

/** A goal for the player. It's met when the lab's painter reaches the goal with this id. */
export interface Challenge {
  readonly id: string;
  readonly title: string;
  readonly goal: string;
  readonly hint: string;
  /** Shown once the challenge is solved. */
  readonly lesson: string;
  /** The steps of the handout that link to it. */
  readonly steps: readonly string[];
  /** What differs from free play. */
  readonly opening?: Partial<Opening>;
  /** A bug from the lab's catalogue, which our code gets. */
  readonly bug?: string;
  /** False if the player can't crash machines, because correct code would lose its data. */
  readonly hasCrashes?: boolean;
  /** True if code without that bug loses its disk in each crash instead. */
  readonly losesDisks?: boolean;
  /** Replaces the guide's list, for example if a judge would end the run before a client sees the bug. */
  readonly ignores?: readonly string[];
  /** A violation of one of these properties also solves it. */
  readonly breaks?: readonly string[];
}

/** A kind of message in the legend. */
export interface MessageKind {
  readonly name: string;
  readonly tone: Tone;
  /** A regular expression for `METHOD BODY`, in any letter case. The first kind that matches wins. */
  readonly match: string;
  /** Draws these messages smaller. */
  readonly isMinor?: boolean;
}

/** A lab's playground. */
export interface Guide {
  /** The system's name, as in "Our Raft". */
  readonly name: string;
  /** The text above free play. */
  readonly about: string;
  /** What the student's code must have before it works here. */
  readonly needs: string;
  readonly glossary: readonly string[];
  /** The steps of the handout that link to free play. */
  readonly steps: readonly string[];
  /** How long every message travels. A real network is faster, but its messages would be too quick to see. */
  readonly latencyMs: number;
  readonly messages: readonly MessageKind[];
  readonly opening: Opening;
  /** The judges that the playground leaves out, by their property. */
  readonly ignores?: readonly string[];
  /** The calls that end a saved test, after all faults have ended. */
  readonly checks: readonly Action<string>[];
  readonly challenges: readonly Challenge[];
  /** The build sets this if the lab has the `test` module that a saved test imports. */
  readonly hasTests?: boolean;
}

/** Returns the texts of a guide that the site translates. */
export function textsOfGuide({
  name,
  about,
  needs,
  glossary,
  messages,
  opening,
  challenges,
}: Guide): string[] {
  const openings = [opening, ...challenges.map((one) => one.opening)];
  return [
    name,
    about,
    needs,
    ...glossary,
    ...messages.map((kind) => kind.name),
    ...openings.flatMap((one) => one?.moves ?? []).flatMap(({ says }) => says ?? []),
    ...challenges.flatMap(({ title, goal, hint, lesson }) => [title, goal, hint, lesson]),
  ].filter((text) => text !== '');
}

/** The name of the asset with a lab's {@link Guide}, or with the recorded solution to one of its challenges. */
export function playgroundAsset(lab: string, challenge?: string): string {
  return challenge === undefined ? `playground-${lab}.json` : `recording-${lab}-${challenge}.json`;
}
