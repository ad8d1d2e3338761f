/*
 * The `console` of test files. The child has no standard output, so what a student's own test prints goes into the
 * run's trace, in order with the lines of the nodes. Other tests print nothing, because a hidden test must stay hidden.
 */
import type { TestOutput } from '@lockstep/simulator/suite';
import { makeConsole } from '../compartment/globals/console.ts';
import { testFrames } from './test-frames.ts';

const ignore = (): void => undefined;

const NOWHERE: TestOutput = { log: { debug: ignore, info: ignore, warn: ignore }, clock: { now: () => 0 } };

let current = makeConsole(NOWHERE, locate);

// A file may keep a method for later, as in `const { log } = console`, so each call looks up the current run.
for (const name of Object.keys(current))
  Reflect.set(console, name, (...values: never[]) => current[name]?.(...values));

/** Sends what tests print to this run. It drops the lines that come after its end. */
export function printTestsTo(output: TestOutput): void {
  current = makeConsole(output, locate);
}

function locate(error: object): string {
  const [frame = ''] = testFrames(error).stack.split('\n');
  return frame.replace(/^at /, '');
}
