/* What the contract and the handout allow the world to do; see `checkBehaviors`. It reads the reference's messages. */
import { NO_GROUP, shardOf } from '@lockstep/api';
import { restartOf, roleAt } from '@lockstep/test-harness/explain';
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import {
  allDown,
  during,
  HOST_BEHAVIORS,
  lasting,
  leaderships,
  observed,
  restoredSnapshots,
} from '../../../test-harness/test/host-behaviors.ts';
import { configurationsIn } from '../src/configurations.ts';
import type { ShardObservation } from '../src/seen.ts';
import { topologyOf } from '../src/settings.ts';

type Run = CountedRun<ShardObservation>;

/** A period in a group's life, such as one phase of a move. `node` is one of its servers. */
interface Phase {
  readonly node: string;
  readonly atMs: number;
  readonly endMs: number;
}

/** How long a phase that has just ended can still matter. */
const AFTER_MS = 1000;

const groupOf = (node: string): string => node.slice(0, -1);
const fieldOf = (value: unknown, name: string): unknown => Reflect.get(Object(value), name);

/** For each subject of these calls: the first that was sent, and the first reply of the kind that ends the matter. */
function exchanges(
  { of }: Run,
  methods: readonly string[],
  subjectOf: (value: unknown) => unknown,
  isLast: (method: string, reply: unknown) => boolean,
) {
  const calls = of('sent').filter(({ method }) => methods.includes(method));
  const groups = Map.groupBy(calls, ({ node, to, value }) =>
    JSON.stringify([groupOf(node), groupOf(to), subjectOf(value)]),
  );
  return [...groups.values()].flatMap(([first, ...later]) => {
    const last = [first, ...later].find(
      (call) => call?.returned?.isInTime === true && isLast(call.method, call.reply?.value),
    );
    return first && last?.returned
      ? { value: first.value, from: first.node, to: first.to, atMs: first.atMs, endMs: last.returned.atMs }
      : [];
  });
}

const moves = (run: Run) =>
  exchanges(
    run,
    ['announce', 'install'],
    (value) => [fieldOf(value, 'shard'), fieldOf(value, 'hop')],
    (method, reply) => fieldOf(reply, 'welcome') === (method === 'install' ? 'wanted' : 'known'),
  );
const transactions = (run: Run) =>
  exchanges(
    run,
    ['prepare', 'settle'],
    (value) => fieldOf(value, 'id'),
    (method, reply) => method === 'settle' && fieldOf(reply, 'kind') === 'told',
  );

const PHASES: Readonly<Record<string, (run: Run) => Phase[]>> = {
  'while its group gives a shard away': (run) => moves(run).map((move) => ({ ...move, node: move.from })),
  'while its group waits for a shard': (run) => moves(run).map((move) => ({ ...move, node: move.to })),
  'just after its group has given a shard away': (run) =>
    moves(run).map(({ from, endMs }) => ({ node: from, atMs: endMs, endMs: endMs + AFTER_MS })),
  'just after its group has got a shard': (run) =>
    moves(run).map(({ to, endMs }) => ({ node: to, atMs: endMs, endMs: endMs + AFTER_MS })),
  'while its group coordinates a transaction': (run) =>
    transactions(run).map((one) => ({ ...one, node: one.from })),
  'while its group takes part in a transaction': (run) =>
    transactions(run).map((one) => ({ ...one, node: one.to })),
};

const EVENTS: Readonly<Record<string, (run: Run) => readonly { node: string; atMs: number }[]>> = {
  'A leader crashes': (run) => endsOfLeaders(run, true),
  'A leader is deposed': (run) => endsOfLeaders(run, false),
  'A server restarts from a snapshot that it took': restoredSnapshots,
  'A server gets a snapshot': ({ of }) =>
    of('received').filter(({ call }) => call.method === 'installSnapshot'),
};

function endsOfLeaders(run: Run, hasCrashed: boolean) {
  return leaderships(run, observed(run, 'status')).flatMap((one) =>
    one.hasCrashed === hasCrashed ? { node: one.node, atMs: one.endMs } : [],
  );
}

const inEachPhase = Object.entries(EVENTS).flatMap(([event, momentsOf]) =>
  Object.entries(PHASES).map(([phase, periodsOf]) => {
    const count = (run: Run) => {
      const moments = momentsOf(run);
      const periods = moments.length === 0 ? [] : periodsOf(run);
      return moments.filter(
        (one) =>
          during(
            periods.filter(({ node }) => groupOf(node) === groupOf(one.node)),
            [one],
          ).length > 0,
      );
    };
    return [`${event} ${phase}.`, count] as const;
  }),
);

/** A period in which a shard moves, or one of its keys is locked. */
interface Hold extends Phase {
  readonly shard: unknown;
  readonly key?: string;
}

/** Something that happens to a key, a shard or a group. */
interface Event {
  readonly atMs: number;
  readonly meets: (hold: Hold) => boolean;
}

/** The share of one shard in a transaction, as the reference sends it. */
interface Part {
  readonly shard: number;
  readonly reads: readonly string[];
  readonly writes: readonly { readonly key: string }[];
}

/** A lock lasts from a shard's vote until the shard gets the decision. */
function locks({ of }: Run, isWrite: boolean): Hold[] {
  const idOf = (value: unknown): string => JSON.stringify(fieldOf(value, 'id'));
  const decided = new Map<string, number>();
  for (const { call, atMs } of of('received').toReversed())
    if (call.method === 'settle')
      for (const shard of fieldOf(call.value, 'shards') as number[])
        decided.set(`${idOf(call.value)} ${shard}`, atMs);
  return of('sent').flatMap(({ method, value, reply }) => {
    if (method !== 'prepare' || reply === undefined) return [];
    return (fieldOf(value, 'parts') as Part[]).flatMap(({ shard, reads, writes }, i) => {
      if (fieldOf(fieldOf(fieldOf(reply.value, 'votes'), `${i}`), 'kind') !== 'prepared') return [];
      const written = writes.map(({ key }) => key);
      const period = {
        node: reply.node,
        atMs: reply.atMs,
        endMs: decided.get(`${idOf(value)} ${shard}`) ?? 0,
      };
      return (isWrite ? written : reads.filter((key) => !written.includes(key))).map((key) => ({
        ...period,
        shard,
        key,
      }));
    });
  });
}

const handovers = (run: Run): Hold[] =>
  moves(run).map((move) => ({ ...move, node: move.from, shard: fieldOf(move.value, 'shard') }));

const HOLDS: Readonly<Record<string, (run: Run) => Hold[]>> = {
  'a read lock': (run) => locks(run, false),
  'a write lock': (run) => locks(run, true),
  'a handover': handovers,
};

/** Returns each use of a key by a clerk, with its kind. */
function uses(run: Run): { atMs: number; key: string; kind: string }[] {
  return observed(run, 'called').flatMap(({ input, atMs }) => {
    if (input.op !== 'transact') return { atMs, key: input.key, kind: `A clerk's ${input.op}` };
    const all = [
      ...input.reads.map((key) => ({ key, use: 'read' })),
      ...input.writes.map(({ key, version }) => ({
        key,
        use: version === undefined ? 'write' : 'condition',
      })),
    ];
    const width = new Set(all.map(({ key }) => shardOf(key))).size > 1 ? 'several shards' : 'one shard';
    return all.map(({ key, use }) => ({ atMs, key, kind: `A ${use} in a transaction on ${width}` }));
  });
}

const USES = [
  ...['get', 'put', 'append', 'put-if'].map((op) => `A clerk's ${op}`),
  ...['read', 'write', 'condition'].flatMap((use) =>
    ['one shard', 'several shards'].map((width) => `A ${use} in a transaction on ${width}`),
  ),
];

const pairs = Object.entries(HOLDS).flatMap(([held, holdsOf]) => {
  const pair = (name: string, eventsOf: (run: Run) => Event[]) => {
    const count = (run: Run): Event[] => {
      const holds = holdsOf(run);
      return eventsOf(run).filter(({ atMs, meets }) =>
        holds.some((hold) => hold.atMs < atMs && atMs < hold.endMs && meets(hold)),
      );
    };
    return [name, count] as const;
  };
  const operations = USES.map((use) =>
    pair(`${use} meets ${held}.`, (run) =>
      uses(run)
        .filter(({ kind }) => kind === use)
        .map(({ atMs, key }) => ({
          atMs,
          meets: (hold) => hold.shard === shardOf(key) && (hold.key ?? key) === key,
        })),
    ),
  );
  // The phases above already pair the faults with handovers.
  if (holdsOf === handovers) return operations;
  const faults = Object.entries(EVENTS).map(([event, momentsOf]) =>
    pair(`${event} while its group has ${held}.`, (run) =>
      momentsOf(run).map(({ node, atMs }) => ({
        atMs,
        meets: (hold) => groupOf(hold.node) === groupOf(node),
      })),
    ),
  );
  const moved = pair(`A shard moves with ${held}.`, (run) =>
    handovers(run).map(({ atMs, shard }) => ({ atMs, meets: (hold) => hold.shard === shard })),
  );
  return [...operations, ...faults, moved];
});

const changes = (run: Run) =>
  lasting(observed(run, 'asked'), observed(run, 'told')).filter(
    ({ input, endMs }) => input.op !== 'query' && endMs < Infinity,
  );
const groupsOf = ({ servers, settings }: Run) => topologyOf(servers, settings).groups;

const behaviors: Behaviors<ShardObservation> = {
  ...HOST_BEHAVIORS,
  ...Object.fromEntries([...inEachPhase, ...pairs]),
  'A group has one server.': (run) => groupsOf(run)[0]?.servers.length === 1,
  'All servers of a group are down at once.': (run) =>
    groupsOf(run).some(({ servers }) => allDown(run, servers) > 0),
  "The controller's leader crashes during a change.": (run) =>
    during(
      changes(run),
      endsOfLeaders(run, true).filter(({ node }) => run.servers.includes(node)),
    ),
  'A server of the controller restarts from a snapshot.': (run) =>
    restoredSnapshots(run).filter(({ node }) => run.servers.includes(node)),
  'A server restarts from a snapshot that it took while no group existed.': (run) =>
    restoredSnapshots(run).filter(({ node, atMs }) => {
      const replies = run.of('replied').filter((one) => one.call.node === node && one.atMs <= atMs);
      const known = replies.flatMap(({ value }) => configurationsIn(value)).at(-1);
      return known !== undefined && known.number > 0 && known.shards.includes(NO_GROUP);
    }),
  'A duplicate from an earlier handover reaches a restarted leader before it can commit anything.': (run) =>
    run.of('received').filter(({ node, atMs, call }) => {
      if (call.method !== 'install' || (call.received?.atMs ?? atMs) === atMs) return false;
      const role = roleAt(run, node, atMs);
      if (role?.isLeader !== true || restartOf(run, node, call.atMs, atMs) === undefined) return false;
      const writes = run.of('wrote').filter((one) => one.node === node && one.atMs >= role.atMs);
      return writes.every(({ durableMs = Infinity }) => durableMs > atMs);
    }),
  'A change is made while a shard moves.': (run) => during(moves(run), changes(run)),
  'A shard moves during a transaction.': (run) =>
    during(
      transactions(run),
      moves(run).map(({ from, atMs }) => ({ node: from, atMs })),
    ),
  'An administrator restarts.': ({ of }) => of('crash').filter(({ node }) => node.startsWith('admin')),
  'A client restarts.': ({ of }) => of('crash').filter(({ node }) => node.startsWith('c')),
};

export default { behaviors };
