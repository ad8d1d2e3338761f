import { VERSIONS } from '../work.ts';

/** Raft had the first playground, so its notes don't name the lab. */
function noteOf(lab: string, challenge: string): string {
  return lab === 'raft' ? `challenge/${challenge}` : `challenge/${lab}/${challenge}`;
}

/** Reports whether the student has ever solved a challenge. */
export function isSolved(lab: string, challenge: string): boolean {
  return VERSIONS.note(noteOf(lab, challenge)) === true;
}

/** Saves that the student has solved a challenge. */
export function saveSolved(lab: string, challenge: string): void {
  VERSIONS.setNote(noteOf(lab, challenge), true);
}
