/* Up to 2.0.0, only a note or a lab's reason showed that an override had no score of its own. */
import type { SubmissionResult } from '../formats/results.ts';

const SUPERSEDED = /^The override of (\S+) has no effect, because that test is dropped or awarded\.$/;
const LISTED_TEST = /(?:^|; )([^\s/]+\/\S+): /g;

type OldRow = Pick<SubmissionResult, 'notes'> & { readonly labs: Readonly<SubmissionResult['labs']> };

/** Returns what today's row records as `unscoredOverrides`. */
export function unscoredOverridesIn(rows: readonly OldRow[]): string[] {
  const notes = rows.flatMap((row) => row.notes ?? []);
  const unrun = rows.flatMap(({ labs }) => labs).filter(({ tests }) => tests.length === 0);
  const matches = [
    ...notes.map((note) => SUPERSEDED.exec(String(note))),
    ...unrun.flatMap(({ override }) => [...(override?.reason.matchAll(LISTED_TEST) ?? [])]),
  ];
  return [...new Set(matches.flatMap((match) => match?.[1] ?? []))];
}
