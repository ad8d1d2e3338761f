import { msg } from '@lockstep/sentences';
import { decideSet } from '../fast/set.ts';
import type { TextModel } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import {
  isScalar,
  show,
  unknownOperation,
  type Decoded,
  type Format,
  type RecordedOperation,
} from './format.ts';
import type { SetInput } from './operations.ts';
import { unwrittenInSet } from './unwritten.ts';

function step(isIn: boolean, { op }: SetInput, output: boolean | undefined): boolean | undefined {
  if (op !== 'contains') return op === 'add';
  return output === undefined || output === isIn ? isIn : undefined;
}

/** Sets. Elements are independent, so each is checked separately. */
export const set: TextModel<boolean, SetInput, boolean> = {
  name: 'set',
  initial: false,
  step,
  partition: ({ key, element }) => JSON.stringify([key, element]),
  observes: (input) => input.op === 'contains',
  decide: decideSet,
  unwritten: unwrittenInSet,
  describe: ({ op, key, element }, output) =>
    `${op}(${keyArgument(key)}${show(element)})${
      op === 'contains' && output !== undefined ? ` = ${output}` : ''
    }`,
};

function decode({ key, op, arg, out, returned, notation }: RecordedOperation): Decoded<SetInput, boolean> {
  if (op !== 'add' && op !== 'remove' && op !== 'contains')
    return unknownOperation(op, ['add', 'remove', 'contains']);
  if (!isScalar(arg)) return msg`\`${notation.arg}\` of ${op} must be a scalar`;
  if (op === 'contains' && returned && typeof out !== 'boolean')
    return msg`\`${notation.out}\` of contains must be true or false`;
  return {
    input: { op, key, element: arg },
    output: op === 'contains' && returned ? out === true : undefined,
  };
}

/** The file format for {@link set}. */
export const setFormat: Format<boolean, SetInput, boolean> = { model: set, decode };
