/*
 * Replays a store's log, one key at a time. A server may rightly decline an entry, for example because its shard has
 * moved. So we follow every way in which each write takes effect at most once, and report a result only if none of them
 * explains it.
 */
import type { StoreOutput, Versioned } from '@lockstep/linearizability';
import { OMITTED, type Stamp } from '../../trace/record.ts';
import { findText } from './data.ts';
import { addTo, keysOf, type Operation, type StoreRun } from './store-run.ts';

/** We give up on a key that has more possible states than this. */
const MAX_STATES = 128;

/** A possible state of a key, with the write that led to it. */
export interface State extends Versioned {
  readonly atMs: number;
  readonly write?: Operation;
  readonly result?: StoreOutput;
  readonly previous?: State;
}

/** A result that the log doesn't explain. */
export interface Mismatch {
  readonly key: string;
  readonly operation: Operation;
  /** The result that the log gives. There is none for a write that isn't in the log. */
  readonly expected: StoreOutput | undefined;
  /** One of the key's possible states. */
  readonly state: State;
}

type Step = readonly [Stamp, Operation];

/** Returns the first wrong result for each key, earliest first. */
export function replay(store: StoreRun): Mismatch[] {
  if (store.operations.every(({ copies }) => copies.length === 0)) return [];
  const steps = new Map<string, Step[]>();
  for (const fact of store.run.facts) {
    if (fact.kind === 'applied' && fact.command === OMITTED) break;
    if (store.isAlone && (fact.kind === 'gap' || (fact.kind === 'sent' && fact.value === OMITTED))) break;
    for (const operation of store.operationsAt.get(fact) ?? [])
      for (const key of keysOf(operation.input)) addTo(steps, key, [fact, operation]);
  }
  return [...steps]
    .flatMap(([key, own]) => replayKey(store, key, own) ?? [])
    .sort((a, b) => (a.operation.returned?.atMs ?? 0) - (b.operation.returned?.atMs ?? 0));
}

function replayKey(store: StoreRun, key: string, steps: readonly Step[]): Mismatch | undefined {
  let states: State[] = [{ value: '', version: 0, atMs: -1 }];
  const written = new Set(['']);
  for (const [fact, operation] of steps) {
    const { input, output, called, returned } = operation;
    // We can't tell which entry commits a transaction, or which of two equal writes an entry belongs to.
    if (input.op === 'transact') return undefined;
    if (fact === called) {
      if (input.op === 'get') continue;
      if (written.has(input.value)) return undefined;
      written.add(input.value);
    } else if (fact !== returned) {
      states = states.flatMap((state) => successors(state, operation, fact, store.groups.length > 1));
      if (states.length > MAX_STATES) return undefined;
    } else if (output !== undefined) {
      const fitting = states.filter((state) =>
        resultsOf(state, operation).some((one) => isSame(one, output)),
      );
      const [state] = states;
      if (fitting.length === 0 && state !== undefined) {
        const [expected] = resultsOf(state, operation);
        return expected === undefined && isUnmatched(store, operation)
          ? undefined
          : { key, operation, expected, state };
      }
      states = distinct(fitting, steps, fact.atMs);
    }
  }
  return undefined;
}

/** Merges the states that no unfinished operation can tell apart. */
function distinct(states: State[], steps: readonly Step[], nowMs: number): State[] {
  if (states.length === 1) return states;
  const open = steps.find(
    ([, { returned, copies }]) => Math.max(returned?.atMs ?? 0, copies.at(-1)?.atMs ?? 0) >= nowMs,
  );
  const sinceMs = open?.[1].called.atMs ?? nowMs;
  const nameOf = (state: State): string =>
    statesSince(state, sinceMs)
      .map(({ version, value, write, atMs }) => [
        version,
        value.length,
        write?.called.event,
        Math.max(atMs, sinceMs),
      ])
      .join() + state.value;
  return [...new Map(states.map((state) => [nameOf(state), state])).values()];
}

/** True if an entry has the write's value, although we didn't recognize it as that write's entry. */
function isUnmatched(store: StoreRun, { input, copies }: Operation): boolean {
  return (
    copies.length === 0 &&
    'value' in input &&
    store.entries.some(({ command }) => findText(command, input.value))
  );
}

function successors(state: State, write: Operation, copy: Stamp, isSharded: boolean): State[] {
  const { input, output, copies, returned } = write;
  if (!('value' in input) || statesSince(state, write.called.atMs).some((one) => one.write === write))
    return [state];
  const endMs = output === undefined ? Infinity : (returned?.atMs ?? Infinity);
  if (copy.atMs > endMs) return [state];
  const isRejected = input.op === 'put-if' && input.version !== state.version;
  const version = state.version + (isRejected ? 0 : 1);
  const value = isRejected ? state.value : input.op === 'append' ? state.value + input.value : input.value;
  const next: State = {
    value,
    version,
    atMs: copy.atMs,
    write,
    result: !isRejected && version,
    previous: state,
  };
  if (output === undefined) return isRejected ? [state] : [next, state];
  const isLast = copies.findLast(({ atMs }) => atMs <= endMs) === copy;
  return isLast || (!isSharded && next.result === output) ? [next] : [next, state];
}

/** Returns a state and its predecessors, back to the state at `sinceMs`. */
export function statesSince(state: State, sinceMs: number): State[] {
  const states = [state];
  for (let one = state; one.atMs >= sinceMs && one.previous !== undefined; one = one.previous)
    states.push(one.previous);
  return states;
}

function resultsOf(state: State, operation: Operation): StoreOutput[] {
  const { input, called } = operation;
  const states = statesSince(state, called.atMs);
  if (input.op === 'get') return states.map(({ value, version }) => ({ value, version }));
  const own = states.find(({ write }) => write === operation)?.result;
  if (own !== undefined) return [own];
  // A rejection changes nothing, so it needs no entry.
  return operation.output === false &&
    input.op === 'put-if' &&
    states.some(({ version }) => version !== input.version)
    ? [false]
    : [];
}

function isSame(one: StoreOutput, other: Operation['output']): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || !('value' in other)) return one === other;
  return one.version === other.version && one.value === other.value;
}
