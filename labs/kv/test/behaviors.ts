/* What the contract and the handout allow the world to do; see `checkBehaviors`. */
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import {
  allDown,
  clockResets,
  crashedBetween,
  during,
  HOST_BEHAVIORS,
  lasting,
  leaderships,
  observed,
  restarts,
  restoredSnapshots,
} from '../../../test-harness/test/host-behaviors.ts';
import type { KvObservation } from '../src/seen.ts';
import type { KvSettings } from '../src/settings.ts';

type Run = CountedRun<KvObservation>;

const optionsOf = ({ settings }: Run): KvSettings => settings;
const operations = (run: Run) => lasting(observed(run, 'called'), observed(run, 'returned'));
const leaders = (run: Run) => leaderships(run, observed(run, 'status'));
const installs = ({ of }: Run) => of('received').filter(({ call }) => call.method === 'installSnapshot');
const forgets = (run: Run): boolean => observed(run, 'unknown').length > 0;

/** The ends of leaderships during which an operation of this kind was waiting. */
const interrupting = (op: string, hasCrashed: boolean) => (run: Run) =>
  during(
    operations(run).filter(({ input, endMs }) => input.op === op && endMs < Infinity),
    leaders(run).flatMap((one) => (one.hasCrashed === hasCrashed ? { node: one.node, atMs: one.endMs } : [])),
  );

const behaviors: Behaviors<KvObservation> = {
  ...HOST_BEHAVIORS,
  ...Object.fromEntries(
    ['get', 'put', 'append', 'put-if'].flatMap((op) => [
      [`A leader crashes during a ${op}.`.replace('a a', 'an a'), interrupting(op, true)],
      [`A leader is deposed during a ${op}.`.replace('a a', 'an a'), interrupting(op, false)],
    ]),
  ),
  ...Object.fromEntries(
    ['log', 'index', 'lease'].flatMap((reads) => {
      const has = (run: Run): boolean => (optionsOf(run).reads ?? 'log') === reads;
      return [
        [
          `A server restarts from a snapshot, with ${reads} reads.`,
          (run: Run) => has(run) && restoredSnapshots(run),
        ],
        [`A server gets a snapshot, with ${reads} reads.`, (run: Run) => has(run) && installs(run)],
        [`A node is paused, with ${reads} reads.`, (run: Run) => has(run) && run.of('pause')],
        [
          `All servers are down at once, with ${reads} reads.`,
          (run: Run) => has(run) && allDown(run, run.servers),
        ],
      ];
    }),
  ),
  'A clock drifts, with lease reads.': (run) =>
    optionsOf(run).reads === 'lease' && run.of('clock').some(({ rate = 1 }) => rate !== 1),
  'A drift bound is set without lease reads.': (run) =>
    optionsOf(run).reads !== 'lease' && optionsOf(run).clockDriftBound !== undefined,
  'A store has one server with Raft.': (run) => run.servers.length === 1 && optionsOf(run).isAlone !== true,
  'A server without Raft restarts during an operation.': (run) =>
    optionsOf(run).isAlone === true &&
    during(
      operations(run),
      restarts(run).filter(({ node }) => run.servers.includes(node)),
    ),
  'The servers forget a clerk.': forgets,
  'The servers forget a clerk, and one restarts from a snapshot.': (run) =>
    forgets(run) && restoredSnapshots(run),
  'The servers forget a clerk, and one gets a snapshot.': (run) => forgets(run) && installs(run),
  'A former leader gets a snapshot without a restart.': (run) =>
    installs(run).filter(({ node, atMs }) =>
      leaders(run).some(
        (one) => one.node === node && one.endMs <= atMs && !crashedBetween(run, node, one.endMs, atMs),
      ),
    ),
  'A client crashes during a write.': (run) =>
    operations(run).filter(
      ({ input, node, atMs, endMs }) =>
        input.op !== 'get' && endMs === Infinity && crashedBetween(run, node, atMs, Infinity),
    ),
  "A client's clock is reset between two writes.": (run) =>
    clockResets(run).filter(({ node }) => !run.servers.includes(node)),
  "A clerk's operations finish in the opposite order.": (run) =>
    operations(run).filter(
      ({ node, endMs }, index, all) =>
        all[index + 1]?.node === node && (all[index + 1]?.endMs ?? endMs) < endMs,
    ),
};

export default { behaviors };
