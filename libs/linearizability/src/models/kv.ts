import { msg } from '@lockstep/sentences';
import { decideKv } from '../fast/kv.ts';
import type { TextModel, Operation } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import {
  hasShape,
  show,
  unknownOperation,
  type Decoded,
  type Format,
  type RecordedOperation,
} from './format.ts';
import type { KvInput, KvOutput } from './operations.ts';
import { unwrittenInKv } from './unwritten.ts';

function step(state: string, input: KvInput, output: KvOutput | undefined): string | undefined {
  switch (input.op) {
    case 'get':
      return output === undefined || output === state ? state : undefined;
    case 'put':
      return input.value;
    case 'append':
      return state + input.value;
    case 'cas':
      if (output !== undefined && output !== (state === input.from)) return undefined;
      return state === input.from ? input.to : state;
  }
}

/**
 * Treats values as equal if no operation can ever observe them. A value is unobservable if it isn't a prefix of
 * anything that was read or compared. Appending to it can't change that. Without this merging, each order of appends
 * would be a separate state.
 */
function representative(operations: readonly Operation<KvInput, KvOutput>[]): (value: string) => string {
  const read = new Set<string>();
  for (const { input, ret, output } of operations) {
    if (input.op === 'cas') read.add(input.from);
    else if (input.op === 'get' && ret !== undefined && typeof output === 'string') read.add(output);
  }
  const sorted = [...read].sort();
  let unread: string | undefined;
  return (value) => (isPrefixOfAny(sorted, value) ? value : (unread ??= value));
}

/**
 * True if one of the sorted texts starts with `text`. It's enough to check the first of them that doesn't sort before
 * `text`.
 */
function isPrefixOfAny(sorted: readonly string[], text: string): boolean {
  let [from, to] = [0, sorted.length];
  while (from < to) {
    const middle = (from + to) >>> 1;
    if ((sorted[middle] ?? '') < text) from = middle + 1;
    else to = middle;
  }
  return sorted[from]?.startsWith(text) === true;
}

function describe(input: KvInput, output: KvOutput | undefined): string {
  switch (input.op) {
    case 'get':
      return `get(${input.key})${output === undefined ? '' : ` = ${show(output)}`}`;
    case 'cas':
      return `cas(${keyArgument(input.key)}${show(input.from)}, ${show(input.to)})${
        output === undefined ? '' : ` = ${output}`
      }`;
    default:
      return `${input.op}(${keyArgument(input.key)}${show(input.value)})`;
  }
}

/** A key/value store with get, put, append and compare-and-set, judged key by key. */
export const kv: TextModel<string, KvInput, KvOutput> = {
  name: 'kv',
  initial: '',
  step,
  partition: (input) => input.key,
  representative,
  observes: (input, output) =>
    input.op === 'get' || (input.op === 'cas' && (output === false || input.from === input.to)),
  decide: decideKv,
  unwritten: unwrittenInKv,
  describe,
};

function decode({ key, op, arg, out, returned, notation }: RecordedOperation): Decoded<KvInput, KvOutput> {
  switch (op) {
    case 'get':
      if (returned && typeof out !== 'string')
        return msg`\`${notation.out}\` of a get must be a string ("" for a missing key)`;
      return { input: { op, key }, output: returned ? String(out) : undefined };
    case 'put':
    case 'append':
      if (typeof arg !== 'string') return msg`\`${notation.arg}\` of ${op} must be a string`;
      return { input: { op, key, value: arg }, output: undefined };
    case 'cas':
      if (!hasShape(arg, ['from', 'to']) || typeof arg.from !== 'string' || typeof arg.to !== 'string')
        return msg`\`${notation.arg}\` of a cas must be ${notation.pair('string')}`;
      if (returned && typeof out !== 'boolean')
        return msg`\`${notation.out}\` of a cas must be true or false`;
      return {
        input: { op, key, from: arg.from, to: arg.to },
        output: returned ? out === true : undefined,
      };
    default:
      return unknownOperation(op, ['get', 'put', 'append', 'cas']);
  }
}

/** The file format for {@link kv}. */
export const kvFormat: Format<string, KvInput, KvOutput> = { model: kv, decode };
