import type { Operation, UnwrittenValue } from '../model.ts';
import type { Scalar } from './format.ts';
import type {
  KvInput,
  KvOutput,
  QueueInput,
  QueueOutput,
  RegisterInput,
  RegisterOutput,
  SetInput,
  VersionedInput,
  VersionedOutput,
} from './operations.ts';

type OnRegister = Operation<RegisterInput, RegisterOutput>;
type OnKv = Operation<KvInput, KvOutput>;
type OnVersioned = Operation<VersionedInput, VersionedOutput>;
type OnQueue = Operation<QueueInput, QueueOutput>;
type OnSet = Operation<SetInput, boolean>;

/** True if the operation may have replaced the whole value with this one. */
function mayStore({ input, output, ret }: OnRegister | OnKv | OnVersioned, value: Scalar): boolean {
  if (ret !== undefined && output === false) return false;
  if (input.op === 'cas') return input.to === value && input.from !== value;
  return (input.op === 'write' || input.op === 'put') && input.value === value;
}

/** Finds a value that a read or a successful cas saw, and that nothing wrote. */
export function unwrittenInRegister(
  operations: readonly OnRegister[],
  { input, output }: OnRegister,
  initial: Scalar,
): UnwrittenValue | undefined {
  const read = typeof output === 'object' ? output.value : undefined;
  const value = input.op === 'cas' && output === true ? input.from : read;
  if (value === undefined || value === initial) return undefined;
  return operations.some((one) => mayStore(one, value)) ? undefined : { value, initial };
}

/** Like {@link unwrittenInRegister}. A value may also be the work of any append that it ends with. */
export function unwrittenInKv(
  operations: readonly OnKv[],
  { input, output }: OnKv,
  initial: string,
): UnwrittenValue | undefined {
  const value = input.op === 'cas' && output === true ? input.from : output;
  if (typeof value !== 'string' || value === initial) return undefined;
  const mayWrite = (one: OnKv): boolean =>
    one.input.op === 'append' ? value.endsWith(one.input.value) : mayStore(one, value);
  return operations.some(mayWrite) ? undefined : { value, initial };
}

/** Finds a value that a get returned, and that no put wrote at any version. */
export function unwrittenInVersioned(
  operations: readonly OnVersioned[],
  { output }: OnVersioned,
): UnwrittenValue | undefined {
  if (typeof output !== 'object' || output.value === '') return undefined;
  return operations.some((one) => mayStore(one, output.value))
    ? undefined
    : { value: output.value, initial: '' };
}

/** Finds a value that was dequeued, but never enqueued. */
export function unwrittenInQueue(
  operations: readonly OnQueue[],
  { output }: OnQueue,
): UnwrittenValue | undefined {
  if (typeof output !== 'object') return undefined;
  const isAdded = operations.some(({ input }) => input.op === 'enqueue' && input.value === output.value);
  return isAdded ? undefined : { value: output.value };
}

/** Finds an element that was in the set, but never added. The operations all concern that element. */
export function unwrittenInSet(
  operations: readonly OnSet[],
  { input, output }: OnSet,
): UnwrittenValue | undefined {
  if (input.op !== 'contains' || output !== true) return undefined;
  return operations.some((one) => one.input.op === 'add') ? undefined : { value: input.element };
}
