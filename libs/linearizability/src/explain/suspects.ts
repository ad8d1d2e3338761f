import type { Model, Operation } from '../model.ts';
import { firstShortfall } from './shortfall.ts';
import { firstSurplus, MAX_NAMED } from './surplus.ts';

/** The written values that may have caused a wrong version number. */
export interface Suspects<Input, Output> {
  /** `surplus`: one of the values was applied twice. `shortfall`: the witness should have seen the value. */
  readonly kind: 'surplus' | 'shortfall';
  readonly witness: Operation<Input, Output>;
  /** In call order. */
  readonly values: readonly string[];
  /** For a surplus: the rejected writes to the key, one of which may have been applied anyway. */
  readonly rejected?: readonly { readonly value: string; readonly ret: number }[];
}

/** Returns the values to investigate for the violation that `explainSurplus` or `explainShortfall` describes. */
export function findSuspects<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): Suspects<Input, Output> | undefined {
  const valuesOf = (key: string, writes: readonly Operation<Input, Output>[]): string[] =>
    writes.flatMap(({ input }) => model.versions?.(input, undefined).values?.get(key) ?? []);
  const surplus = firstSurplus(model, operations);
  if (surplus !== undefined) {
    const { key, witness, writes, seenRejected } = surplus;
    const withReturn = (write: Operation<Input, Output>): { value: string; ret: number }[] =>
      valuesOf(key, [write]).map((value) => ({ value, ret: write.ret ?? 0 }));
    if (seenRejected !== undefined)
      return { kind: 'surplus', witness, values: [], rejected: withReturn(seenRejected) };
    // Only recent writes are suspects, because the version numbers were still correct shortly before.
    const since = writes.at(-MAX_NAMED)?.call ?? 0;
    const rejected = operations.filter(
      ({ input, output, call, ret }) =>
        ret !== undefined &&
        ret >= since &&
        call <= (witness.ret ?? 0) &&
        model.versions?.(input, output).writes.length === 0,
    );
    return {
      kind: 'surplus',
      witness,
      values: valuesOf(key, writes),
      rejected: rejected.flatMap(withReturn),
    };
  }
  const shortfall = firstShortfall(model, operations);
  if (shortfall === undefined) return undefined;
  return { kind: 'shortfall', witness: shortfall.witness, values: valuesOf(shortfall.key, [shortfall.last]) };
}
