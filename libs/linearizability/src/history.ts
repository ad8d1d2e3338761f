import type { Model, Operation } from './model.ts';

/** A history has invalid times. */
export class InvalidHistory extends Error {
  override readonly name = 'InvalidHistory';
  /** The index of the offending operation. */
  readonly index: number;

  constructor(index: number, reason: string) {
    super(`Operation ${index}: ${reason}`);
    this.index = index;
  }
}

/** Returns what is wrong with an operation's times, if anything. */
export function timestampProblem(call: unknown, ret: unknown): string | undefined {
  if (typeof call !== 'number' || !Number.isFinite(call)) return '`call` must be a finite number';
  if (ret === undefined || ret === null) return undefined;
  if (typeof ret !== 'number' || !Number.isFinite(ret))
    return '`ret` must be a finite number, null or absent';
  return ret < call ? '`ret` is earlier than `call`' : undefined;
}

/** The operations that share an object, with their indexes in the whole history. */
export interface Partition<Input, Output> {
  readonly name: string;
  readonly operations: Operation<Input, Output>[];
  readonly indexes: number[];
}

/** Splits a history into independent partitions, ordered by their first operations. */
export function partitionsOf<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'partition'>,
  history: readonly Operation<Input, Output>[],
): Partition<Input, Output>[] {
  const touched = history.map(({ input }) => model.partition?.(input) ?? '');
  const groups = joined(touched.filter((names) => typeof names !== 'string'));
  const partitions = new Map<string, Partition<Input, Output>>();
  for (const [index, operation] of history.entries()) {
    const complaint = timestampProblem(operation.call, operation.ret);
    if (complaint !== undefined) throw new InvalidHistory(index, complaint);
    const names = touched[index] ?? '';
    const first = typeof names === 'string' ? names : (names[0] ?? '');
    const name = groups.get(first) ?? first;
    const partition = partitions.getOrInsertComputed(name, () => ({ name, operations: [], indexes: [] }));
    partition.operations.push(operation);
    partition.indexes.push(index);
  }
  return [...partitions.values()];
}

/** Maps each name to its partition. Names that appear in the same list share a partition. */
function joined(lists: readonly (readonly string[])[]): ReadonlyMap<string, string> {
  const groups = new Map<string, string[]>();
  for (const list of lists) {
    const first = groups.get(list[0] ?? '') ?? [];
    // The first name starts a new group unless it already has one.
    for (const name of list) {
      const other = groups.get(name) ?? [name];
      if (other === first) continue;
      first.push(...other);
      for (const member of other) groups.set(member, first);
    }
  }
  const titles = new Map<string[], string>();
  const titleOf = (members: string[]): string =>
    titles.getOrInsertComputed(members, () => members.join(', '));
  return new Map(groups.entries().map(([name, members]) => [name, titleOf(members)]));
}
