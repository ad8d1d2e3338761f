import type { Model, Operation } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { say } from '../words.ts';
import type { ExplainOptions } from './first-violation.ts';
import { Names } from './names.ts';
import { returnOrder } from './prefix.ts';

/** Explains two writes that both claim to have created one version of a key. Returns `undefined` if there are none. */
export function explainSameVersion<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: Pick<ExplainOptions, 'msAt'> = {},
): Sentence | undefined {
  const makers = new Map<string, Operation<Input, Output>>();
  for (const write of returnOrder(operations).flatMap((index) => operations[index] ?? [])) {
    const made = write.ret === undefined ? undefined : model.versions?.(write.input, write.output).made;
    if (made === undefined) continue;
    const [key, version] = made;
    const earlier = makers.get(`${version} ${key}`);
    makers.set(`${version} ${key}`, write);
    if (earlier === undefined) continue;
    const names = new Names(model, options.msAt);
    return say('same version', { key, version, first: names.brief(earlier), second: names.brief(write) });
  }
  return undefined;
}
