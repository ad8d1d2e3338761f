import { defineTest, type TestDefinition } from './define.ts';
import type { Test } from './types.ts';

/** A general test's definition. Without `points` it has none, as suits a test for `Lab.searched`. */
export type GeneralTestDefinition<Script, Plan> = Omit<TestDefinition<Script, Plan>, 'general' | 'points'> & {
  readonly points?: number | undefined;
};

/** The situation that a test in `worlds/` must reach: a fault that met a server at work. */
export const OVERLAP = 'a server was disturbed in the middle of a step';

/** Declares a general test: its seed draws the faults or sizes, and it targets no particular bug. */
export function defineGeneralTest<Script, Plan>(test: GeneralTestDefinition<Script, Plan>): Test<Script> {
  return defineTest<Script, Plan>({ ...test, points: test.points ?? 0, general: true });
}

/**
 * Declares a general test with random faults, whose script reports {@link OVERLAP}. A correct design may avoid that
 * situation, but the reference must not.
 *
 * @param overlaps how many of five seeds must reach the situation.
 */
export function defineWorldsTest<Script, Plan>(
  test: Omit<GeneralTestDefinition<Script, Plan>, 'situations' | 'avoidable'>,
  overlaps = 3,
): Test<Script> {
  const situations = { [OVERLAP]: { atLeast: overlaps, of: 5 } };
  return defineGeneralTest<Script, Plan>({ ...test, situations, avoidable: true });
}

/** Turns a test in which machines restart into a general test with `resetsClocks`. */
export function withResetClocks<Script, Plan>(
  test: Omit<GeneralTestDefinition<Script, Plan>, 'title' | 'about'>,
): Test<Script> {
  return defineGeneralTest({
    ...test,
    title: 'Restarts, with unrelated clocks',
    about:
      "Machines crash and restart in the middle of their work. Each machine's `host.clock` has its own origin, " +
      'and starts there again at each boot. If only this test fails, look for a time that you send to another ' +
      'machine, keep across a restart, or use as an id.',
    resetsClocks: true,
  });
}
