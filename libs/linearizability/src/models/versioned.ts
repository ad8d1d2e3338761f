import { msg } from '@lockstep/sentences';
import { decideVersioned } from '../fast/versions.ts';
import type { Model } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import {
  hasShape,
  show,
  unknownOperation,
  type Decoded,
  type Format,
  type RecordedOperation,
} from './format.ts';
import type { Sentence } from '@lockstep/sentences';
import { describeGet } from './store.ts';
import type { VersionedValue, VersionedInput, VersionedOutput } from './operations.ts';
import { unwrittenInVersioned } from './unwritten.ts';

function step(
  state: VersionedValue,
  input: VersionedInput,
  output: VersionedOutput | undefined,
): VersionedValue | undefined {
  if (input.op === 'get') {
    if (output === undefined) return state;
    return typeof output === 'object' && output.value === state.value && output.version === state.version
      ? state
      : undefined;
  }
  const matches = input.version === state.version;
  if (output !== undefined && output !== matches) return undefined;
  return matches ? { value: input.value, version: state.version + 1 } : state;
}

function describe(input: VersionedInput, output: VersionedOutput | undefined): string | Sentence {
  if (input.op === 'put') {
    const result = output === undefined ? '' : ` = ${show(output)}`;
    return `put(${keyArgument(input.key)}${show(input.value)}, version ${input.version})${result}`;
  }
  return describeGet(input.key, typeof output === 'object' ? output : undefined);
}

/** A key/value store whose puts are conditional on the version that they replace. */
export const versionedKv: Model<VersionedValue, VersionedInput, VersionedOutput> = {
  name: 'versioned-kv',
  initial: { value: '', version: 0 },
  step,
  partition: (input) => input.key,
  key: ({ value, version }) => `${version}:${value}`,
  observes: (input, output) => input.op === 'get' || output === false,
  decide: decideVersioned,
  unwritten: unwrittenInVersioned,
  describe,
};

function decode({
  key,
  op,
  arg,
  out,
  returned,
  notation,
}: RecordedOperation): Decoded<VersionedInput, VersionedOutput> {
  switch (op) {
    case 'get':
      if (!returned) return { input: { op, key }, output: undefined };
      return isVersioned(out)
        ? { input: { op, key }, output: out }
        : msg`\`${notation.out}\` of a get must be {"value": string, "version": number}`;
    case 'put':
      if (!isVersioned(arg))
        return msg`\`${notation.arg}\` of a put must be {"value": string, "version": number}`;
      if (returned && typeof out !== 'boolean')
        return msg`\`${notation.out}\` of a put must be true or false`;
      return { input: { op, key, ...arg }, output: returned ? out === true : undefined };
    default:
      return unknownOperation(op, ['get', 'put']);
  }
}

function isVersioned(value: unknown): value is VersionedValue {
  return (
    hasShape(value, ['value', 'version']) &&
    typeof value.value === 'string' &&
    Number.isSafeInteger(value.version)
  );
}

/** The file format for {@link versionedKv}. */
export const versionedKvFormat: Format<VersionedValue, VersionedInput, VersionedOutput> = {
  model: versionedKv,
  decode,
};
