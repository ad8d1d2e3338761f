/* What MIT's handout allows in the sharded store from 2025. */
import type { Behaviors } from '@lockstep/test-harness/suite';
import { groupOf } from '@lockstep/lab-reshard/names';
import { accepted, calls, field, hasRestartedSince, REPLICAS, snapshotRestarts } from './shared.ts';
import type { Call, Run } from './shared.ts';

const STEPS = ['FreezeShard', 'InstallShard', 'DeleteShard'];
const numberOf = ({ value }: Call, name = 'Num'): number => Number(field(value, name) ?? 0);

/** Lists the steps that some controller had already taken, or that belong to an earlier move of their shard. */
function lateSteps(run: Run, step: string): { readonly call: Call; readonly ahead: Call }[] {
  const all = accepted(run, /Shard$/);
  return all.flatMap((call, i) => {
    const ahead = all
      .slice(0, i)
      .find(
        (one) =>
          one.method === 'DeleteShard' &&
          numberOf(one, 'Shard') === numberOf(call, 'Shard') &&
          numberOf(one) >= numberOf(call),
      );
    return call.method === step && ahead !== undefined ? { call, ahead } : [];
  });
}

/** Counts the restarts of a group that has saved a snapshot since this step of a move, and before the next. */
function restartsAfter(run: Run, step: string, owner: string): unknown[] {
  const all = accepted(run, /Shard$/);
  return snapshotRestarts(run).filter(({ node, atMs, savedMs }) => {
    const before = all.filter((call) => call.atMs < atMs);
    const last = before.at(-1);
    const gid = groupOf(before.findLast(({ method }) => method === owner)?.to ?? '');
    return last?.method === step && last.atMs < savedMs && groupOf(node) === gid;
  });
}

/** What both sharded stores allow. */
export const SHARDS: Behaviors<unknown> = {
  ...REPLICAS,
  'A clerk reads a missing key.': ({ of }) =>
    of('seen').filter(({ seen }) => field(field(seen, 'output'), 'value') === ''),
  'A clerk asks a former owner.': ({ of }) =>
    of('replied').filter(({ value }) => field(value, 'Err') === 'ErrWrongGroup'),
  'A clerk reads at a leader that is cut off from its group.': (run) =>
    calls(run, /^(?:Get|Serve)$/).filter(({ to, method, value, received, atMs }) => {
      const cut = run.of('cut').findLast((one) => one.node === to && one.atMs <= atMs);
      const status = run
        .of('seen')
        .findLast((one) => one.node === to && one.atMs <= atMs && field(one.seen, 'kind') === 'status');
      const isRead = received !== undefined && (method === 'Get' || field(value, 'Method') === 'Get');
      const isAlone = cut?.unreachable.filter((node) => groupOf(node) === groupOf(to)).length === 2;
      return isRead && isAlone && field(status?.seen, 'isLeader') === true;
    }),
};

const behaviors: Behaviors<unknown> = {
  ...SHARDS,
  ...Object.fromEntries(
    STEPS.flatMap((step) => [
      [
        `The old owner restarts from a snapshot after ${step}.`,
        (run: Run) => restartsAfter(run, step, 'FreezeShard'),
      ],
      [`A late ${step} arrives.`, (run: Run) => lateSteps(run, step)],
      [
        `A late ${step} arrives after a restart from a snapshot.`,
        (run: Run) =>
          lateSteps(run, step).filter(({ call, ahead }) => hasRestartedSince(run, call, ahead.atMs)),
      ],
    ]),
  ),
  ...Object.fromEntries(
    STEPS.slice(1).map((step) => [
      `The new owner restarts from a snapshot after ${step}.`,
      (run: Run) => restartsAfter(run, step, 'InstallShard'),
    ]),
  ),
  'An empty shard moves.': (run) => {
    // A repeated step may carry no data either.
    return accepted(run, /InstallShard/).filter(
      (call, i, all) =>
        Object.keys(field(call.value, 'Entries') ?? {}).length === 0 &&
        i ===
          all.findIndex(
            (one) => numberOf(one) === numberOf(call) && numberOf(one, 'Shard') === numberOf(call, 'Shard'),
          ),
    );
  },
  'A Put arrives while FreezeShard waits for its commit.': (run) => {
    const freezes = accepted(run, /FreezeShard/);
    return calls(run, /^Put$/).filter(({ to, atMs, reply }) =>
      freezes.some(
        (one) =>
          one.to === to &&
          one.atMs < atMs &&
          atMs < (one.reply?.atMs ?? 0) &&
          field(reply?.value, 'Err') === 'ErrWrongGroup',
      ),
    );
  },
  "The reply to a controller's Put is lost.": (run) =>
    accepted(run, /^Put$/).filter(({ to, returned }) => to === 'cfg0' && returned === undefined),
};

export default { behaviors };
