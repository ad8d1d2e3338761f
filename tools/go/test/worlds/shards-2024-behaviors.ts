/* What MIT's handout allows in the sharded store up to 2024. In the example, the old owner sends the shard. */
import type { Behaviors } from '@lockstep/test-harness/suite';
import { groupOf } from '@lockstep/lab-reshard/names';
import { SHARDS } from './shards-behaviors.ts';
import {
  accepted,
  calls,
  field,
  hasRestartedSince,
  retries,
  snapshotRestarts,
  type Call,
  type Run,
} from './shared.ts';

/** The field of a request by which the example's controller knows each change. */
const CHANGES = { Join: 'Joining', Leave: 'Leaving', Move: 'Gid' };

const handovers = (run: Run): Call[] => accepted(run, /Receive/);
const isSameShard = (a: Call, b: Call): boolean => field(a.value, 'Shard') === field(b.value, 'Shard');
const numberOf = ({ value }: Call): number => Number(field(value, 'Num'));

/** Lists the writes that were executed, with their next retries. */
function repeated(run: Run, method: string): [Call, Call][] {
  return retries(
    accepted(run, /Serve/).filter(
      ({ node, value }) => node.startsWith('c') && field(value, 'Method') === method,
    ),
  );
}

/** Lists the handovers that their receiver had already accepted, each with the first. */
function secondHandovers(run: Run): [Call, Call][] {
  const all = handovers(run);
  return all.flatMap((call): [Call, Call][] => {
    const first = all.find((one) => isSameShard(one, call) && numberOf(one) === numberOf(call));
    return first === undefined || first === call ? [] : [[first, call]];
  });
}

/** Lists the retries of a change that the controller had executed before another clerk's change. */
function overtaken(run: Run, change: string): unknown[] {
  const all = run
    .of('sent')
    .filter(
      ({ node, to, received }) =>
        groupOf(node) === undefined && to.startsWith('cfg') && received !== undefined,
    );
  const has = ({ value }: Call, name: string): boolean => Boolean(field(value, name));
  const changes = all.filter((call) => Object.values(CHANGES).some((name) => has(call, name)));
  return retries(changes.filter((call) => has(call, change))).filter(
    ([earlier, retry]) =>
      earlier.returned === undefined &&
      changes.some(({ node, atMs }) => node !== retry.node && atMs > earlier.atMs && atMs < retry.atMs),
  );
}

const behaviors: Behaviors<unknown> = {
  ...SHARDS,
  ...Object.fromEntries(
    Object.entries(CHANGES).map(([change, name]) => [
      `Another change comes between a ${change} and its retry.`,
      (run: Run) => overtaken(run, name),
    ]),
  ),
  'An empty shard moves.': (run) =>
    handovers(run).filter(({ value }) => Object.keys(field(value, 'Values') ?? {}).length === 0),
  'A Put replaces a value.': (run) =>
    accepted(run, /Serve/).filter(
      ({ value, reply }, i, all) =>
        field(value, 'Method') === 'Put' &&
        reply !== undefined &&
        all
          .slice(0, i)
          .some(
            (one) =>
              field(one.value, 'Method') === 'Append' &&
              field(one.value, 'Key') === field(value, 'Key') &&
              field(one.value, 'Clerk') !== field(value, 'Clerk'),
          ),
    ),
  ...Object.fromEntries(
    ['Put', 'Append'].flatMap((method) => [
      [
        `An executed ${method} is retried at the next owner.`,
        (run: Run) => repeated(run, method).filter(([a, b]) => groupOf(a.to) !== groupOf(b.to)),
      ],
      [
        `An executed ${method} is retried after a restart from a snapshot.`,
        (run: Run) =>
          repeated(run, method).filter(([earlier, retry]) =>
            snapshotRestarts(run).some(
              ({ node, atMs }) => node === retry.to && atMs > earlier.atMs && atMs < retry.atMs,
            ),
          ),
      ],
    ]),
  ),
  'A shard arrives again.': secondHandovers,
  'A shard arrives again after its new owner has restarted from a snapshot.': (run) =>
    secondHandovers(run).filter(([first, call]) => hasRestartedSince(run, call, first.atMs)),
  'The old owner restarts from a snapshot before its shard is acknowledged.': (run) =>
    secondHandovers(run).filter(([first, call]) =>
      hasRestartedSince(run, { ...call, to: call.node }, first.atMs),
    ),
  'A shard arrives again after it has moved on.': (run) =>
    calls(run, /Receive/).filter(
      (call) =>
        call.received !== undefined &&
        handovers(run).some(
          (one) => isSameShard(one, call) && numberOf(one) > numberOf(call) && one.atMs < call.atMs,
        ),
    ),
};

export default { behaviors };
