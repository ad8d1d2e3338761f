/* What the contract of the replicated log allows the world to do; see `checkBehaviors`. Paxos and Zab use it too. */
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import {
  allDown,
  crashedBetween,
  HOST_BEHAVIORS,
  leaderships,
  observed,
  restoredSnapshots,
  snapshotWrites,
} from '../../../test-harness/test/host-behaviors.ts';
import type { RaftObservation } from '../src/seen.ts';
import type { ServiceSettings } from '../src/service.ts';

type Run = CountedRun<RaftObservation>;

const serviceOf = ({ settings }: Run): ServiceSettings => settings;
const leaders = (run: Run) => leaderships(run, observed(run, 'status'));
const crashesAfter = (run: Run, moments: readonly { node: string; atMs: number }[]) =>
  moments.filter(({ node, atMs }) => crashedBetween(run, node, atMs, atMs + 50));
const reads = (run: Run, method: string) => observed(run, 'read').filter((read) => read.method === method);
const hasLeases = (run: Run): boolean => reads(run, 'leaseReadIndex').length > 0;

/** Returns the snapshots that reached a server while it was running, and not from its own disk. */
const installs = (run: Run) =>
  observed(run, 'restored').filter(({ node, atMs }) => {
    const boot = run.of('boot').findLast((one) => one.node === node && one.atMs <= atMs);
    return atMs - (boot?.atMs ?? 0) > 1000;
  });

const behaviors: Behaviors<RaftObservation> = {
  ...HOST_BEHAVIORS,
  'A cluster has one server.': ({ servers }) => servers.length === 1,
  'A cluster has an even number of servers.': ({ servers }) => servers.length % 2 === 0,
  'The only server restarts from a snapshot.': (run) => run.servers.length === 1 && restoredSnapshots(run),
  '`apply` returns a promise.': (run) => (serviceOf(run).applyMs ?? 0) > 0,
  'The options lack `onLeader`.': (run) => serviceOf(run).omitsOnLeader,
  'A leader crashes.': (run) => leaders(run).filter(({ hasCrashed }) => hasCrashed),
  'A leader is deposed.': (run) => leaders(run).filter(({ hasCrashed }) => !hasCrashed),
  'A deposed leader leads again without a restart.': (run) =>
    leaders(run).filter(({ node, endMs }, index, all) => {
      const next = all.slice(index + 1).find((later) => later.node === node);
      return next !== undefined && !crashedBetween(run, node, endMs, next.atMs);
    }),
  'A leader crashes right after its election.': (run) => crashesAfter(run, observed(run, 'became-leader')),
  'A leader crashes right after it has accepted a command.': (run) =>
    crashesAfter(run, observed(run, 'proposed')),
  'A command is replaced by another at its index.': (run) => {
    const terms = new Map(observed(run, 'applied').map(({ index, term }) => [index, term]));
    return observed(run, 'proposed').filter(({ index, term }) => term !== (terms.get(index) ?? term));
  },
  'A server restarts from a snapshot.': restoredSnapshots,
  'All servers are down at once, with snapshots.': (run) =>
    restoredSnapshots(run).length > 0 && allDown(run, run.servers),
  'A crash loses a pending snapshot.': (run) =>
    snapshotWrites(run).filter(({ lostMs }) => lostMs !== undefined),
  'A crash interrupts a snapshot, on a disk that may reorder writes.': (run) =>
    snapshotWrites(run).filter(({ interrupted }) => interrupted === 'reordered'),
  'A running server gets a snapshot.': installs,
  'A server crashes right after it has got a snapshot.': (run) => crashesAfter(run, installs(run)),
  'A snapshot arrives while `apply` is slow.': (run) => (serviceOf(run).applyMs ?? 0) > 0 && installs(run),
  'The service takes a snapshot after later commands.': (run) =>
    (serviceOf(run).snapshotLag ?? 0) > 0 && observed(run, 'compacted'),
  'The service reads with `readIndex`.': (run) => reads(run, 'readIndex'),
  'A clock drifts while there are leases.': (run) =>
    hasLeases(run) && run.of('clock').some(({ rate = 1 }) => rate !== 1),
  'A server restarts while there are leases.': (run) => hasLeases(run) && run.of('crash'),
};

export default { behaviors };
