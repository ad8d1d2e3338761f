import { msg } from '@lockstep/sentences';
import { decideRegister } from '../fast/register.ts';
import type { TextModel } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import {
  hasShape,
  isScalar,
  show,
  unknownOperation,
  type Decoded,
  type Format,
  type RecordedOperation,
  type Scalar,
} from './format.ts';
import type { RegisterInput, RegisterOutput } from './operations.ts';
import { unwrittenInRegister } from './unwritten.ts';

function step(state: Scalar, input: RegisterInput, output: RegisterOutput | undefined): Scalar | undefined {
  switch (input.op) {
    case 'read':
      return output === undefined || (typeof output === 'object' && output.value === state)
        ? state
        : undefined;
    case 'write':
      return input.value;
    case 'cas':
      if (output !== undefined && output !== (state === input.from)) return undefined;
      return state === input.from ? input.to : state;
  }
}

function describe(input: RegisterInput, output: RegisterOutput | undefined): string {
  const name = keyArgument(input.key);
  switch (input.op) {
    case 'read':
      return `read(${input.key})${typeof output === 'object' ? ` = ${show(output.value)}` : ''}`;
    case 'write':
      return `write(${name}${show(input.value)})`;
    case 'cas':
      return `cas(${name}${show(input.from)}, ${show(input.to)})${output === undefined ? '' : ` = ${show(output)}`}`;
  }
}

/** Registers with read and write. */
export const register: TextModel<Scalar, RegisterInput, RegisterOutput> = {
  name: 'register',
  initial: null,
  step,
  partition: (input) => input.key,
  observes: (input, output) =>
    input.op === 'read' || (input.op === 'cas' && (output === false || input.from === input.to)),
  decide: decideRegister,
  unwritten: unwrittenInRegister,
  describe,
};

/** Registers with read, write and compare-and-set. */
export const casRegister: TextModel<Scalar, RegisterInput, RegisterOutput> = {
  ...register,
  name: 'cas-register',
};

/** Returns a register model whose registers start with another value than null. */
export function startingAt(model: typeof register, initial: Scalar): typeof register {
  // The fast procedure assumes null. Exchanging two values everywhere doesn't change a verdict.
  const swap = (value: Scalar): Scalar => (value === initial ? null : (value ?? initial));
  const swapInput = (input: RegisterInput): RegisterInput => {
    if (input.op === 'cas') return { ...input, from: swap(input.from), to: swap(input.to) };
    return input.op === 'write' ? { ...input, value: swap(input.value) } : input;
  };
  return {
    ...model,
    initial,
    decide: (operations) =>
      decideRegister(
        operations.map(({ input, output, ...times }) => ({
          ...times,
          input: swapInput(input),
          output: typeof output === 'object' ? { value: swap(output.value) } : output,
        })),
      ),
  };
}

function decode({
  key,
  op,
  arg,
  out,
  returned,
  notation,
}: RecordedOperation): Decoded<RegisterInput, RegisterOutput> {
  switch (op) {
    case 'read':
      if (!returned) return { input: { op, key }, output: undefined };
      return isScalar(out)
        ? { input: { op, key }, output: { value: out } }
        : msg`\`${notation.out}\` of a read must be a scalar`;
    case 'write':
      return isScalar(arg)
        ? { input: { op, key, value: arg }, output: undefined }
        : msg`\`${notation.arg}\` of a write must be a scalar`;
    default:
      return unknownOperation(op, ['read', 'write']);
  }
}

function decodeWithCas(record: RecordedOperation): Decoded<RegisterInput, RegisterOutput> {
  const { key, op, arg, out, returned, notation } = record;
  if (op !== 'cas') {
    const decoded = decode(record);
    return op === 'read' || op === 'write' ? decoded : unknownOperation(op, ['read', 'write', 'cas']);
  }
  if (!hasShape(arg, ['from', 'to']) || !isScalar(arg.from) || !isScalar(arg.to))
    return msg`\`${notation.arg}\` of a cas must be ${notation.pair('scalar')}`;
  if (returned && typeof out !== 'boolean') return msg`\`${notation.out}\` of a cas must be true or false`;
  return { input: { op, key, from: arg.from, to: arg.to }, output: returned ? out === true : undefined };
}

/** The file format for {@link register}. */
export const registerFormat: Format<Scalar, RegisterInput, RegisterOutput> = { model: register, decode };

/** The file format for {@link casRegister}. */
export const casRegisterFormat: Format<Scalar, RegisterInput, RegisterOutput> = {
  model: casRegister,
  decode: decodeWithCas,
};
