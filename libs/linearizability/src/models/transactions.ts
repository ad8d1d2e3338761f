import { decideTransactions } from '../fast/transactions.ts';
import type { Sentence } from '@lockstep/sentences';
import type { Model, Versions } from '../model.ts';
import { show } from './format.ts';
import { store } from './store.ts';
import {
  keysOf,
  type Entries,
  type Transact,
  type Transacted,
  type TransactionsInput,
  type TransactionsOutput,
  type VersionedValue,
} from './operations.ts';
import { shownKey } from '../shown-key.ts';

const NEVER_WRITTEN: VersionedValue = { value: '', version: 0 };

function entryOf(state: Entries, key: string): VersionedValue {
  return state.get(key) ?? NEVER_WRITTEN;
}

function isTransacted(output: TransactionsOutput | undefined): output is Transacted {
  return typeof output === 'object' && 'entries' in output;
}

function transact(
  state: Entries,
  { reads, writes }: Transact,
  output: Transacted | undefined,
): Entries | undefined {
  const commits = writes.every(
    ({ key, version }) => version === undefined || version === entryOf(state, key).version,
  );
  if (output !== undefined) {
    if (output.hasCommitted !== commits || output.entries.length !== reads.length) return undefined;
    const hasRead = reads.every((key, place) => {
      const [found, seen] = [entryOf(state, key), output.entries[place]];
      return seen?.version === found.version && seen.value === found.value;
    });
    if (!hasRead) return undefined;
  }
  if (!commits || writes.length === 0) return state;
  const next = new Map(state);
  for (const { key, value } of writes) next.set(key, { value, version: entryOf(state, key).version + 1 });
  return next;
}

function step(
  state: Entries,
  input: TransactionsInput,
  output: TransactionsOutput | undefined,
): Entries | undefined {
  if (input.op === 'transact') {
    return output === undefined || isTransacted(output) ? transact(state, input, output) : undefined;
  }
  if (isTransacted(output)) return undefined;
  const before = entryOf(state, input.key);
  const after = store.step(before, input, output);
  if (after === undefined || after === before) return after && state;
  return new Map(state).set(input.key, after);
}

function versions(input: TransactionsInput, output: TransactionsOutput | undefined): Versions {
  if (input.op !== 'transact') {
    return store.versions?.(input, isTransacted(output) ? undefined : output) ?? { writes: [], seen: [] };
  }
  const isRefused = isTransacted(output) && !output.hasCommitted;
  const entries = isTransacted(output) ? output.entries : [];
  return {
    writes: isRefused ? [] : [...new Set(input.writes.map(({ key }) => key))],
    seen: isTransacted(output)
      ? input.reads.map((key, place) => [key, output.entries[place]?.version ?? 0] as const)
      : [],
    values: new Map(input.writes.map(({ key, value }) => [key, value])),
    read: new Map(entries.map(({ value }, place) => [input.reads[place] ?? '', value])),
    conditions: input.writes.flatMap(({ key, version: required }) =>
      required === undefined ? [] : [{ key, required, found: entries[input.reads.indexOf(key)]?.version }],
    ),
  };
}

function describe(input: TransactionsInput, output: TransactionsOutput | undefined): string | Sentence {
  if (input.op !== 'transact') {
    return store.describe?.(input, isTransacted(output) ? undefined : output) ?? '';
  }
  return describeTransaction(input, output);
}

function describeTransaction(
  input: Extract<TransactionsInput, { op: 'transact' }>,
  output: TransactionsOutput | undefined,
): string {
  const writes = input.writes.map(({ key, value, version }) => {
    const condition = version === undefined ? '' : ` at version ${version}`;
    return `${shownKey(key)}${condition} := ${show(value)}`;
  });
  const reads = input.reads.map(shownKey).join(' ');
  const asked = `transact(reads ${reads || 'nothing'}; ${writes.join(', ') || 'no writes'})`;
  if (!isTransacted(output)) return asked;
  const outcome = output.hasCommitted ? 'committed' : 'refused';
  if (output.entries.length === 0) return `${asked} = ${outcome}`;
  const seen = output.entries.map(({ value, version }) => `${show(value)} at version ${version}`);
  return `${asked} = ${outcome} (${seen.join(', ')})`;
}

/**
 * A versioned store with single-key operations and multi-key transactions. Linearizability for this one object is
 * strict serializability (Herlihy & Wing 1990, §3.3). Keys that no chain of transactions connects are checked
 * separately.
 */
export const transactions: Model<Entries, TransactionsInput, TransactionsOutput> = {
  name: 'transactions',
  initial: new Map(),
  step,
  partition: keysOf,
  key: (state) => JSON.stringify([...state].sort(([one], [other]) => (one < other ? -1 : 1))),
  observes: (input, output) => {
    if (input.op === 'transact') {
      return input.writes.length === 0 || (isTransacted(output) && !output.hasCommitted);
    }
    return input.op === 'get' || output === false;
  },
  decide: (operations, steps) => decideTransactions(transactions, operations, steps),
  versions,
  describe,
};
