import { msg } from '@lockstep/sentences';
import { decideCounter } from '../fast/counter.ts';
import type { TextModel } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import { unknownOperation, type Decoded, type Format, type RecordedOperation } from './format.ts';
import type { CounterInput } from './operations.ts';

/** A sum is a bigint only while it's too large for an exact number, so equal sums are equal states. */
type Sum = number | bigint;

function add(sum: Sum, amount: number): Sum {
  if (typeof sum === 'number' && Math.abs(sum + amount) <= Number.MAX_SAFE_INTEGER) return sum + amount;
  const exact = BigInt(sum) + BigInt(amount);
  return Number.isSafeInteger(Number(exact)) ? Number(exact) : exact;
}

/** Counters that start at 0. */
export const counter: TextModel<Sum, CounterInput, number> = {
  name: 'counter',
  initial: 0,
  step(state, input, output) {
    if (input.op === 'add') return add(state, input.by);
    return output === undefined || output === state ? state : undefined;
  },
  partition: (input) => input.key,
  observes: (input) => input.op === 'read',
  decide: decideCounter,
  describe(input, output) {
    const name = keyArgument(input.key);
    if (input.op === 'add') return `add(${name}${input.by})`;
    return `read(${input.key})${output === undefined ? '' : ` = ${output}`}`;
  },
};

function decode({ key, op, arg, out, returned, notation }: RecordedOperation): Decoded<CounterInput, number> {
  switch (op) {
    case 'add':
      if (!Number.isSafeInteger(arg)) return msg`\`${notation.arg}\` of an add must be an integer`;
      return { input: { op, key, by: Number(arg) }, output: undefined };
    case 'read':
      if (returned && !Number.isSafeInteger(out))
        return msg`\`${notation.out}\` of a read must be an integer`;
      return { input: { op, key }, output: returned ? Number(out) : undefined };
    default:
      return unknownOperation(op, ['add', 'read']);
  }
}

/** The file format for {@link counter}. */
export const counterFormat: Format<Sum, CounterInput, number> = { model: counter, decode };
