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
import type { DynamoSeen } from '../src/seen.ts';

type Run = CountedRun<DynamoSeen>;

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

const behaviors: Behaviors<DynamoSeen> = {
  ...HOST_BEHAVIORS,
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
