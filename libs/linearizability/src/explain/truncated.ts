import type { Model, Operation } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import type { ExplainOptions } from './first-violation.ts';
import { Names } from './names.ts';

/** Explains a read that got the right version of a key, but only the beginning of the value. */
export function explainTruncated<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const returned = operations.flatMap((operation) => {
    const versions =
      operation.ret === undefined ? undefined : model.versions?.(operation.input, operation.output);
    return versions === undefined ? [] : [{ operation, ...versions }];
  });
  const makers = new Map(
    returned.flatMap((one) => (one.made === undefined ? [] : [[String(one.made), one]])),
  );
  for (const { operation, seen, read } of returned)
    for (const [key, version] of seen) {
      const maker = makers.get(String([key, version]));
      const [got, written] = [read?.get(key), maker?.values?.get(key)];
      if (maker === undefined || got === undefined || written === undefined) continue;
      if (got.length >= written.length || !written.startsWith(got)) continue;
      const names = new Names(model, options.msAt);
      const lengths = { count: got.length, total: written.length };
      const both = { witness: names.brief(operation), write: names.brief(maker.operation) };
      return say('truncated', { key, version, ...lengths, ...both });
    }
  return undefined;
}
