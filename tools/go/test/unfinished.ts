/* The example, cut back to what a student has after each part. */
import type { Edit } from './example.ts';

/** `Snapshot` is still empty. */
export const UP_TO_C: Edit[] = [['if index > r.lastIncludedIndex {', 'if false {']];
/** Nothing is saved either. */
export const UP_TO_B: Edit[] = [...UP_TO_C, ['r.disk.Save(state.Bytes(), r.snapshot)', '']];

const start = (result: string): Edit => ['(int, int, bool) {\n', `(int, int, bool) {\nreturn ${result}\n`];

/** `Start` rejects every command too. */
export const UP_TO_A: Edit[] = [...UP_TO_B, start('-1, -1, false')];
/** It behaves like the course's skeleton. */
export const SKELETON: Edit[] = [...UP_TO_B, start('-1, -1, true'), ['go r.tick()', '']];
