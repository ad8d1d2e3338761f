import { noteWithoutLab } from '../../migrations/challenge-without-lab.ts';
import { VERSIONS } from '../work.ts';

function noteOf(lab: string, challenge: string): string {
  return `challenge/${lab}/${challenge}`;
}

/** Reports whether the student has ever solved a challenge. */
export function isSolved(lab: string, challenge: string): boolean {
  return (VERSIONS.note(noteOf(lab, challenge)) ?? noteWithoutLab(VERSIONS, lab, challenge)) === true;
}

/** Saves that the student has solved a challenge. */
export function saveSolved(lab: string, challenge: string): void {
  VERSIONS.setNote(noteOf(lab, challenge), true);
}
