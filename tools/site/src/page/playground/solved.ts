import { WORKSPACES } from '../work.ts';

function noteOf(lab: string, challenge: string): string {
  return `challenge/${lab}/${challenge}`;
}

/** Reports whether the student has ever solved a challenge. */
export function isSolved(lab: string, challenge: string): boolean {
  return WORKSPACES.note(noteOf(lab, challenge)) === true;
}

/** Saves that the student has solved a challenge. */
export function saveSolved(lab: string, challenge: string): void {
  WORKSPACES.setNote(noteOf(lab, challenge), true);
}
