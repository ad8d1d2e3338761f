import { check, type Operation, type SomeModel } from '@lockstep/linearizability';
import { linearizable, type HistoryEvent } from '@lockstep/simulator/judges';
import type { Violation } from '@lockstep/simulator/suite';

/** A call or a return that the script recorded. */
export type Entry = HistoryEvent<unknown, unknown> & {
  readonly node: string | undefined;
  readonly atMs: number;
};

/** The shortest prefix of a history that isn't linearizable. */
export interface BadPrefix {
  readonly length: number;
  readonly violation: Violation;
}

/** Returns the name of an operation, if its input has one. */
export function kindOf(input: unknown): string | undefined {
  const { op, type, kind }: Record<string, unknown> = Object(input);
  return [op, type, kind].find((name) => typeof name === 'string');
}

/** True if some operation has returned the text that this input writes. */
export function isReadBack(history: readonly Entry[], input: unknown): boolean {
  const { value }: Record<string, unknown> = Object(input);
  if (typeof value !== 'string' || value === '') return false;
  return history.some((entry) => entry.kind === 'return' && JSON.stringify([entry.output]).includes(value));
}

/** Counts the operations that have returned. */
export function countReturns(history: readonly Entry[]): number {
  return history.filter(({ kind }) => kind === 'return').length;
}

/** Finds the first impossible result by bisection. Every prefix of a linearizable history is linearizable. */
export function findBadPrefix(model: SomeModel, history: readonly Entry[]): BadPrefix | undefined {
  if (isLinearizable(model, history)) return undefined;
  let [good, bad] = [0, history.length];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (isLinearizable(model, history.slice(0, middle))) good = middle;
    else bad = middle;
  }
  const judge = linearizable(model, (entry: Entry) => entry);
  const moment = { node: undefined, boot: 0, atMs: 0, sequence: 0 };
  for (const entry of history.slice(0, bad)) judge.observe(entry, { ...moment, ...entry });
  const violation = judge.finish?.(moment);
  if (violation === undefined)
    throw new Error('The model gave two verdicts for one history. Its step() must not change its arguments.');
  return { length: bad, violation };
}

function isLinearizable(model: SomeModel, history: readonly Entry[]): boolean {
  const operations = new Map<string, Operation<unknown, unknown>>();
  for (const [at, entry] of history.entries()) {
    const called = operations.get(entry.id);
    if (entry.kind === 'call')
      operations.set(entry.id, { client: entry.client, call: at, input: entry.input });
    else if (called !== undefined) operations.set(entry.id, { ...called, ret: at, output: entry.output });
  }
  return check(model, [...operations.values()]).verdict === 'linearizable';
}
