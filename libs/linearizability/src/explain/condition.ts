import type { Model, Operation, Versions } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import type { ExplainOptions } from './first-violation.ts';
import { Names } from './names.ts';
import { returnOrder } from './prefix.ts';
import { firstShortfall } from './shortfall.ts';

/**
 * Explains a conditional write that succeeded although its condition was false, or failed although it was true.
 * Returns `undefined` for other violations.
 */
export function explainCondition<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const { versions } = model;
  if (versions === undefined) return undefined;
  const names = new Names(model, options.msAt);
  for (const one of returnOrder(operations).flatMap((index) => operations[index] ?? [])) {
    if (one.ret === undefined) continue;
    const { writes, conditions = [] } = versions(one.input, one.output);
    for (const { key, required, found = required } of writes.length > 0 ? conditions : [])
      if (found !== required)
        return say('false condition', { key, required, found, operation: names.of(one) });
    const [first] = conditions;
    if (first !== undefined && writes.length === 0 && conditions.every((it) => it.found === it.required))
      return say('true condition', { key: first.key, required: first.required, operation: names.of(one) });
  }
  // Treat a successful write as having read the versions that it required.
  const claimed = (input: Input, output: Output | undefined): Versions => {
    const { writes, conditions = [] } = versions(input, output);
    return { writes, seen: writes.length > 0 ? conditions.map(({ key, required }) => [key, required]) : [] };
  };
  const shortfall = firstShortfall({ ...model, versions: claimed }, operations);
  if (shortfall === undefined) return undefined;
  const { key, version: required, count, witness, last } = shortfall;
  return say('outdated condition', {
    key,
    required,
    count,
    operation: names.of(witness),
    last: names.of(last),
  });
}
