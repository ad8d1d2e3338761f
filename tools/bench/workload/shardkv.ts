/**
 * These benchmarks are written as tests. They send writes to groups of slow servers until the servers are saturated.
 */
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../../labs/shardkv/src/cluster.ts';
import { reliable } from '../../../labs/shardkv/suite/shared/networks.ts';

/** A server takes 250 µs for each message and timer, and 0.4 µs for each byte. */
const SLOWNESS = 50;
const LANES_PER_GROUP = 32;
/** A world with 16 groups has room for only a few client machines. Clients aren't slowed down. */
const MAX_CLIENTS = 12;
const KEYS = 600;
const VALUE_LENGTH = 100;
const WARM_UP_MS = 500;
const MEASURED_MS = 1_000;
/** During a shard move, throughput is measured in intervals of this length. */
const BIN_MS = 20;
/** A write counts as blocked if its latency exceeds the median by this factor. */
const BLOCKED_FACTOR = 5;

/** The start and end times of finished writes, in ms. */
type Ended = { readonly from: number; readonly to: number }[];

/** Adds these groups to the store, and starts clients that keep writing to all shards. */
async function begin(cluster: Cluster, groups: readonly number[]): Promise<Ended> {
  const { world, clients } = cluster;
  for (const { servers } of cluster.groups) for (const id of servers) world.slow(id, SLOWNESS);
  await cluster.join(...groups);
  const ended: Ended = [];
  const lanes = Math.ceil((groups.length * LANES_PER_GROUP) / clients.length);
  let n = 0;
  for (const client of clients)
    await cluster.begin(client, 'load', async (machine) => {
      const clerk = machine.makeClerk();
      const lane = async (): Promise<void> => {
        while (!machine.isStopping) {
          const [from, number] = [world.now, n++];
          await clerk.put(`key${(number * 7) % KEYS}`, String(number).padEnd(VALUE_LENGTH, 'v'));
          ended.push({ from, to: world.now });
        }
      };
      await Promise.all(Array.from({ length: lanes }, lane));
    });
  await cluster.sleep(WARM_UP_MS);
  return ended;
}

/** Returns the writes per second that finished in an interval. */
function speed(ended: Ended, from: number, ms: number): number {
  return (ended.filter(({ to }) => to >= from && to < from + ms).length / ms) * 1000;
}

const common = {
  about: 'Measures the throughput of server groups.',
  points: 0,
  servers: 3,
  network: reliable,
  budget: { events: 1e9, messages: 1e9, bytes: 1e12 },
};

const scaling = (groups: number) =>
  defineTest<Cluster>({
    ...common,
    id: `shardkv/Z/groups-${groups}`,
    title: `${groups} groups`,
    settings: { groups, clients: Math.min(groups, MAX_CLIENTS) },
    async run(cluster) {
      const ended = await begin(
        cluster,
        cluster.groups.map(({ id }) => id),
      );
      const from = cluster.world.now;
      await cluster.sleep(MEASURED_MS);
      const all = speed(ended, from, MEASURED_MS);
      cluster.world.bound('writes/s', all, {});
      cluster.world.bound('for each group', all / groups, {});
    },
  });

const moving = defineTest<Cluster>({
  ...common,
  id: 'shardkv/Z/moving',
  title: 'a third group joins',
  settings: { groups: 3, clients: 4 },
  async run(cluster) {
    const { world } = cluster;
    const ended = await begin(cluster, [1, 2]);
    await cluster.sleep(MEASURED_MS);
    const from = world.now;
    const before = speed(ended, from - MEASURED_MS, MEASURED_MS);
    const times = ended.map((one) => one.to - one.from).sort((a, b) => a - b);
    const usual = times[Math.floor(times.length / 2)] ?? NaN;
    await cluster.join(3);
    await cluster.sleep(MEASURED_MS);
    const shares = Array.from(
      { length: MEASURED_MS / BIN_MS },
      (_, i) => speed(ended, from + i * BIN_MS, BIN_MS) / before,
    );
    const during = ended.filter((one) => one.to >= from && one.from < from + MEASURED_MS);
    const blocked = during.filter((one) => one.to - one.from > BLOCKED_FACTOR * usual);
    world.bound('writes/s before', before, {});
    world.bound('% of that at the lowest point', 100 * Math.min(...shares), {});
    world.bound('ms below 90 %', shares.filter((share) => share < 0.9).length * BIN_MS, {});
    world.bound('% of writes blocked', (100 * blocked.length) / during.length, {});
    world.bound('ms for the slowest write', Math.max(...during.map((one) => one.to - one.from)), {});
  },
});

export default definePart<Cluster>({
  id: 'Z',
  title: 'Measurements',
  tests: [...[1, 2, 4, 8, 16].map(scaling), moving],
});
