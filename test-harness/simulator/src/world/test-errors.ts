import type { Violation } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';
import { describeThrown } from './thrown.ts';
import type { Failure, World } from './world.ts';

/** Adds the lines of a user's test to a violation, if the error's stack has any. */
export function atTestLine(world: World, violation: Violation, error: unknown): Failure {
  const stack = world.testFrames?.(error).stack ?? '';
  return stack === '' ? violation : { stack, ...violation };
}

/** Reports an error as the test's own, so that the code under test isn't blamed for it. */
export function thrownByTest(world: World, error: unknown): Failure {
  return atTestLine(
    world,
    broken('check/threw', { error: describeThrown(error, world.isProxy).text }),
    error,
  );
}
