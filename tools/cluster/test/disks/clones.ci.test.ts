import type { Host, NodeId } from '@lockstep/api';
import { expect, test } from 'vitest';
import { simulate, type Cluster } from '../../../simulate/src/index.ts';
import type { Roster } from '../../src/disks/roster.ts';
import { Drives } from './drives.ts';

const ORIGINAL = 0;
const COPY = 1;
const SECOND_COPY = 2;
const EMPTY = 3;

/** Long enough for a call to a stopped server to time out, and for the others to compare their views. */
const SETTLE_MS = 1_500;

interface Server {
  copyDisk(number: number): Promise<void>;
}

/** A group that has run once. Each server has two copies of its disk from that time. */
class Group extends Drives {
  readonly rosters = new Map<NodeId, Roster>();
  /** The term in which all logs have applied an entry. */
  term = 1;
  readonly cluster: Cluster<Server>;

  constructor(cluster: Cluster<Server>) {
    super();
    this.cluster = cluster;
  }

  /** Stops all servers, and runs these on the same copy. Each start raises their marks. */
  async run(disk: number, starts = 1, ids = this.cluster.servers): Promise<void> {
    for (let n = 0; n < starts; n++) {
      this.stop();
      await this.start(disk, ...ids);
    }
  }

  /** Stops all servers, and starts them one after another. Only `copied` get their copies. */
  async meet(order: readonly NodeId[], copied: readonly NodeId[]): Promise<void> {
    this.stop();
    for (const id of order) await this.start(copied.includes(id) ? COPY : ORIGINAL, id);
  }

  async start(disk: number, ...ids: readonly NodeId[]): Promise<void> {
    this.stop(ids);
    for (const id of ids) this.inserted.set(id, disk);
    this.cluster.restart(...ids);
    await this.cluster.sleep(SETTLE_MS);
  }

  /** Gives a running server an empty disk, and lets it rejoin. */
  async replace(id: NodeId): Promise<void> {
    await this.start(EMPTY, id);
    this.term++;
    await this.cluster.sleep(SETTLE_MS);
    expect(this.steps.get(id)).toBe('runs');
  }

  stop(ids = this.cluster.servers): void {
    for (const id of ids) {
      if (this.cluster.isUp(id)) this.cluster.crash(id);
      this.rosters.delete(id);
    }
  }

  /** Returns the peers that a server's log may talk to, or the reason why there are none. */
  stateOf(id: NodeId): string | undefined {
    if (this.steps.get(id) === 'shut out') return 'shut out';
    const peers = [...(this.rosters.get(id)?.checkedBy ?? [])];
    return peers.length > 0 ? `with ${peers.toSorted().join()}` : this.steps.get(id);
  }

  states(...ids: readonly NodeId[]): (string | undefined)[] {
    return ids.map((id) => this.stateOf(id));
  }
}

async function play(servers: number, script: (group: Group) => Promise<void>): Promise<void> {
  let group: Group;
  const server = (machine: Host): Server => {
    const boot = async (): Promise<void> => {
      const peers = group.cluster.servers.filter((peer) => peer !== machine.id);
      const { roster } = await group.boot(machine, peers);
      roster.log = () => ({ term: group.term, appliedTerm: group.term, isLeader: false });
      group.rosters.set(machine.id, roster);
    };
    // The script must have begun before a server looks for its disk.
    machine.clock.after(5, () => void boot());
    return { copyDisk: (number) => group.copy(machine, number) };
  };
  await simulate({
    server,
    servers,
    seed: 1,
    shrink: false,
    script: async (cluster) => {
      group = new Group(cluster);
      await cluster.sleep(SETTLE_MS);
      for (const id of cluster.servers)
        for (const disk of [COPY, SECOND_COPY]) await cluster.server(id).copyDisk(disk);
      await script(group);
    },
  });
}

const ORDERS_OF_THREE = ['123', '132', '213', '231', '312', '321'];
const ORDERS_OF_FIVE = ['12345', '45123', '14253', '41235'];
const STARTS_OF_CLONE = { behind: 1, level: 2, ahead: 4 };

function serversIn(order: string): NodeId[] {
  return Array.from(order, (digit) => `n${digit}`);
}

function clonesIn(orders: readonly string[]): [progress: string, order: string, starts: number][] {
  return Object.entries(STARTS_OF_CLONE).flatMap(([progress, starts]) =>
    orders.map((order): [string, string, number] => [progress, order, starts]),
  );
}

test.each(clonesIn(ORDERS_OF_THREE))(
  'two servers go on without one from a clone that is %s, in the order %s',
  (_, order, starts) =>
    play(3, async (group) => {
      await group.run(COPY, starts);
      await group.run(ORIGINAL, 2);
      await group.meet(serversIn(order), ['n2']);
      expect(group.states('n1', 'n2', 'n3')).toEqual(['with n3', 'stuck, forked from n1,n3', 'with n1']);
    }),
);

test.each(clonesIn(ORDERS_OF_FIVE))(
  'three servers go on without two from a clone that is %s, in the order %s',
  (_, order, starts) =>
    play(5, async (group) => {
      await group.run(COPY, starts);
      await group.run(ORIGINAL, 2);
      await group.meet(serversIn(order), ['n4', 'n5']);
      expect(group.states('n1', 'n2', 'n3')).toEqual(['with n2,n3', 'with n1,n3', 'with n1,n2']);
      expect(group.states('n4', 'n5')).toEqual(Array(2).fill('stuck, forked from n1,n2,n3'));
    }),
);

test.each(ORDERS_OF_THREE)(
  "a server that was down since the cloning isn't taken for an old copy, in the order %s",
  (order) =>
    play(3, async (group) => {
      await group.run(COPY);
      await group.run(ORIGINAL, 1, ['n1', 'n2']);
      await group.meet(serversIn(order), ['n2']);
      expect(group.states('n1', 'n2', 'n3')).toEqual(['with n3', 'stuck, forked from n1', 'with n1']);
      expect(group.behind.get('n3-0') ?? []).toEqual([]);
    }),
);

test.each(ORDERS_OF_THREE)('two clones stop if the third server fits both, in the order %s', (order) =>
  play(3, async (group) => {
    for (const disk of [COPY, ORIGINAL]) await group.run(disk, 1, ['n1', 'n2']);
    await group.meet(serversIn(order), ['n2']);
    expect(group.states('n1', 'n2')).toEqual(['stuck, forked from n2', 'stuck, forked from n1']);
  }),
);

test.each(ORDERS_OF_THREE)('one old copy gives way to the others, in the order %s', (order) =>
  play(3, async (group) => {
    await group.run(ORIGINAL);
    await group.meet(serversIn(order), ['n2']);
    expect(group.states('n1', 'n3')).toEqual(['with n3', 'with n1']);
    expect(group.stateOf('n2')).toMatch(/^outdated/);
  }),
);

test.each([
  ...ORDERS_OF_THREE.map((order) => [order, 'n1,n2', 'n3']),
  ...ORDERS_OF_FIVE.map((order) => [order, 'n1,n2,n3', 'n4,n5']),
])('a majority of old copies stops although it has run alone, in the order %s', (order, old, witnesses) =>
  play(order.length, async (group) => {
    const copied = old.split(',');
    await group.run(ORIGINAL);
    await group.run(COPY, 3, copied);
    await group.meet(serversIn(order), copied);
    for (const id of copied) expect(group.stateOf(id)).toBe(`stuck behind ${witnesses}`);
  }),
);

test('old copies stay stopped while their witness is down or empty, until the newest folders are back', () =>
  play(3, async (group) => {
    await group.run(ORIGINAL);
    await group.meet(['n1', 'n2', 'n3'], ['n1', 'n2']);
    await group.run(COPY, 1, ['n1', 'n2']);
    expect(group.states('n1', 'n2')).toEqual(['awaits n3', 'awaits n3']);
    await group.start(EMPTY, 'n3');
    expect(group.states('n1', 'n2')).toEqual(['stuck behind n3', 'stuck behind n3']);
    await group.run(ORIGINAL);
    expect(group.states('n1', 'n2', 'n3')).toEqual(['with n2,n3', 'with n1,n3', 'with n1,n2']);
  }));

test('servers of three clones all stop', () =>
  play(3, async (group) => {
    for (const disk of [SECOND_COPY, COPY, ORIGINAL]) await group.run(disk);
    group.stop(['n2', 'n3']);
    await group.start(COPY, 'n2');
    await group.start(SECOND_COPY, 'n3');
    expect(group.states('n1', 'n2', 'n3')).toEqual(
      ['n2,n3', 'n1,n3', 'n1,n2'].map((others) => `stuck, forked from ${others}`),
    );
  }));

test('running servers outlast a folder from a clone, and take the right one back', () =>
  play(3, async (group) => {
    await group.run(COPY, 4);
    await group.run(ORIGINAL);
    await group.start(COPY, 'n2');
    expect(group.states('n1', 'n3')).toEqual(['with n3', 'with n1']);
    await group.start(ORIGINAL, 'n2');
    expect(group.states('n1', 'n2', 'n3')).toEqual(['with n2,n3', 'with n1,n3', 'with n1,n2']);
  }));

test.each(['n1', 'n2'])('two servers go on without a clone from before %s got a new disk', (replaced) =>
  play(3, async (group) => {
    await group.run(COPY, 4);
    await group.run(ORIGINAL);
    await group.replace(replaced);
    await group.start(COPY, 'n2');
    expect(group.states('n1', 'n3')).toEqual(['with n3', 'with n1']);
  }),
);

test("an old copy doesn't shut out a disk that is newer than itself", () =>
  play(3, async (group) => {
    await group.run(ORIGINAL);
    await group.replace('n1');
    group.stop(['n1']);
    await group.start(COPY, 'n2');
    await group.start(EMPTY, 'n1');
    expect(group.states('n1', 'n2', 'n3')).toEqual(['with n3', 'outdated, says n1', 'with n1']);
  }));
