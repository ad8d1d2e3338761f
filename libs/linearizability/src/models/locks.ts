import { msg } from '@lockstep/sentences';
import type { TextModel } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import { leaseConflict, mutexConflict } from './conflicts.ts';
import { show, unknownOperation, type Decoded, type Format, type RecordedOperation } from './format.ts';
import type { LeaseInput, LeaseOutput, MutexInput } from './operations.ts';

function stepMutex(isHeld: boolean, { op }: MutexInput, output: boolean | undefined): boolean | undefined {
  switch (op) {
    case 'lock':
      return isHeld ? undefined : true;
    case 'trylock':
      return output !== undefined && output === isHeld ? undefined : true;
    case 'unlock':
      return isHeld ? false : undefined;
  }
}

/** Mutexes. `lock` waits, `trylock` returns whether it got the lock, and unlocking a free mutex is a violation. */
export const mutex: TextModel<boolean, MutexInput, boolean> = {
  name: 'mutex',
  initial: false,
  step: stepMutex,
  conflict: mutexConflict,
  partition: (input) => input.key,
  observes: (input, output) => input.op === 'trylock' && output === false,
  describe: ({ op, key }, output) =>
    `${op}(${key})${op === 'trylock' && output !== undefined ? ` = ${output}` : ''}`,
};

/** The file format for {@link mutex}. */
export const mutexFormat: Format<boolean, MutexInput, boolean> = {
  model: mutex,
  decode({ key, op, out, returned, notation }): Decoded<MutexInput, boolean> {
    if (op === 'lock' || op === 'unlock') return { input: { op, key }, output: undefined };
    if (op !== 'trylock') return unknownOperation(op, ['lock', 'trylock', 'unlock']);
    if (returned && typeof out !== 'boolean')
      return msg`\`${notation.out}\` of a trylock must be true or false`;
    return { input: { op, key }, output: returned ? out === true : undefined };
  },
};

/** The newest token, and whether its lease may still be valid. */
export interface Lease {
  readonly token: number;
  readonly isHeld: boolean;
}

function stepLease(state: Lease, input: LeaseInput, output: LeaseOutput | undefined): Lease | undefined {
  const { token, isHeld } = state;
  if (input.op === 'acquire') {
    if (typeof output !== 'object') return { token: token + 1, isHeld: true };
    if (output.token === null) return isHeld ? state : undefined;
    return output.token === token + 1 ? { token: output.token, isHeld: true } : undefined;
  }
  const isHolder = isHeld && input.token === token;
  if (output === true && !isHolder) return undefined;
  if (!isHolder) return state;
  // The holder is rejected only if its lease has expired. An unknown outcome counts as a success.
  const isLost = output === false || input.op === 'release';
  return isLost ? { token, isHeld: false } : state;
}

/**
 * Leases with fencing tokens. The model has no clock, so a lease may expire at any time. So an `acquire` may succeed
 * while another client still thinks that it holds the lease. That `acquire` must get the next token. The old holder
 * can then no longer renew or release. An `acquire` may be refused only while there is a holder.
 */
export const lease: TextModel<Lease, LeaseInput, LeaseOutput> = {
  name: 'lease',
  initial: { token: 0, isHeld: false },
  step: stepLease,
  conflict: leaseConflict,
  partition: (input) => input.key,
  key: ({ token, isHeld }) => (isHeld ? token : -1 - token),
  observes: (input, output) =>
    (input.op === 'acquire' && typeof output === 'object' && output.token === null) ||
    (input.op === 'renew' && output !== false),
  describe: (input, output) => {
    if (input.op !== 'acquire')
      return `${input.op}(${keyArgument(input.key)}${input.token})${output === undefined ? '' : ` = ${show(output)}`}`;
    return `acquire(${input.key})${typeof output === 'object' ? ` = ${show(output.token)}` : ''}`;
  },
};

function decodeLease({
  key,
  op,
  arg,
  out,
  returned,
  notation,
}: RecordedOperation): Decoded<LeaseInput, LeaseOutput> {
  switch (op) {
    case 'acquire':
      if (!returned) return { input: { op, key }, output: undefined };
      if (out === undefined || out === null) return { input: { op, key }, output: { token: null } };
      return typeof out === 'number'
        ? { input: { op, key }, output: { token: out } }
        : msg`\`${notation.out}\` of an acquire must be a token, a number, or null when it was refused`;
    case 'renew':
    case 'release':
      if (typeof arg !== 'number') return msg`\`${notation.arg}\` of ${op} must be the token`;
      if (returned && typeof out !== 'boolean')
        return msg`\`${notation.out}\` of ${op} must be true or false`;
      return { input: { op, key, token: arg }, output: returned ? out === true : undefined };
    default:
      return unknownOperation(op, ['acquire', 'renew', 'release']);
  }
}

/** The file format for {@link lease}. */
export const leaseFormat: Format<Lease, LeaseInput, LeaseOutput> = { model: lease, decode: decodeLease };
