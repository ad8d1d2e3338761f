import { say } from '@lockstep/viewer/page/words';
import RAFT from '../../../../../labs/raft/picture/playground.json' with { type: 'json' };
import * as solved from '../../page/playground/solved.ts';
import type { Challenge } from '../../playground/guide.ts';
import type { ChallengeId } from './challenges.ts';

/** The texts of a challenge. */
export type Task = Pick<Challenge, 'title' | 'goal' | 'hint' | 'lesson'>;

/** Returns the texts of Raft's challenges, in the reader's language. */
export function tasks(): Readonly<Record<ChallengeId, Task>> {
  const all = RAFT.challenges.map(({ id, title, goal, hint, lesson }) => [
    id,
    { title: say(title), goal: say(goal), hint: say(hint), lesson: say(lesson) },
  ]);
  return Object.fromEntries(all);
}

/** Reports whether the student has ever solved one of Raft's challenges. */
export function isSolved(challenge: ChallengeId): boolean {
  return solved.isSolved('raft', challenge);
}

/** Saves that the student has solved one of Raft's challenges. */
export function saveSolved(challenge: ChallengeId): void {
  solved.saveSolved('raft', challenge);
}
