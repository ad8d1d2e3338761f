/* A test that needs a later part's steps counts with that part. */
import { msg, type Text } from '@lockstep/sentences';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { matchesPattern } from '../formats/patterns.ts';

/** A test that is graded with a later part than its id says. */
export interface MovedTest {
  readonly id: string;
  readonly part: string;
  /** True if the patterns select the later part, and false if they end before it. */
  readonly isListed: boolean;
}

/** Lists the tests that a selection of whole parts gains or loses. A choice among a part's tests stays as it is. */
export function movedTests(lab: LabInfo, patterns: readonly string[]): MovedTest[] {
  // A course's lab already has the tests that its teacher's plan chose.
  if (lab.course !== undefined) return [];
  const fits = (id: string, among = patterns): boolean => among.some((one) => matchesPattern(id, one));
  return lab.parts.flatMap((own) =>
    own.tests.flatMap(({ id }): MovedTest[] => {
      const part = lab.neededParts?.[id.slice(lab.id.length + 1)];
      if (part === undefined) return [];
      if (!own.tests.some((test) => fits(test.id)))
        return fits(`${lab.id}/${part}/*`) ? [{ id, part, isListed: true }] : [];
      const narrow = patterns.filter((one) => !matchesPattern(`${lab.id}/${own.id}/*`, one));
      const isReached = lab.parts.some((one) => one.id >= part && one.tests.some((test) => fits(test.id)));
      return fits(id) && !fits(id, narrow) && !isReached ? [{ id, part, isListed: false }] : [];
    }),
  );
}

/** Says where the moved tests count. */
export function noteOnMoved({ lab, moved = [] }: { lab: LabInfo; moved?: readonly MovedTest[] }): Text[] {
  return [...Map.groupBy(moved, ({ part }) => part)].map(([part, own]) => {
    const ids = own.map(({ id }) => id);
    return msg`${lab.title}: these tests count with part ${part}, because they need its steps:
        ${ids.join(', ')}.`;
  });
}
