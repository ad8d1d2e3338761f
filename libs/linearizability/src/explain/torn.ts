import { returnOf, type Model, type Operation } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import type { ExplainOptions } from './first-violation.ts';
import { Names } from './names.ts';
import { returnOrder } from './prefix.ts';

/** Explains a read that saw a transaction's write to one key, but an older value of another key that it wrote. */
export function explainTornRead<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const { versions } = model;
  if (versions === undefined) return undefined;
  // A value that was written more than once doesn't identify its writer.
  const writers = new Map<string, Operation<Input, Output> | undefined>();
  for (const write of operations)
    for (const entry of versions(write.input, undefined).values ?? []) {
      const id = JSON.stringify(entry);
      writers.set(id, writers.has(id) ? undefined : write);
    }
  for (const witness of returnOrder(operations).flatMap((index) => operations[index] ?? [])) {
    const read = witness.ret === undefined ? [] : [...(versions(witness.input, witness.output).read ?? [])];
    // An empty value may also be the initial one.
    const sources = read.flatMap(([key, value]) => {
      const write = value === '' ? undefined : writers.get(JSON.stringify([key, value]));
      return write === undefined ? [] : [{ key, write }];
    });
    for (const { key: one, write } of sources) {
      const written = versions(write.input, undefined).writes;
      const older = sources.find(
        (source) => written.includes(source.key) && returnOf(source.write) < write.call,
      );
      if (older === undefined) continue;
      const names = new Names(model, options.msAt);
      return say('torn read', { one, other: older.key, witness: names.of(witness), write: names.of(write) });
    }
  }
  return undefined;
}
