import type { Model, Operation } from '../model.ts';
import type { ExplainOptions } from './first-violation.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import { Names } from './names.ts';
import { returnOrder } from './prefix.ts';

/** An operation that saw an old version of a key, although a newer one had been written before it started. */
export interface Shortfall<Input, Output> {
  readonly key: string;
  readonly version: number;
  readonly witness: Operation<Input, Output>;
  readonly count: number;
  /** The last write to the key that returned before the operation started. */
  readonly last: Operation<Input, Output>;
}

/**
 * Explains a stale read or a lost write. Each write creates one version, so a read can't see a version below the
 * number of completed writes. Returns `undefined` for other violations.
 */
export function explainShortfall<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const shortfall = firstShortfall(model, operations);
  if (shortfall === undefined) return undefined;
  const { key, version, count } = shortfall;
  const names = new Names(model, options.msAt);
  const witness = names.brief(shortfall.witness);
  const writes = count === 1 ? say('one write', {}) : say('writes', { count });
  const isWrite = model.versions?.(shortfall.witness.input, shortfall.witness.output).made !== undefined;
  const sentence = say(isWrite ? 'shortfall of a write' : 'shortfall', {
    key,
    version,
    witness,
    writes,
    last: names.brief(shortfall.last),
  });
  const last = model.versions?.(shortfall.last.input, shortfall.last.output);
  const keys = new Set([...(last?.writes ?? []), ...(last?.read?.keys() ?? [])]);
  return keys.size > 1 ? say('missed a transaction', { sentence }) : sentence;
}

/** Finds the first operation that returned an outdated version. */
export function firstShortfall<State, Input, Output>(
  { versions }: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): Shortfall<Input, Output> | undefined {
  if (versions === undefined) return undefined;
  const order = returnOrder(operations).flatMap((index) => operations[index] ?? []);
  const returned = order.filter(({ ret }) => ret !== undefined);
  // Visit the operations in call order, since a write counts only if it returned before the call.
  const writes = new Map<string, { count: number; last: Operation<Input, Output> }>();
  const found = new Map<Operation<Input, Output>, Shortfall<Input, Output>>();
  let next = 0;
  for (const witness of returned.toSorted((a, b) => a.call - b.call)) {
    for (let one = returned[next]; one !== undefined && (one.ret ?? 0) < witness.call; one = returned[++next])
      for (const key of versions(one.input, one.output).writes)
        writes.set(key, { count: (writes.get(key)?.count ?? 0) + 1, last: one });
    const { seen, made } = versions(witness.input, witness.output);
    for (const [key, version] of seen) {
      const before = writes.get(key);
      if (
        before !== undefined &&
        version < before.count + (made === undefined ? 0 : 1) &&
        !found.has(witness)
      )
        found.set(witness, { key, version, witness, ...before });
    }
  }
  const first = returned.find((witness) => found.has(witness));
  return first === undefined ? undefined : found.get(first);
}
