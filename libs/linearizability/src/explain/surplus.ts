import type { Model, Operation } from '../model.ts';
import type { ExplainOptions } from './first-violation.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import { listed, Names } from './names.ts';
import { returnOrder } from './prefix.ts';

/** The maximum number of writes that a sentence lists. */
export const MAX_NAMED = 3;

/** An operation that saw a version number higher than the number of writes to the key. */
export interface Surplus<Input, Output> {
  readonly key: string;
  readonly version: number;
  readonly witness: Operation<Input, Output>;
  /** The writes to the key that started before `witness` returned, in call order. Rejected writes are left out. */
  readonly writes: readonly Operation<Input, Output>[];
  readonly hasRefused: boolean;
  /** A rejected write whose value `witness` read, if no other write had that value. */
  readonly seenRejected: Operation<Input, Output> | undefined;
}

/**
 * Explains a write that took effect twice. Each write creates one version, so a key's version can't exceed the number
 * of writes started. This is easier to read than a contradiction. Returns `undefined` if there is no such violation.
 */
export function findSurplus<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): string | undefined {
  return explainSurplus(model, operations, options)?.toString();
}

/** Like {@link findSurplus}, but returns a `Sentence`. */
export function explainSurplus<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const surplus = firstSurplus(model, operations);
  if (surplus === undefined) return undefined;
  const { key, version, writes: all, hasRefused } = surplus;
  const names = new Names(model, options.msAt);
  const witness = names.brief(surplus.witness);
  if (surplus.seenRejected !== undefined)
    return say('rejected, but seen', {
      witness,
      write: names.brief({ ...surplus.seenRejected, output: undefined }),
    });
  const latest = listed(all.slice(-MAX_NAMED).map((write) => names.brief(write)));
  const count = all.length;
  const isTwice = version === count + 1;
  const doubt = hasRefused ? say('or a refused one', {}) : '';
  const named =
    count > MAX_NAMED
      ? say('the last writes', { count: MAX_NAMED, writes: latest })
      : say('the writes', { writes: latest });
  const excess =
    count === 1
      ? say(isTwice ? 'it twice' : 'it more often', { doubt, writes: latest })
      : say(isTwice ? 'one twice' : 'one more often', { doubt, writes: named });
  const writes = count === 1 ? say('one write', {}) : say('writes', { count });
  const id = hasRefused ? 'surplus, or refused' : 'surplus';
  return names.withPlace(say(id, { key, version, witness, writes, excess }));
}

/** Of all operations that saw too high a version, finds the one that returned first. */
export function firstSurplus<State, Input, Output>(
  { versions }: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): Surplus<Input, Output> | undefined {
  if (versions === undefined) return undefined;
  const calls = operations.toSorted((a, b) => a.call - b.call);
  const writesOf = new Map<string, Operation<Input, Output>[]>();
  const refused = new Map<string, Operation<Input, Output>[]>();
  let called = 0;
  for (const index of returnOrder(operations)) {
    const witness = operations[index];
    if (witness?.ret === undefined) continue;
    for (let next = calls[called]; next !== undefined && next.call <= witness.ret; next = calls[++called]) {
      const { writes } = versions(next.input, next.ret === undefined ? undefined : next.output);
      for (const key of writes) writesOf.getOrInsert(key, []).push(next);
      if (writes.length > 0) continue;
      for (const key of versions(next.input, undefined).writes) refused.getOrInsert(key, []).push(next);
    }
    for (const [key, version] of versions(witness.input, witness.output).seen) {
      const writes = writesOf.get(key) ?? [];
      // Without any writes, the version came from nowhere, which is a different violation.
      if (writes.length > 0 && version > writes.length) {
        const valueOf = ({ input }: Operation<Input, Output>): string =>
          versions(input, undefined).values?.get(key) ?? '';
        const read = versions(witness.input, witness.output).read?.get(key);
        const isExplained = writes.some((write) => read?.endsWith(valueOf(write)));
        const seenRejected = isExplained
          ? undefined
          : refused.get(key)?.findLast((one) => valueOf(one) === read);
        return { key, version, witness, writes, hasRefused: refused.has(key), seenRejected };
      }
    }
  }
  return undefined;
}
