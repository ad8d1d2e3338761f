import { decideStore } from '../fast/store.ts';
import type { Model, Versions } from '../model.ts';
import type { Sentence } from '@lockstep/sentences';
import { shownKey } from '../shown-key.ts';
import { say } from '../words.ts';
import { show } from './format.ts';
import type { StoreInput, StoreOutput, VersionedValue } from './operations.ts';

function step(
  state: VersionedValue,
  input: StoreInput,
  output: StoreOutput | undefined,
): VersionedValue | undefined {
  if (input.op === 'get') {
    if (output === undefined) return state;
    const isSame =
      typeof output === 'object' && output.version === state.version && output.value === state.value;
    return isSame ? state : undefined;
  }
  if (input.op === 'put-if' && input.version !== state.version) {
    return output === undefined || output === false ? state : undefined;
  }
  const version = state.version + 1;
  if (output !== undefined && output !== version) return undefined;
  return { value: input.op === 'append' ? state.value + input.value : input.value, version };
}

function versions(input: StoreInput, output: StoreOutput | undefined): Versions {
  const { op, key } = input;
  const version = typeof output === 'object' ? output.version : output;
  const isWrite = op !== 'get' && output !== false;
  return {
    writes: isWrite ? [key] : [],
    seen: typeof version === 'number' ? [[key, version]] : [],
    values: new Map(input.op === 'get' ? [] : [[key, input.value]]),
    read: new Map(typeof output === 'object' ? [[key, output.value]] : []),
    made: typeof output === 'number' ? [key, output] : undefined,
    conditions:
      input.op === 'put-if'
        ? [{ key, required: input.version, found: typeof output === 'number' ? output - 1 : undefined }]
        : [],
  };
}

function describe(input: StoreInput, output: StoreOutput | undefined): string | Sentence {
  if (input.op === 'get') return describeGet(input.key, output);
  const condition = input.op === 'put-if' ? `, version ${input.version}` : '';
  const suffix = output === false ? ' refused' : '';
  const operation = `${input.op}(${shownKey(input.key)}, ${show(input.value)}${condition})${suffix}`;
  if (output === undefined || output === false) return operation;
  return say('made a version', { operation, version: JSON.stringify(output) });
}

/** Formats a get with its value and version. */
export function describeGet(key: string, output: StoreOutput | undefined): string | Sentence {
  const operation = `get(${shownKey(key)})`;
  if (typeof output !== 'object') return operation;
  return say('with a version', { operation, value: show(output.value), version: output.version });
}

/** A store of versioned values with get, put, append and conditional put, judged key by key. */
export const store: Model<VersionedValue, StoreInput, StoreOutput> = {
  name: 'store',
  initial: { value: '', version: 0 },
  step,
  partition: (input) => input.key,
  key: ({ value, version }) => `${version}:${value}`,
  observes: (input, output) => input.op === 'get' || output === false,
  decide: (operations, steps) => decideStore(store, operations, steps),
  versions,
  describe,
};
