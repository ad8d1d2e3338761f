import type { Versions } from '../versions.ts';

/** Up to 1.9.0, the note for a solved challenge of Raft didn't name its lab. */
export function noteWithoutLab(versions: Versions, lab: string, challenge: string): unknown {
  return lab === 'raft' ? versions.note(`challenge/${challenge}`) : undefined;
}
