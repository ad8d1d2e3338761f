import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { topologyOf, type Machines, type Size } from '@lockstep/cluster';
import { makeRandom } from '@lockstep/host';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { Clusters, type Started } from '../../cluster/test/support/clusters.ts';
import { flipBit } from '../../cluster/test/support/damage.ts';
import { Client, type RedisAddress } from '../src/clients/client.ts';
import { History } from '../src/clients/history.ts';
import { Workload } from '../src/clients/workload.ts';
import { judge } from './judge.ts';

const clusters = new Clusters();
const NODES = ['m1', 'm2', 'm3'];
const SIZES: Size[] = [
  { system: 'kv', servers: 3 },
  { system: 'shardkv', servers: 3, groups: 1 },
];

/** Clients that work during each fault, and record one history. */
class Load {
  longestWaitMs = 0;
  readonly #file: string;
  readonly #history: History;
  readonly #rounds: Workload[] = [];

  constructor(name: string) {
    this.#file = clusters.in(`${name}.jsonl`);
    this.#history = new History(this.#file, () => performance.now());
  }

  async during(at: RedisAddress, fault: () => Promise<unknown>): Promise<void> {
    const workload = new Workload(`${this.#rounds.length}-`, makeRandom('disks'));
    this.#rounds.push(workload);
    const end = new AbortController();
    const work = async (onlyReads: boolean): Promise<void> => {
      const client = new Client(at, this.#history);
      for (; !end.signal.aborted; await sleep(20)) {
        const began = performance.now();
        while (!(await client.do(...workload.next(onlyReads)))) await sleep(1);
        this.longestWaitMs = Math.max(this.longestWaitMs, Math.round(performance.now() - began));
      }
      client.close();
    };
    const clients = [false, false, false, true].map(work);
    const { writes } = this.#history;
    await expect.poll(() => this.#history.writes).toBeGreaterThan(writes + 20);
    await Promise.all([fault().finally(() => end.abort()), ...clients]);
  }

  /** Reads every key, and judges the history. */
  async verdict(at: RedisAddress): Promise<string> {
    const client = new Client(at, this.#history);
    for (const read of this.#rounds.flatMap((round) => round.reads()))
      while (!(await client.do(read))) await sleep(1);
    client.close();
    await this.#history.close();
    return judge(this.#file);
  }
}

test.for(SIZES)(
  '$system serves while each disk in turn is damaged, and then removed',
  async (size, { annotate }) => {
    const { cluster, at, stop } = await clusters.start(size.system, { ...size, isEmbedded: false });
    const servers = topologyOf(size).groups.flatMap((group) => group.servers);
    await cluster.until(() => cluster.up.size === servers.length || undefined);
    const load = new Load(size.system);
    for (const isRemoved of [false, true])
      for (const id of servers)
        await load.during(at, async () => {
          const deaths = cluster.deaths.length;
          process.kill(cluster.pids.get(id) ?? NaN, 'SIGKILL');
          await cluster.until(() => cluster.deaths[deaths]);
          cluster.up.delete(id);
          if (isRemoved) rmSync(clusters.in(`${size.system}/${id}`), { recursive: true });
          else flipBit(clusters.in(`${size.system}/${id}/disk/disk.log`));
          await cluster.until(() => cluster.up.has(id) || undefined);
        });
    expect([await load.verdict(at), cluster.lostDisks]).toEqual(['linearizable', [...servers, ...servers]]);
    await annotate(`longest wait: ${load.longestWaitMs} ms`);
    await stop();
  },
);

test.for(SIZES)('so does $system with --peers', async (size, { annotate }) => {
  const [m1, m2, m3] = await findFreeAddresses(3);
  const peers = { m1, m2, m3 } as Machines['peers'];
  const folderOf = (node: string): string => `${size.system}-${node}`;
  const serversOf = (node: string): string[] =>
    topologyOf(size, [node]).groups.flatMap((group) => group.servers);
  const start = async (node: string): Promise<Started> => {
    const started = await clusters.start(folderOf(node), {
      ...size,
      isEmbedded: false,
      machines: { node, peers },
    });
    await started.cluster.until(() => started.cluster.up.size === serversOf(node).length || undefined);
    return started;
  };
  const running = await Promise.all(NODES.map(start));
  const nodeAt = (n: number): Started => running[n % 3] as Started;
  const load = new Load(folderOf('peers'));
  for (const isRemoved of [false, true])
    for (const [n, node] of NODES.entries())
      await load.during(nodeAt(n + 1).at, async () => {
        await nodeAt(n).stop();
        if (isRemoved) rmSync(clusters.in(folderOf(node)), { recursive: true });
        else for (const id of serversOf(node)) flipBit(clusters.in(`${folderOf(node)}/${id}/disk/disk.log`));
        running[n] = await start(node);
        expect(nodeAt(n).cluster.lostDisks.toSorted()).toEqual(serversOf(node));
      });
  expect(await load.verdict(nodeAt(0).at)).toBe('linearizable');
  await annotate(`longest wait: ${load.longestWaitMs} ms`);
  for (const node of running) await node.stop();
});
