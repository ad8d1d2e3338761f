/* For each lab, runs with crashes and restarts in which every message is slow. */
import type { ShardClerk } from '@lockstep/api';
import { compose, limitedBandwidth, uniformDelay, type NetworkModel } from '@lockstep/simulator/faults';
import * as dynamo from '../../../labs/dynamo/src/test.ts';
import * as kv from '../../../labs/kv/src/test.ts';
import * as mapreduce from '../../../labs/mapreduce/src/test.ts';
import * as paxos from '../../../labs/paxos/src/test.ts';
import * as primaryBackup from '../../../labs/primary-backup/src/test.ts';
import { REPAIR_MS } from '../../../labs/primary-backup/suite/shared/redundancy.ts';
import * as raft from '../../../labs/raft/src/test.ts';
import * as shardkv from '../../../labs/shardkv/src/test.ts';
import * as zab from '../../../labs/zab/src/test.ts';

/** A lab's runs over slow links. */
export interface Scenario {
  /** The longest delay of a message that the lab's limits.md allows, in ms. */
  readonly slowestMs: number;
  /** Declares the tests, with this delay for every message. */
  declare(delayMs: number): void;
}

const { expect } = raft;
const steady = (delayMs: number): NetworkModel => uniformDelay(delayMs, delayMs);

async function replaceLeaders(cluster: raft.Cluster): Promise<void> {
  await cluster.agree('first');
  const leader = await cluster.waitForLeader();
  cluster.crash(leader);
  // That's enough for a snapshot, which the former leader then needs.
  for (let i = 0; i < 22; i++) await cluster.agree(`entry ${i}`);
  cluster.restart(leader);
  await cluster.agree('on all', 3);
  cluster.crash('n1', 'n2', 'n3');
  cluster.restart('n1', 'n2', 'n3');
  await cluster.agree('last', 3);
}

function consensus({ test }: typeof raft | typeof paxos | typeof zab): Scenario {
  const settings = { snapshots: true };
  return {
    slowestMs: 150,
    declare: (delayMs) =>
      test('replaces its leaders', { network: steady(delayMs), settings }, replaceLeaders),
  };
}

function declareKv(delayMs: number): void {
  for (const reads of ['log', 'index', 'lease'] as const) {
    const options = { network: steady(delayMs), settings: { reads, maxLogBytes: 200 } };
    kv.test(`serves a clerk with ${reads} reads`, options, async (cluster) => {
      const clerk = cluster.clerk();
      await cluster.waitForLeader();
      for (const value of ['a', 'b', 'c']) {
        await clerk.append('x', value);
        const leader = await cluster.waitForLeader();
        cluster.crash(leader);
        await cluster.waitForLeader();
        expect((await clerk.get('x')).value).toContain(value);
        cluster.restart(leader);
      }
    });
  }
}

/** The limits are tighter within a group, and to and from the controller. */
function shardLinks(delayMs: number): NetworkModel {
  const siteOf = (node: string): string => (node.startsWith('n') ? 'controller' : node.slice(0, 2));
  const refine: NetworkModel['request'] = (fate, { from, to }) => {
    const sites = [siteOf(from), siteOf(to)];
    const limitMs = sites[0] === sites[1] ? 75 : sites.includes('controller') ? 40 : delayMs;
    fate.delayUs += 1000 * Math.min(delayMs, limitMs);
  };
  return { ...steady(delayMs), request: refine, reply: refine };
}

function declareShardKv(delayMs: number): void {
  const options = { network: shardLinks(delayMs), settings: { groups: 2, clients: 2 } };
  const write = (clerk: ShardClerk, value: string): Promise<unknown> =>
    clerk.transact(
      ['x', 'y'],
      ['x', 'y'].map((key) => ({ key, value: `${key} ${value}` })),
    );
  shardkv.test('moves shards and commits transactions across groups', options, async (cluster) => {
    const clerk = cluster.clerk('c1', { withinMs: 20_000 });
    await cluster.join(1);
    await clerk.put('x', 'first');
    await cluster.join(2);
    await cluster.place({ x: 1, y: 2 });
    await write(clerk, 'before');
    for (const { id, servers } of cluster.groups) {
      const leader = await cluster.waitForLeader(servers);
      cluster.crash(leader);
      await write(clerk, `without a leader of ${id}`);
      cluster.restart(leader);
    }
    const rival = cluster.clerk('c2', { withinMs: 20_000 });
    await Promise.all([write(clerk, 'conflict'), write(rival, 'rival')]);
    await write(clerk, 'after');
    cluster.crash(await cluster.waitForLeader());
    await cluster.leave(1);
    expect((await clerk.get('x')).value).toBe('x after');
  });
}

function declareDynamo(delayMs: number): void {
  const network = steady(delayMs);
  const missWrites = async (cluster: dynamo.Cluster): Promise<void> => {
    const keys = ['a', 'b', 'c', 'd'];
    await cluster.ready();
    cluster.crash('n3');
    for (const key of keys) await cluster.put('n1', key, await cluster.read('n2', key));
    cluster.restart('n3');
    await cluster.settle(keys);
    for (const key of keys) expect((await cluster.read('n3', key))?.values.length).toBe(1);
  };
  dynamo.test('repairs a replica', { network }, missWrites);
  dynamo.test('reaches quorums', { network, servers: 5, settings: { copies: 3, quorum: 2 } }, missWrites);
}

function declareMapReduce(delayMs: number): void {
  // A round trip may take a quarter of the worker timeout.
  const job = { reduceTasks: 2, workerTimeoutMs: 8 * delayMs };
  const inputs = ['to be', 'or not', 'to be'].map((words, i) => ({
    path: `in/${i}`,
    text: `${i} ${words}\n`,
  }));
  mapreduce.test('finishes a job', { network: steady(delayMs) }, async (cluster) => {
    cluster.post({ app: 'word-count', inputs, recordMs: 10 * delayMs, job });
    await cluster.mapsDone(2);
    cluster.crash('n1', 'lost');
    await cluster.sleep(job.workerTimeoutMs);
    cluster.restart('n1');
    await cluster.mapsDone(3);
    cluster.crash('c');
    cluster.restart('c');
    await cluster.succeed();
  });
}

function declarePrimaryBackup(delayMs: number): void {
  const networks = {
    wide: steady(delayMs),
    narrow: compose(steady(delayMs), limitedBandwidth(100)),
  };
  for (const [name, network] of Object.entries(networks)) {
    primaryBackup.test(`recruits backups over a ${name} link`, { network, servers: 2 }, async (cluster) => {
      for (const value of ['a', 'b', 'c']) {
        await cluster.kv.put(1, 'x', value);
        const { live } = cluster;
        cluster.crash(live);
        await cluster.nextLive(live);
        expect(await cluster.kv.get(1, 'x')).toBe(value);
        cluster.restart(live);
        await cluster.sleep(REPAIR_MS);
      }
    });
  }
}

/** The scenarios, by lab. */
export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  mapreduce: { slowestMs: 750, declare: declareMapReduce },
  'primary-backup': { slowestMs: 70, declare: declarePrimaryBackup },
  raft: consensus(raft),
  paxos: consensus(paxos),
  zab: consensus(zab),
  // A call may take 350 ms, which includes the leader's round trip to its followers.
  kv: { slowestMs: 87, declare: declareKv },
  shardkv: { slowestMs: 90, declare: declareShardKv },
  dynamo: { slowestMs: 70, declare: declareDynamo },
};
