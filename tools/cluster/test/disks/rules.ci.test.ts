import type { Host, NodeId } from '@lockstep/api';
import { expect, test } from 'vitest';
import { simulate, type Cluster } from '../../../simulate/src/index.ts';
import { fence } from '../../src/disks/fence.ts';
import { refuseIncompletePeers } from '../../src/disks/required-rpcs.ts';
import { DISKS, type DisksRpc, type LogStatus } from '../../src/disks/roster.ts';
import { Drives } from './drives.ts';

interface Server {
  /** Makes a call of the log, and returns whether it was handled. */
  reaches(to: NodeId): Promise<boolean>;
  /** Makes a write of the log. */
  write(): Promise<void>;
  copyDisk(number: number): Promise<void>;
  greet(to: NodeId, request: Parameters<DisksRpc['greet']>[0]): Promise<unknown>;
}

/** A group whose logs are played by the script. */
class Group extends Drives {
  readonly logs = new Map<NodeId, LogStatus>();
  /** The RPC that a server lacks from its next boot on. */
  readonly lacks = new Map<NodeId, 'greet' | 'preVote'>();
  /** The peers that each server has last reported as refused. */
  readonly refusals = new Map<NodeId, readonly NodeId[]>();
  readonly cluster: Cluster<Server>;

  constructor(cluster: Cluster<Server>) {
    super();
    this.cluster = cluster;
  }

  /** Restarts servers with the disk of this number. They begin with disk 0. */
  async insert(disk: number, ...ids: readonly NodeId[]): Promise<void> {
    for (const id of ids) this.inserted.set(id, disk);
    this.cluster.crash(...ids);
    this.cluster.restart(...ids);
    await this.cluster.sleep(2_500);
  }

  /** These servers, or all, apply an entry of this term. */
  async apply(term: number, ids = this.cluster.servers): Promise<void> {
    for (const id of ids) this.logs.set(id, { term, appliedTerm: term, isLeader: false });
    await this.cluster.sleep(2_500);
  }

  reaches(from: NodeId, to: NodeId): Promise<boolean> {
    return this.cluster.server(from).reaches(to);
  }

  /** Returns the host of a server's log. */
  async start(machine: Host): Promise<Host> {
    const { id } = machine;
    if (this.lacks.get(id) === 'greet') {
      machine.scope(DISKS).serve({});
      return machine.scope('raft');
    }
    const peers = this.cluster.servers.filter((peer) => peer !== id);
    const { host, roster } = await this.boot(machine, peers);
    const refused = (refusals: readonly NodeId[]): void => void this.refusals.set(id, refusals);
    if (!this.lacks.has(id))
      void refuseIncompletePeers(roster, { peers, pollingLog: host.scope('raft'), refused });
    roster.log = () => this.logs.get(id);
    return fence(host, roster).scope('raft');
  }
}

/** Runs a script on a group that has applied an entry of term 1. */
async function play(
  servers: number,
  script: (group: Group) => Promise<void>,
  intended: readonly string[] = [],
): Promise<void> {
  let group: Group;
  const server = (machine: Host): Server => {
    let log = machine;
    const start = async (): Promise<void> => {
      log = await group.start(machine);
      const poll = group.lacks.has(machine.id) ? {} : { preVote: () => true };
      log.serve({ ping: () => true, ...poll });
    };
    machine.clock.after(
      5,
      () => void start().catch((error: Error) => group.steps.set(machine.id, error.message)),
    );
    return {
      reaches: (to) =>
        log
          .peer<{ ping(n: number): boolean }>(to)
          .ping(0)
          .catch(() => false),
      write: () => log.disk.write({ entry: 1 }),
      copyDisk: (number) => group.copy(machine, number),
      greet: (to, request) => machine.scope(DISKS).peer<DisksRpc>(to).greet(request, { timeoutMs: 5_000 }),
    };
  };
  await simulate({
    server,
    servers,
    seed: 1,
    shrink: false,
    intended,
    script: async (cluster) => {
      group = new Group(cluster);
      await group.apply(1);
      await script(group);
    },
  });
}

test('an empty disk waits until every peer has applied an entry of a term after the highest', () =>
  play(3, async (group) => {
    group.logs.set('n2', { term: 4, appliedTerm: 1, isLeader: false });
    await group.insert(1, 'n3');
    await group.apply(4);
    expect(group.steps.get('n3')).toBe('election');
    group.logs.set('n2', { term: 5, appliedTerm: 4, isLeader: false });
    await group.apply(5, ['n1']);
    expect(group.steps.get('n3')).toBe('election');
    await group.apply(5);
    expect([await group.reaches('n3', 'n1'), await group.reaches('n2', 'n3')]).toEqual([true, true]);
  }));

test.each(['is down', "hasn't loaded its term"])(
  'it waits for a peer that %s, and may hold an old vote',
  (how) =>
    play(5, async (group) => {
      if (how === 'is down') group.cluster.crash('n4');
      else group.logs.delete('n4');
      await group.insert(1, 'n5');
      await group.apply(2, ['n1', 'n2', 'n3']);
      expect(group.steps.get('n5')).toBe('answer n4');
    }),
);

test('it reads the terms only after every peer has shut the lost disk out', () =>
  play(3, async (group) => {
    const inserted = group.insert(1, 'n3');
    while (!['agreement', 'election'].includes(group.steps.get('n3') ?? '')) await group.cluster.sleep(5);
    // The lost disk may still be running elsewhere, and help with this term.
    await Promise.all([group.apply(2), inserted]);
    expect(group.steps.get('n3')).toBe('election');
  }));

test('it reads them again if another disk is replaced meanwhile', () =>
  play(5, async (group) => {
    await group.insert(1, 'n5');
    group.cluster.crash('n4');
    await group.cluster.sleep(500);
    await group.apply(2);
    await group.insert(1, 'n4');
    expect([group.steps.get('n4'), group.steps.get('n5')]).toEqual(['election', 'election']);
    await group.apply(3);
    expect(await group.reaches('n4', 'n5')).toBe(true);
  }));

test('it still waits after a crash, although its peers have accepted it', () =>
  play(3, async (group) => {
    await group.insert(1, 'n3');
    await group.insert(1, 'n3');
    expect(group.steps.get('n3')).toBe('election');
  }));

test('a replaced disk can neither call nor be called, even after all have restarted', () =>
  play(3, async (group) => {
    await group.insert(1, 'n3');
    await group.insert(0, 'n1', 'n2', 'n3');
    expect([await group.reaches('n3', 'n1'), await group.reaches('n1', 'n3')]).toEqual([false, false]);
    expect(group.steps.get('n3')).toBe('shut out');
  }));

test('a peer confirms a new disk only once it has stored it', () =>
  play(3, async (group) => {
    group.cluster.slowDisk('n1', 500);
    await group.cluster.server('n3').greet('n1', { disk: 'n3-1', replaces: 'n3-0' });
    await group.insert(0, 'n1');
    expect(await group.reaches('n3', 'n1')).toBe(false);
  }));

test("of two replacements with one name, only the later takes part, despite the other's late request", () =>
  play(3, async (group) => {
    for (const disk of [1, 2]) {
      await group.insert(disk, 'n3');
      await group.apply(disk + 1);
    }
    await group.cluster.server('n3').greet('n1', { disk: 'n3-1', replaces: 'n3-0' });
    expect(await group.reaches('n3', 'n1')).toBe(true);
    await group.insert(1, 'n3');
    expect(await group.reaches('n3', 'n1')).toBe(false);
  }));

test("a replaced disk can't help a lost server back in, or drive it out later", () =>
  play(3, async (group) => {
    await group.insert(1, 'n3');
    await group.apply(2);
    await group.insert(0, 'n3');
    await group.insert(1, 'n2');
    await group.apply(3);
    expect(group.steps.get('n2')).toBe('agreement');
    await group.insert(1, 'n3');
    await group.insert(2, 'n2');
    await group.apply(4);
    await group.insert(0, 'n3');
    await group.insert(2, 'n2');
    expect(group.steps.get('n2')).toBe('runs');
  }));

test('a lost server that has met a replaced disk rejoins once the right one is back', () =>
  play(3, async (group) => {
    await group.insert(1, 'n3');
    await group.apply(2);
    await group.insert(0, 'n3');
    await group.insert(1, 'n2');
    await group.insert(1, 'n3');
    await group.apply(3);
    expect([group.steps.get('n2'), group.steps.get('n3')]).toEqual(['runs', 'runs']);
  }));

test('the leader falls silent for an election, but not for ever', () =>
  play(3, async (group) => {
    group.logs.set('n1', { term: 1, appliedTerm: 1, isLeader: true });
    await group.insert(1, 'n3');
    expect([await group.reaches('n1', 'n2'), await group.reaches('n2', 'n1')]).toEqual([false, true]);
    await group.cluster.sleep(5_000);
    expect(await group.reaches('n1', 'n2')).toBe(true);
    await group.cluster.sleep(25_000);
    expect(await group.reaches('n1', 'n2')).toBe(false);
    group.logs.set('n1', { term: 2, appliedTerm: 1, isLeader: true });
    expect(await group.reaches('n1', 'n2')).toBe(true);
  }));

test.each([
  [1, 2, false],
  [2, 3, false],
  [2, 3, true],
  [3, 5, false],
  [4, 5, false],
])(
  "%i empty disks of %i don't start, and the old ones can come back (restored: %s)",
  (count, size, mayFound) =>
    play(size, async (group) => {
      const lost = group.cluster.servers.slice(-count);
      group.mayFound = mayFound;
      await group.insert(1, ...lost);
      await group.apply(2);
      for (const id of lost) expect(group.steps.get(id)).toMatch(/^majority/);
      await group.insert(0, ...lost);
      for (const id of lost) expect(await group.reaches(id, 'n1')).toBe(true);
    }),
);

test.each([
  [true, 'runs'],
  [false, 'answer n1'],
])('a bare majority founds a cluster only with the right to (%s)', (mayFound, step) =>
  play(3, async (group) => {
    group.mayFound = mayFound;
    group.cluster.crash('n1');
    await group.insert(1, 'n2', 'n3');
    await group.cluster.sleep(2_500);
    expect(group.steps.get('n2')).toBe(step);
  }),
);

test('one server that knows of its loss keeps all the empty others from starting', () =>
  play(3, async (group) => {
    await group.insert(1, 'n3');
    group.cluster.crash('n1', 'n2');
    // Make n3 accept the new disks first, so that only its loss warns them.
    for (const id of ['n1', 'n2']) {
      group.cluster.slowDisk(id, 1_000);
      group.inserted.set(id, 1);
      group.cluster.restart(id);
      await group.cluster.server(id).greet('n3', { disk: `${id}-1`, replaces: `${id}-0` });
    }
    await group.cluster.sleep(10_000);
    for (const id of ['n1', 'n2']) expect(group.steps.get(id)).toMatch(/^majority/);
  }));

test.each(['has restarted', 'has written'])('a copy is outdated once its original %s', (how) =>
  play(3, async (group) => {
    await group.cluster.server('n3').copyDisk(1);
    if (how === 'has restarted') await group.insert(0, 'n3');
    else await group.cluster.server('n3').write();
    await group.cluster.sleep(500);
    // The witness remembers across its own restart.
    group.cluster.crash('n2');
    await group.insert(0, 'n1');
    await group.insert(1, 'n3');
    expect(group.steps.get('n3')).toBe('awaits n2');
    await group.insert(0, 'n2');
    expect(group.steps.get('n3')).toMatch(/^outdated/);
  }),
);

test('a copy that lacks nothing takes part', () =>
  play(3, async (group) => {
    await group.cluster.server('n3').copyDisk(1);
    await group.cluster.sleep(5_000);
    await group.insert(1, 'n3');
    expect([await group.reaches('n3', 'n1'), await group.reaches('n2', 'n3')]).toEqual([true, true]);
  }));

/** Puts back an old copy of n3, while only n1 knows better, and is down. */
async function deceiveN2(group: Group): Promise<void> {
  await group.cluster.server('n3').copyDisk(1);
  group.cluster.crash('n2');
  await group.insert(0, 'n3');
  group.cluster.crash('n1');
  await group.insert(1, 'n3');
  await group.insert(0, 'n2');
}

test("an old copy can't count past a witness that is down, and is cut off from all when that one returns", () =>
  play(3, async (group) => {
    await deceiveN2(group);
    for (let boots = 0; boots < 5; boots++) await group.insert(1, 'n3');
    expect(await group.reaches('n3', 'n2')).toBe(true);
    await group.insert(0, 'n1');
    expect(group.steps.get('n3')).toBe('outdated, says n1');
    expect([await group.reaches('n3', 'n2'), await group.reaches('n2', 'n3')]).toEqual([false, false]);
  }));

test('a witness that returns never talks to an old copy, even before it has objected', () =>
  play(3, async (group) => {
    await deceiveN2(group);
    group.cluster.restart('n1');
    while (group.steps.get('n3') === 'runs') {
      expect(await group.reaches('n3', 'n1')).toBe(false);
      await group.cluster.sleep(5);
    }
  }));

test('a replacement with other options is refused before it shuts the old disk out', () =>
  play(3, async (group) => {
    group.setup = 'shardkv';
    await group.insert(1, 'n3');
    expect(group.steps.get('n3')).toContain('n1 runs kv, but n3 would run shardkv');
    await group.insert(0, 'n3');
    expect(await group.reaches('n3', 'n1')).toBe(true);
  }));

test.each([
  // A server without `greet` has no fence either.
  ['greet', ['unknown-method in raft.ping']],
  ['preVote', []],
] as const)('a peer without the RPC %s is refused until it is upgraded', (rpc, intended) =>
  play(
    3,
    async (group) => {
      const links = (): Promise<boolean[]> =>
        Promise.all([group.reaches('n1', 'n2'), group.reaches('n2', 'n1'), group.reaches('n2', 'n3')]);
      group.lacks.set('n1', rpc);
      await group.insert(0, 'n1');
      expect(await links()).toEqual([false, false, true]);
      expect(Object.fromEntries(group.refusals)).toEqual({ n2: ['n1'], n3: ['n1'] });
      group.lacks.clear();
      await group.insert(0, 'n1');
      expect(await links()).toEqual([true, true, true]);
    },
    intended,
  ),
);

test('a peer that is down, or has a new disk, is not taken for one that needs an upgrade', () =>
  play(3, async (group) => {
    group.cluster.crash('n1');
    await group.cluster.sleep(5_000);
    await group.insert(1, 'n1');
    await group.apply(2);
    expect([group.refusals.size, await group.reaches('n1', 'n2')]).toEqual([0, true]);
  }));
