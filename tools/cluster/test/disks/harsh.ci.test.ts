import type { Host, KvClerk, NodeId, StartRaft } from '@lockstep/api';
import { expect, test } from 'vitest';
import { createClerk, createServer } from '../../../../libs/kv/src/index.ts';
import { kv, type KvInput, type KvOutput } from '../../../../libs/linearizability/src/index.ts';
import { createPaxos } from '../../../../libs/paxos/src/index.ts';
import { createRaft, type LogFactory } from '../../../../libs/raft/src/index.ts';
import { createZab } from '../../../../libs/zab/src/index.ts';
import { simulate, type Cluster } from '../../../simulate/src/index.ts';
import { fence } from '../../src/disks/fence.ts';
import { Drives } from './drives.ts';

/** `LOCKSTEP_SEEDS` overrides this. */
const SEEDS = process.env['LOCKSTEP_FULL'] === '1' ? 25 : 2;

const LOGS = { raft: createRaft, paxos: createPaxos, zab: createZab };

type Store = Cluster<unknown, KvClerk, KvInput, KvOutput>;

/** One seed: a store loses any minority of its disks, and replaced disks come back. */
class Run extends Drives {
  rejoins = 0;
  readonly #cluster: Store;
  readonly #reads: 'log' | 'index' | 'lease';
  /** The servers whose newest disk hasn't joined yet. */
  readonly #lost: Set<NodeId>;
  readonly #newest = new Map<NodeId, number>();
  readonly #applied = new Map<NodeId, { index: number; term: number }>();
  readonly #chosen: string[] = [];
  #isAgreed = true;

  constructor(cluster: Store) {
    super();
    this.#cluster = cluster;
    this.#reads = cluster.draw.pick(['log', 'index', 'lease'] as const);
    this.#lost = new Set(cluster.servers);
  }

  async serve(machine: Host, createLog: LogFactory): Promise<void> {
    const { id } = machine;
    const peers = this.#cluster.servers.filter((peer) => peer !== id);
    this.#applied.delete(id);
    const { host, roster } = await this.boot(machine, peers);
    const raft: StartRaft = async (apply, options) => {
      const watched: typeof apply = (message) => {
        this.#applied.set(id, message);
        const text = message.kind === 'snapshot' ? undefined : JSON.stringify(message.command);
        if (text !== undefined && (this.#chosen[message.index] ??= text) !== text) this.#isAgreed = false;
        return apply(message);
      };
      // `lockstep run` turns PreVote on, and a server that rejoins depends on an election.
      const log = await createLog(fence(host.scope('raft'), roster), peers, watched, {
        ...options,
        preVote: true,
      });
      roster.log = () => ({ ...log.status(), appliedTerm: this.#applied.get(id)?.term ?? 0 });
      return log;
    };
    const lease = this.#reads === 'lease' ? { clockDriftBound: 0.05 } : {};
    await createServer(host, peers, { raft }, { maxLogBytes: 3_000, reads: this.#reads, ...lease });
    if (this.inserted.get(id) === this.#newest.get(id) && this.#lost.delete(id) && this.#newest.has(id))
      this.rejoins++;
  }

  async script(): Promise<void> {
    const cluster = this.#cluster;
    cluster.invariant('all servers apply the same commands', () => this.#isAgreed);
    await cluster.repeat(8_000, () => this.#loseDisk(), ...cluster.clients.map((id) => () => this.#work(id)));
    while (this.#newest.size === 0) await this.#loseDisk();
    const end = this.#chosen.length - 1;
    const hasCaughtUp = (id: NodeId): boolean =>
      !this.#lost.has(id) && (this.#applied.get(id)?.index ?? 0) >= end;
    await cluster.healed();
    await cluster.until('all servers have caught up', () => cluster.servers.every(hasCaughtUp));
  }

  async #loseDisk(): Promise<void> {
    const cluster = this.#cluster;
    await cluster.sleep(cluster.draw.integer(0, 1_500));
    const id = cluster.draw.pick(cluster.servers);
    const isFounding = [...this.#lost].some((one) => !this.#newest.has(one));
    if (isFounding || 2 * new Set([...this.#lost, id]).size > cluster.servers.length) return;
    const insert = (disk: number): void => {
      this.inserted.set(id, disk);
      if (!cluster.isUp(id)) return;
      cluster.crash(id);
      cluster.restart(id);
    };
    const next = (this.#newest.get(id) ?? 0) + 1;
    const bringsOldBack = next > 1 && !this.#lost.has(id) && cluster.draw.chance(0.5);
    this.#lost.add(id);
    this.#newest.set(id, next);
    if (bringsOldBack) {
      insert(0);
      await cluster.sleep(2_000);
    }
    insert(next);
  }

  async #work(id: NodeId): Promise<void> {
    const cluster = this.#cluster;
    const [clerk, value] = [cluster.client(id), cluster.token()];
    if (cluster.draw.chance(0.4))
      await cluster.record({ op: 'get', key: 'k' }, async () => (await clerk.get('k')).value);
    else
      await cluster.record(
        { op: 'append', key: 'k', value },
        async () => void (await clerk.append('k', value)),
      );
    await cluster.sleep(cluster.draw.integer(0, 200));
  }
}

test.for(
  (['raft', 'paxos', 'zab'] as const).flatMap((log) => [3, 5].map((servers) => [log, servers] as const)),
)('a store on %s with %i servers replaces disks under harsh faults', async ([log, servers], { annotate }) => {
  let run: Run;
  let rejoins = 0;
  const { seeds } = await simulate({
    // The script must have begun before a server looks for its disk.
    server: (host): unknown => void host.clock.after(5, () => void run.serve(host, LOGS[log])),
    client: createClerk,
    servers,
    seeds: SEEDS,
    faults: 'harsh',
    model: kv,
    shrink: false,
    script: async (cluster) => {
      run = new Run(cluster);
      await run.script();
      rejoins += run.rejoins;
    },
  });
  await annotate(`${rejoins} replacements in ${seeds} seeds`);
  expect(rejoins).toBeGreaterThanOrEqual(seeds);
});
