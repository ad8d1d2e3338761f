import { msg } from '@lockstep/sentences';
import { decideQueue } from '../fast/queue.ts';
import type { TextModel } from '../model.ts';
import { keyArgument } from '../shown-key.ts';
import { queueConflict } from './conflicts.ts';
import {
  isScalar,
  show,
  unknownOperation,
  type Decoded,
  type Format,
  type RecordedOperation,
  type Scalar,
} from './format.ts';
import type { QueueInput, QueueOutput } from './operations.ts';
import { unwrittenInQueue } from './unwritten.ts';

function step(
  state: readonly Scalar[],
  input: QueueInput,
  output: QueueOutput | undefined,
): readonly Scalar[] | undefined {
  if (input.op === 'enqueue') return [...state, input.value];
  if (output === undefined) return state.slice(1);
  if (output === 'empty') return state.length === 0 ? state : undefined;
  return state.length > 0 && state[0] === output.value ? state.slice(1) : undefined;
}

/** FIFO queues. `dequeue` never waits; it reports an empty queue instead. */
export const queue: TextModel<readonly Scalar[], QueueInput, QueueOutput> = {
  name: 'queue',
  initial: [],
  step,
  partition: (input) => input.key,
  observes: (input, output) => input.op === 'dequeue' && output === 'empty',
  decide: decideQueue,
  unwritten: unwrittenInQueue,
  conflict: queueConflict,
  describe(input, output) {
    const name = keyArgument(input.key);
    if (input.op === 'enqueue') return `enqueue(${name}${show(input.value)})`;
    const result = typeof output === 'object' ? show(output.value) : output;
    return `dequeue(${input.key})${result === undefined ? '' : ` = ${result}`}`;
  },
};

function decode({
  key,
  op,
  arg,
  out,
  returned,
  notation,
}: RecordedOperation): Decoded<QueueInput, QueueOutput> {
  switch (op) {
    case 'enqueue':
      if (!isScalar(arg) || arg === null)
        return msg`\`${notation.arg}\` of an enqueue must be a string, number or boolean`;
      return { input: { op, key, value: arg }, output: undefined };
    case 'dequeue':
      if (!returned) return { input: { op, key }, output: undefined };
      if (out === undefined || out === null) return { input: { op, key }, output: 'empty' };
      return isScalar(out)
        ? { input: { op, key }, output: { value: out } }
        : msg`\`${notation.out}\` of a dequeue must be a string, number or boolean, or null for an empty queue`;
    default:
      return unknownOperation(op, ['enqueue', 'dequeue']);
  }
}

/** The file format for {@link queue}. */
export const queueFormat: Format<readonly Scalar[], QueueInput, QueueOutput> = { model: queue, decode };
