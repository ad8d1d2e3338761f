import type { Model, Operation } from '../model.ts';
import type { ExplainOptions } from './first-violation.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import { Names } from './names.ts';
import { returnOrder } from './prefix.ts';

/** A version of a key that an operation saw. */
type Seen = readonly [key: string, version: number];

/**
 * An inconsistent read. The operation `witness` saw `write` on key `other`, but missed the earlier write `next` on
 * key `one`.
 */
interface Skew<Input, Output> {
  readonly witness: Operation<Input, Output>;
  readonly one: string;
  readonly other: string;
  readonly next: Operation<Input, Output>;
  readonly write: Operation<Input, Output>;
}

/**
 * Explains a read of two keys whose versions never existed together: one key was overwritten before the other's
 * version was written. Only writes that returned their version count. Returns `undefined` for other violations.
 */
export function explainSkew<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const skew = firstSkew(model, operations);
  if (skew === undefined) return undefined;
  const { witness, one, other, next, write } = skew;
  const names = new Names(model, options.msAt);
  return say('skew', {
    witness: names.of(witness),
    one,
    other,
    next: names.of(next),
    write: names.of(write),
  });
}

/** Finds the read that {@link explainSkew} describes. */
export function firstSkew<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): Skew<Input, Output> | undefined {
  const made = new Map<string, { version: number; write: Operation<Input, Output> }[]>();
  for (const write of operations) {
    if (typeof write.output !== 'number') continue;
    for (const [key, version] of model.versions?.(write.input, write.output).seen ?? [])
      made.getOrInsert(key, []).push({ version, write });
  }
  /** Finds a write that created a later version of this key. It picks the earliest to return. */
  const successor = ([key, version]: Seen): Operation<Input, Output> | undefined =>
    (made.get(key) ?? [])
      .filter((one) => one.version > version && one.write.ret !== undefined)
      .map(({ write }) => write)
      .toSorted((a, b) => (a.ret ?? 0) - (b.ret ?? 0))[0];
  const maker = ([key, version]: Seen): Operation<Input, Output> | undefined =>
    made.get(key)?.find((one) => one.version === version)?.write;
  for (const index of returnOrder(operations)) {
    const witness = operations[index];
    const seen = witness === undefined ? [] : (model.versions?.(witness.input, witness.output).seen ?? []);
    if (witness?.ret === undefined || seen.length < 2) continue;
    for (const [one, next] of seen.map((old) => [old, successor(old)] as const))
      for (const other of next === undefined ? [] : seen) {
        const write = maker(other);
        if (next === undefined || write === undefined || (next.ret ?? 0) >= write.call) continue;
        return { witness, one: one[0], other: other[0], next, write };
      }
  }
  return undefined;
}
