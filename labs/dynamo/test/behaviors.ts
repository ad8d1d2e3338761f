/* What the contract and the handout allow the world to do; see `checkBehaviors`. */
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import {
  allDown,
  clockResets,
  crashedBetween,
  during,
  HOST_BEHAVIORS,
  lasting,
  observed,
} from '../../../test-harness/test/host-behaviors.ts';
import type { DynamoSettings } from '../src/boot.ts';
import type { DynamoObservation } from '../src/seen.ts';

type Run = CountedRun<DynamoObservation>;

const optionsOf = ({ settings }: Run): DynamoSettings => settings;
const hasQuorums = (run: Run): boolean => (optionsOf(run).quorum ?? 1) > 1;
const writes = (run: Run) => lasting(observed(run, 'writing'), observed(run, 'written'));
const removals = (run: Run) => writes(run).filter(({ isRemoval }) => isRemoval);
const updates = (run: Run) => lasting(observed(run, 'updating'), observed(run, 'written'));

/** The five seconds in which keys move, after a server has stored new members. */
const moves = ({ of }: Run) =>
  of('wrote')
    .filter(({ entries }) => entries.some(([key]) => key === 'members'))
    .map(({ node, atMs }) => ({ node, atMs, endMs: atMs + 5000 }));

/** Counts the requests whose server crashed before it replied. */
const interrupted = (run: Run, requests: readonly { node: string; atMs: number; endMs: number }[]) =>
  requests.filter(
    ({ node, atMs, endMs }) => endMs === Infinity && crashedBetween(run, node, atMs, atMs + 500),
  );

/** Counts the crashes that lost one of a server's writes and kept a later one. */
const reordered = ({ of }: Run): number => {
  const pending = of('wrote').filter((write) => write.interrupted !== undefined);
  return pending.filter(({ node, atMs, lostMs }) =>
    pending.some(
      (later) =>
        later.node === node && later.atMs > atMs && lostMs !== undefined && later.durableMs === lostMs,
    ),
  ).length;
};

/** Something that happens on a server. Without a key, it affects all keys. */
interface Event {
  readonly node: string;
  readonly atMs: number;
  readonly key?: string | undefined;
}

/** The parts of the reference's record of a key that tell its states apart. */
interface Stored {
  readonly copy: { readonly versions: readonly unknown[]; readonly knownBy: readonly string[] };
}

const STATES = [
  'one version',
  'concurrent versions',
  'a tombstone',
  'a key that was handed off',
  'a key whose tombstone was deleted',
] as const;
type State = (typeof STATES)[number];

function stateOf(stored: Stored | undefined, before: State | undefined): State {
  if (stored === undefined)
    return before === 'a tombstone' ? 'a key whose tombstone was deleted' : 'a key that was handed off';
  const { versions, knownBy } = stored.copy;
  if (versions.length > 0) return versions.length > 1 ? 'concurrent versions' : 'one version';
  return knownBy.length > 0 ? 'a tombstone' : 'a key that was handed off';
}

/** Returns the events that find a key in this state on their server. */
function meeting({ of }: Run, state: State, events: readonly Event[]): Event[] {
  const servers = new Map<string, Map<string, State>>();
  return [...events.map(({ node, atMs, key }) => ({ node, atMs, key })), ...of('wrote')]
    .toSorted((a, b) => a.atMs - b.atMs)
    .filter((fact) => {
      const states = servers.getOrInsertComputed(fact.node, () => new Map());
      if (!('entries' in fact))
        return fact.key === undefined
          ? [...states.values()].includes(state)
          : states.get(`key/${fact.key}`) === state;
      for (const [name, stored] of fact.entries)
        if (name.startsWith('key/'))
          states.set(name, stateOf(stored as Stored | undefined, states.get(name)));
      return false;
    });
}

/** Returns the moments at which a server stores members that include a new one, or lack an original one. */
function changes(run: Run, isJoin: boolean): Event[] {
  const first = optionsOf(run).members ?? run.servers;
  const differs = ({ members }: { members: string[] }): boolean =>
    isJoin ? members.some((id) => !first.includes(id)) : first.some((id) => !members.includes(id));
  return run
    .of('wrote')
    .filter(({ entries }) =>
      entries.some(([name, value]) => name === 'members' && differs(value as { members: string[] })),
    );
}

const updatesOf = (kind: string) => (run: Run) => updates(run).filter(({ update }) => update.kind === kind);
const cutOff = ({ of }: Run) => of('cut').filter(({ unreachable }) => unreachable.length > 0);

const EVENTS: Readonly<Record<string, (run: Run) => readonly Event[]>> = {
  'A get': (run) => observed(run, 'read'),
  'A put that replaces nothing': (run) =>
    writes(run).filter(({ isRemoval, seen }) => !isRemoval && seen.length === 0),
  'A put with a context': (run) => writes(run).filter(({ isRemoval, seen }) => !isRemoval && seen.length > 0),
  'A removal': removals,
  'An addition': updatesOf('add'),
  'An insert': updatesOf('insert'),
  'An erase': updatesOf('erase'),
  'An assignment': updatesOf('assign'),
  'A crash': ({ of }) => of('crash'),
  'A partition': cutOff,
  'A join': (run) => changes(run, true),
  'A leave': (run) => changes(run, false),
  'A stalled write': ({ of }) =>
    of('wrote')
      .filter(({ atMs, durableMs, lostMs }) => (durableMs ?? lostMs ?? 0) - atMs > 200)
      .flatMap(({ node, atMs, entries }) => entries.map(([name]) => ({ node, atMs, key: name.slice(4) }))),
};

const pairs = Object.entries(EVENTS).flatMap(([event, eventsOf]) =>
  STATES.map(
    (state) => [`${event} meets ${state}.`, (run: Run) => meeting(run, state, eventsOf(run))] as const,
  ),
);

const behaviors: Behaviors<DynamoObservation> = {
  ...HOST_BEHAVIORS,
  ...Object.fromEntries(pairs),
  "A server that hasn't joined is cut off during a removal.": (run) =>
    removals(run).filter(({ node, atMs }) =>
      run
        .of('cut')
        .findLast((cut) => cut.node === node && cut.atMs <= atMs)
        ?.unreachable.some(
          (id) => optionsOf(run).members?.includes(id) === false && atMs < (moves(run)[0]?.atMs ?? Infinity),
        ),
    ),
  'A store has one server.': ({ servers }) => servers.length === 1,
  'Some servers are not members at first.': (run) =>
    (optionsOf(run).members ?? run.servers).length < run.servers.length,
  'A key has one copy.': (run) => optionsOf(run).copies === 1 && run.servers.length > 1,
  'There are more copies than members.': (run) =>
    (optionsOf(run).copies ?? 0) > (optionsOf(run).members ?? run.servers).length,
  'The quorum is all copies.': (run) => hasQuorums(run) && optionsOf(run).quorum === optionsOf(run).copies,
  'Two writes to a key finish in the opposite order.': (run) =>
    writes(run).filter((one, index, all) =>
      all
        .slice(index + 1, index + 9)
        .some(({ key, endMs }) => key === one.key && endMs < one.endMs && one.endMs < Infinity),
    ),
  'A server crashes during a put.': (run) =>
    interrupted(
      run,
      writes(run).filter(({ isRemoval }) => !isRemoval),
    ),
  'A server crashes during a removal.': (run) => interrupted(run, removals(run)),
  'A server crashes during an update.': (run) => interrupted(run, updates(run)),
  'A server crashes while it waits for a quorum.': (run) => hasQuorums(run) && interrupted(run, writes(run)),
  'All servers are down at once, with quorums.': (run) => hasQuorums(run) && allDown(run, run.servers),
  'Data types are updated with quorums.': (run) => hasQuorums(run) && updates(run),
  'A client writes while keys move.': (run) => during(moves(run), writes(run)),
  'A client removes a key while keys move.': (run) => during(moves(run), removals(run)),
  'A client updates a data type while keys move.': (run) => during(moves(run), updates(run)),
  'A server restarts while keys move.': (run) => during(moves(run), run.of('boot')),
  'A server stores new members while one of its links is cut.': (run) =>
    moves(run).filter(
      ({ node, atMs }) =>
        run.of('cut').findLast((cut) => cut.node === node && cut.atMs <= atMs)?.unreachable.length,
    ),
  'A crash keeps a later write and loses an earlier one.': reordered,
  'A crash reorders writes, with quorums.': (run) => hasQuorums(run) && reordered(run),
  'A crash reorders writes, with data types.': (run) => updates(run).length > 0 && reordered(run),
  'A clock is reset between two updates.': (run) => updates(run).length > 0 && clockResets(run),
  'A clock is reset after a removal.': (run) => removals(run).length > 0 && clockResets(run),
};

export default { behaviors };
