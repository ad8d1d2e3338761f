import type { NodeId, RaftStatus } from '@lockstep/api';
import { describe, expect, test } from 'vitest';
import { createPaxos } from '../../../libs/paxos/src/index.ts';
import { createRaft, type LogFactory } from '../../../libs/raft/src/index.ts';
import { createZab } from '../../../libs/zab/src/index.ts';
import { compose, simulate, uniformDelay, type Cluster, type NetworkModel } from '../src/index.ts';

const LOGS = Object.entries({ Raft: createRaft, Paxos: createPaxos, Zab: createZab });

type Version = 'preVote' | 'plain';

interface Server {
  readonly id: NodeId;
  readonly applied: unknown[];
  status(): RaftStatus;
  start(command: string): void;
  /** Takes effect at the next boot. */
  install(version: Version): Promise<void>;
}

/** Three servers, and the switches that a script can set. */
interface Scene {
  readonly cluster: Cluster<Server>;
  /** The first leader, and its two followers. */
  readonly ids: readonly [leader: NodeId, a: NodeId, b: NodeId];
  /** These servers never time out, so another one has to win. */
  readonly passive: Set<NodeId>;
  /** These servers get no requests, but they do get the replies to their own. */
  readonly uncalled: Set<NodeId>;
}

async function play(
  create: LogFactory,
  first: Version,
  script: (scene: Scene) => Promise<void>,
): Promise<void> {
  const switches = {
    passive: new Set<NodeId>(),
    uncalled: new Set<NodeId>(),
  };
  const dropsRequests: NetworkModel = {
    name: 'lost requests',
    request: (fate, { to }) => void (fate.lost ||= switches.uncalled.has(to)),
    reply: () => undefined,
    unreachable: () => undefined,
  };
  await simulate({
    seeds: 3,
    shrink: false,
    network: compose(uniformDelay(1, 10), dropsRequests),
    async server(host, servers): Promise<Server> {
      const version = (await host.disk.read<Version>('version')) ?? first;
      const applied: unknown[] = [];
      const log = await create(
        host.scope('log'),
        servers.filter((id) => id !== host.id),
        (message) => void applied.push(message.kind === 'command' && message.command),
        { preVote: version === 'preVote', graceMs: () => (switches.passive.has(host.id) ? Infinity : 0) },
      );
      return {
        id: host.id,
        applied,
        status: () => log.status(),
        start: (command) => void log.start(command),
        install: (next) => host.disk.write({ version: next }),
      };
    },
    async script(cluster) {
      for (const servers of Object.values(switches)) servers.clear();
      await cluster.sleep(1_000);
      const leader = await commit(cluster, 'first');
      const [a = '', b = ''] = cluster.servers.filter((id) => id !== leader);
      await script({ cluster, ids: [leader, a, b], ...switches });
    },
  });
}

/** Waits until a leader has committed the command on all running servers, and returns that leader. */
async function commit(cluster: Cluster<Server>, command: string): Promise<NodeId> {
  let leader = '';
  await cluster.until('all follow one leader', ({ servers }) => {
    leader = servers.find((server) => server.status().isLeader)?.id ?? '';
    return servers.every((server) => server.status().leaderHint === leader);
  });
  await cluster.server(leader).start(command);
  await cluster.until(`all apply ${command}`, ({ servers }) =>
    servers.every(({ applied }) => applied.includes(command)),
  );
  return leader;
}

async function termOf(cluster: Cluster<Server>, id: NodeId): Promise<number> {
  return (await cluster.server(id).status()).term;
}

/** From now on, the run fails if any server starts a term. */
async function forbidElections({ cluster, ids: [leader] }: Scene): Promise<void> {
  const term = await termOf(cluster, leader);
  cluster.invariant('the term stays', ({ servers }) =>
    servers.every((server) => server.status().term === term),
  );
}

// etcd's issue 8243.
describe.each(LOGS)('%s, if the only server that can win is in an earlier term', (_, create) => {
  test('elects that server at its first attempt', () =>
    play(create, 'preVote', async ({ cluster, ids: [leader, behind, ahead], passive }) => {
      const early = await termOf(cluster, behind);
      cluster.crash(behind);
      for (let election = 0; election < 4; election++) {
        cluster.crash(leader, ahead);
        cluster.restart(leader, ahead);
        await cluster.until('a leader', ({ servers }) => servers.some((server) => server.status().isLeader));
      }
      const late = await termOf(cluster, ahead);
      expect(late).toBeGreaterThan(early + 3);

      passive.add(ahead);
      cluster.crash(leader, ahead);
      cluster.restart(behind, ahead);
      cluster.invariant('no hopeless term', ({ servers }) =>
        servers.map((server) => server.status().term).every((term) => term === early || term >= late),
      );
      expect(await commit(cluster, 'second')).toBe(behind);
    }));
});

// etcd's issue 8501.
describe.each(LOGS)('%s, if only some servers have the option', (_, create) => {
  test.each<[Version, Version]>([
    ['preVote', 'plain'],
    ['plain', 'preVote'],
  ])('elects a server of version %s with the vote of one of version %s', (winning, voting) =>
    play(create, voting, async ({ cluster, ids: [leader, winner, voter], passive }) => {
      await cluster.server(winner).install(winning);
      passive.add(voter);
      cluster.crash(leader, winner);
      cluster.restart(winner);
      expect(await commit(cluster, 'second')).toBe(winner);
    }),
  );

  test('commits at every step of an upgrade', () =>
    play(create, 'plain', async ({ cluster, ids: [leader, first, last], passive }) => {
      // So the first upgraded server replaces the leader, and needs a plain server's vote.
      passive.add(last);
      for (const id of [first, leader, last]) {
        await cluster.server(id).install('preVote');
        cluster.crash(id);
        await commit(cluster, `without ${id}`);
        cluster.restart(id);
        await commit(cluster, `with ${id}`);
      }
    }));
});

// Redpanda's issue 2048.
describe.each(LOGS)('%s, while its leader is alive', (_, create) => {
  test("gets no yes from a follower, even right after that follower's restart", () =>
    play(create, 'preVote', async (scene) => {
      const { cluster, ids } = scene;
      const [leader, asker, follower] = ids;
      await forbidElections(scene);
      cluster.cutLink(leader, asker);
      await cluster.repeat(8_000, async () => {
        await cluster.sleep(800);
        cluster.crash(follower);
        await cluster.sleep(300);
        cluster.restart(follower);
      });
    }));

  test('gets no yes from the leader itself', () =>
    play(create, 'preVote', async (scene) => {
      await forbidElections(scene);
      scene.uncalled.add(scene.ids[1]);
      await scene.cluster.sleep(3_000);
    }));

  test('ignores a yes that arrives after the leader is back', () =>
    play(create, 'preVote', async (scene) => {
      const { cluster, ids, passive } = scene;
      const [leader, asker, follower] = ids;
      await forbidElections(scene);
      passive.add(follower).add(leader);
      cluster.partition(leader);
      const yes = await cluster.hold<{ wouldVote?: boolean; isLoyal?: boolean }>({
        from: follower,
        to: asker,
        where: ({ wouldVote, isLoyal }) => wouldVote === true || isLoyal === false,
      });
      cluster.heal();
      cluster.cutLink(asker, follower);
      await cluster.sleep(150);
      cluster.heal();
      yes.deliver();
      await cluster.sleep(1_000);
    }));
});
