/* What the contract and the handout allow the world to do; see `checkBehaviors`. */
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import {
  crashedBetween,
  HOST_BEHAVIORS,
  observed,
  restarts,
} from '../../../test-harness/test/host-behaviors.ts';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { firstBackup, readSettings } from '../src/settings.ts';

type Run = CountedRun<PrimaryBackupObservation>;

const uses = ({ of }: Run, name: string) => of('used').filter((use) => use.name === name);
const rejected = (run: Run, name: string) => uses(run, name).filter(({ error }) => error !== undefined);
const fieldOf = (value: unknown, name: string): unknown => Reflect.get(Object(value), name);

/** Returns the rejected calls right after which their server was seen to do something. */
const tookEffect = (run: Run, name: string, effects: readonly { server: string; atMs: number }[]) =>
  rejected(run, name).filter(({ node, atMs }) =>
    effects.some((effect) => effect.server === node && effect.atMs > atMs && effect.atMs < atMs + 0.1),
  );

/** The pieces of copies, by the node that sent them or by the node that they reached. */
const pieces = ({ of }: Run, kind: 'sent' | 'received') =>
  of(kind).filter((fact) => (fact.kind === 'sent' ? fact : fact.call).method === 'copy');
const crashesAfter = (run: Run, moments: readonly { node: string; atMs: number }[], withinMs: number) =>
  moments.filter(({ node, atMs }) => crashedBetween(run, node, atMs, atMs + withinMs));
const wins = (run: Run) => observed(run, 'won').map(({ server, ...won }) => ({ ...won, node: server }));

const behaviors: Behaviors<PrimaryBackupObservation> = {
  ...HOST_BEHAVIORS,
  'There is no backup at first.': (run) => firstBackup(run) === undefined && run.servers.length > 1,
  'The first backup is not the second server.': (run) => (firstBackup(run) ?? 'n2') !== 'n2',
  "A server's wall clock is off.": ({ settings }) =>
    Object.values(readSettings(settings).clocksOffMs).some((ms) => ms !== 0),
  'A send is rejected.': (run) => rejected(run, 'network.send'),
  'A rejected send has sent the packet.': (run) => {
    const sends = rejected(run, 'network.send');
    return observed(run, 'sent').filter(({ server, number, atMs }) =>
      sends.some(
        (use) =>
          use.node === server &&
          fieldOf(use.args, 'number') === number &&
          use.atMs < atMs &&
          atMs < (use.endMs ?? 0),
      ),
    );
  },
  'An announcement is rejected.': (run) => rejected(run, 'network.announce'),
  'A test-and-set is rejected.': (run) => rejected(run, 'storage.testAndSet'),
  'A rejected test-and-set has won.': (run) => tookEffect(run, 'storage.testAndSet', observed(run, 'won')),
  'A test-and-set is lost to another server.': (run) =>
    uses(run, 'storage.testAndSet').filter(({ result }) => fieldOf(result, 'won') === false),
  'A disk request is rejected.': (run) => rejected(run, 'storage.execute'),
  'A rejected disk write has taken effect.': (run) =>
    tookEffect(run, 'storage.execute', observed(run, 'write-begun')),
  'A disk request is fenced.': (run) =>
    uses(run, 'storage.execute').filter(({ result }) => result === 'fenced'),
  'A disk request completes with an error.': (run) =>
    observed(run, 'disk-done').filter(({ completion }) => !completion.ok),
  'Disk requests complete out of order.': (run) =>
    observed(run, 'disk-done').filter(({ request, server }, index, all) => {
      const next = all[index + 1];
      return next?.server === server && next.request.id < request.id;
    }),
  'A disk request is executed again after a failover.': (run) => {
    const first = new Map<unknown, string>();
    return uses(run, 'storage.execute').filter(({ node, args }) => {
      const id = fieldOf(args, 'id');
      return first.getOrInsert(id, node) !== node;
    });
  },
  'A server crashes while it sends a copy.': (run) => crashesAfter(run, pieces(run, 'sent'), 5),
  'A server crashes while it receives a copy.': (run) => crashesAfter(run, pieces(run, 'received'), 5),
  'A server crashes right after it has won an epoch.': (run) => crashesAfter(run, wins(run), 50),
  'A server that has restarted wins an epoch.': (run) => wins(run).filter(({ boot }) => boot > 1),
  'A backup restarts before its primary notices.': (run) =>
    restarts(run).filter(({ node, atMs }) => crashedBetween(run, node, atMs - 50, atMs)),
  'A paused server resumes after another has won an epoch.': (run) =>
    run.of('resume').filter(({ node, atMs }) => {
      const pause = run.of('pause').findLast((one) => one.node === node && one.atMs <= atMs);
      return wins(run).some(
        (won) => won.node !== node && won.atMs > (pause?.atMs ?? atMs) && won.atMs < atMs,
      );
    }),
};

export default { behaviors };
