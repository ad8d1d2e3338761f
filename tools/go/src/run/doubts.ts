/*
 * Where a run may differ from `go test`, a failure says why, and the grader holds the grade. The test still fails, so a
 * doubt earns no points. A run that passes has none.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Lab, Observation, Violation } from '@lockstep/test-harness/suite';
import { say } from './words.ts';

/** Returns why `go test` might not end with this violation, or nothing if the difference can't have caused it. */
export type Doubt = (violation: Violation) => Sentence | undefined;

/** The doubts of the current run. A child executes one run at a time. */
let doubts: Doubt[] = [];

/** Notes a difference from `go test` in the current run, without changing its trace. The first reason counts. */
export function raiseDoubt(doubt: Doubt): void {
  doubts.push(doubt);
}

/** Adds the doubts of a run to the failures of an adapted lab. */
export function withDoubts<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
): Lab<Driver, Script, Seen> {
  return {
    ...lab,
    judges(world) {
      doubts = [];
      return [
        ...lab.judges(world),
        { property: 'as in go test', observe: () => undefined, doubt: firstDoubt },
      ];
    },
  };
}

function firstDoubt(violation: Violation): Sentence | undefined {
  for (const doubt of doubts) {
    const reason = doubt(violation);
    if (reason !== undefined) return say('doubt', { reason });
  }
  return undefined;
}
