import type { KvClerk } from '@lockstep/api';
import { compose, labrpc, slowLinks } from '@lockstep/test-harness/faults';
import type { Client } from '../../../src/client.ts';
import {
  READS_GROWTH_BYTES,
  RESTARTS_GROWTH_BYTES,
  ROUND_TRIPS,
  WRITES_GROWTH_BYTES,
} from '../../shared/limits.ts';
import { boundGrowth, boundLog, boundOperation } from '../costs.ts';
import { dropsLarge, lateCopies } from '../networks.ts';
import { EXECUTED_MS, inParallel, PER_KEY, QUIET_MS } from '../stage.ts';
import type { Stage, Step } from '../stage.ts';

/** How many operations are in flight in a long series. */
const WIDTH = 12;

/** Writes many keys, and reads them after a crash. */
export const manyKeys: Step = async (stage, count, faults) => {
  const keys = stage.freshKeys(count);
  await stage.weaken(faults);
  await stage.run(stage.one, `puts to ${count} keys`, (machine) =>
    inParallel(count, 128, (i) =>
      stage.write(machine, () => stage.clerk(machine).put(keys[i] ?? '', `${i}`)),
    ),
  );
  await stage.crash(faults);
  // Read the keys that a buggy store is most likely to lose: the first and last 20, those near multiples of 32 or 50,
  // and every seventh.
  const isEdge = (i: number): boolean => i < 20 || i >= count - 20 || (i + 1) % 50 < 2 || (i + 1) % 32 < 2;
  await stage.readKeys(keys.filter((_, i) => isEdge(i) || i % 7 === faults.variation));
  await boundLog(stage);
};

/** Starts `count` operations of every kind at once. */
async function burst(stage: Stage, machine: Client, keys: readonly string[], count: number): Promise<void> {
  const clerk = stage.clerk(machine);
  await inParallel(count, count, (i) => {
    const key = keys[Math.floor(i / PER_KEY)] ?? '';
    if (i % PER_KEY === 5) return clerk.get(key);
    if (i % PER_KEY === 7) return stage.write(machine, () => clerk.putIf(key, stage.cluster.token(), i % 7));
    return stage.append(machine, key);
  });
}

/** One clerk has many operations in flight. Their replies are lost, and it retries them after a crash. */
export const manyInFlight: Step = async (stage, count, faults) => {
  const { cluster, one } = stage;
  const keys = stage.freshKeys(count / PER_KEY);
  const what = `${count} operations at once`;
  await stage.weaken(faults);
  cluster.network.use(stage.network({ hangs: true }));
  const started = await stage.beginUnanswered(
    one,
    what,
    (machine) => burst(stage, machine, keys, count),
    QUIET_MS,
  );
  // Retries during the election would be expensive to simulate, and wouldn't test anything new.
  cluster.world.pause(one);
  await stage.crash(faults);
  stage.repair();
  await stage.finish([started], what);
  await stage.readKeys(keys);
  await boundLog(stage);
};

const ROUND_TRIP_MS = 200;

/** Checks that a clerk's operations don't wait for each other. */
export const manyOnSlowLink: Step = async (stage, count) => {
  const { cluster, one } = stage;
  const { world } = cluster;
  const keys = stage.freshKeys(count / PER_KEY);
  cluster.network.use(compose(labrpc(), slowLinks([one], ROUND_TRIP_MS / 2)));
  let ms = 0;
  await stage.run(one, `${count} operations at once`, async (machine) => {
    const from = world.now;
    await burst(stage, machine, keys, count);
    ms = world.now - from;
  });
  world.bound('round trips for concurrent operations', Math.floor(ms / ROUND_TRIP_MS), {
    atMost: ROUND_TRIPS,
  });
};

/** Puts or appends many short values. They aren't tokens, so that a long series of appends stays small. */
async function writeSeries(
  stage: Stage,
  machine: Client,
  key: string,
  count: number,
  appends: boolean,
): Promise<void> {
  const clerk = stage.clerk(machine);
  // Start with a put, so that the judges stop looking for each append's token.
  await stage.write(machine, () => clerk.put(key, ''));
  await inParallel(count, WIDTH, (i) =>
    stage.write(machine, () => clerk[appends ? 'append' : 'put'](key, `${i},`)),
  );
}

/** Much larger than a message with a few short writes. */
const STRAGGLER_BYTES = 6000;
const COPY_MS = 2000;

/**
 * A clerk sends three writes, and then a long series of writes to one key that overtakes those three. The first write
 * is duplicated late, the second loses its reply, and the third loses its request.
 */
export const manyWrites: Step = async (stage, count, faults) => {
  const { cluster, one } = stage;
  const { network, world } = cluster;
  const [key, early, large] = [stage.freshKey(), stage.freshKey(), stage.freshKey()];
  const put = (clerk: KvClerk): Promise<number> => clerk.put(key, cluster.token());
  const straggle = (machine: Client): Promise<void> =>
    stage.write(machine, () =>
      stage.clerk(machine).put(large, cluster.token() + '.'.repeat(STRAGGLER_BYTES)),
    );
  await boundGrowth(stage, WRITES_GROWTH_BYTES, async () => {
    const copyAt = world.now + COPY_MS;
    network.use(lateCopies(one, COPY_MS));
    await stage.run(one, 'an append', (machine) => stage.append(machine, early));
    network.use(stage.network({ hangs: true }));
    const unanswered = await stage.beginUnanswered(one, 'a put without a reply', straggle);
    network.use(dropsLarge(one, STRAGGLER_BYTES));
    network.heal();
    const lost = await cluster.begin(one, 'a put that is lost', straggle);
    const series = await cluster.begin(one, `${count} writes`, (machine) =>
      writeSeries(stage, machine, key, count, faults.variation % 3 === 0),
    );
    // Limit the wait. If the clerk batches its writes, the series is stuck behind the large write that we drop.
    while (!cluster.hasEnded(series) && world.now < copyAt) await cluster.sleep(EXECUTED_MS);
    if (faults.variation % 2 === 0 && cluster.hasEnded(series)) await stage.crash(faults);
    stage.repair();
    await stage.finish([unanswered, lost, series], `${count} writes`);
    await cluster.sleep(Math.max(0, copyAt + EXECUTED_MS - world.now));
    await stage.readKeys([key, early, large]);
    await stage.run(one, 'conditional puts', async (machine) => {
      const clerk = stage.clerk(machine);
      const { version } = await clerk.get(key);
      for (const expected of [Math.floor(version / 10), version % 256, version + 1, version])
        await stage.write(machine, () => clerk.putIf(key, '', expected));
      await stage.write(machine, () => clerk.put(key, ''));
      await stage.write(machine, () => clerk.put(large, ''));
    });
  });
  await boundOperation(stage, faults.variation < 3 ? put : (clerk) => clerk.append(early, cluster.token()));
};

/**
 * How many visits the clerk in {@link rareRequests} makes. With this many, even a leak of ten bytes per visit exceeds
 * the limit.
 */
export const RETURNS = 200;

/** One clerk reads and overwrites a key, with a long pause before each visit. */
export const rareRequests: Step = async (stage, ms) => {
  const { world } = stage.cluster;
  const key = stage.freshKey();
  await boundGrowth(stage, WRITES_GROWTH_BYTES, async () => {
    for (let i = 0; i < RETURNS; i++) {
      await stage.pauseAll(ms);
      // Overdue timers fire before the requests start.
      await world.sleep(1);
      await stage.run(stage.one, 'a get and a put', async (machine) => {
        await stage.clerk(machine).get(key);
        await stage.write(machine, () => stage.clerk(machine).put(key, `${i}`));
      });
    }
  });
};

/** Many gets, half of them for keys that don't exist, must leave nothing behind. */
export const manyReads: Step = async (stage, count, { variation }) => {
  const missing = stage.freshKey();
  // Keep only a few gets in flight if they go through the log, because the servers may store a result for each.
  const width = stage.settings.reads !== undefined && variation > 1 ? count : WIDTH;
  await boundGrowth(stage, READS_GROWTH_BYTES, () =>
    stage.run(stage.one, `${count} gets`, (machine) =>
      inParallel(count, width, (i) => stage.clerk(machine).get(i % 2 === 0 ? 'warm' : `${missing}.${i}`)),
    ),
  );
  await boundOperation(stage, (clerk) => clerk.get('warm'), true);
  await boundOperation(stage, (clerk) => clerk.get(missing), true);
};

/** Many rejected puts, half of them for keys that don't exist, must leave nothing behind. */
export const manyRejections: Step = async (stage, count) => {
  const missing = stage.freshKey();
  // The larger versions wrap around to 0 if they are stored in 8, 16 or 32 bits.
  const versions = [1, 256, 65_536, 4_294_967_296];
  const reject = (clerk: KvClerk, i: number): Promise<unknown> =>
    i % 2 === 0
      ? clerk.putIf('warm', '', 0)
      : clerk.putIf(`${missing}.${i}`, '', versions[(i >> 1) % 4] ?? 1);
  await boundGrowth(stage, READS_GROWTH_BYTES, () =>
    stage.run(stage.one, `${count} rejected puts`, (machine) =>
      inParallel(count, WIDTH, (i) => stage.write(machine, () => reject(stage.clerk(machine), i))),
    ),
  );
  await boundOperation(stage, (clerk) => reject(clerk, 0));
};

/** The servers crash many times, and one clerk's reply is lost each time. */
export const manyRestarts: Step = async (stage, count, faults) => {
  const { cluster, one } = stage;
  const key = stage.freshKey();
  const put = (clerk: KvClerk): Promise<number> => clerk.put(key, cluster.token());
  await boundGrowth(stage, RESTARTS_GROWTH_BYTES, async () => {
    for (let i = 0; i < count; i++) {
      const started = await stage.beginUnanswered(one, 'a put without a reply', (machine) =>
        stage.write(machine, () => put(stage.clerk(machine))),
      );
      await stage.crash(faults);
      cluster.network.heal();
      await stage.recover([started], 'a put without a reply');
    }
  });
  await stage.readKeys([key]);
  await boundOperation(stage, put);
};

/**
 * Many operations wait at a leader that is cut off from the majority, while the clocks drift by the maximum allowed.
 * The other client reaches every server, and must find the new leader.
 */
export const manyWaiting: Step = async (stage, count, faults) => {
  const { cluster, one, two } = stage;
  const { world, servers } = cluster;
  if (servers.length < 3) return;
  const keys = stage.freshKeys(count / PER_KEY);
  const news = stage.freshKey();
  const leader = await cluster.waitForLeader();
  const followers = servers.filter((server) => server !== leader);
  const minority = [leader, ...followers.slice(0, Math.floor((servers.length - 3) / 2))];
  const others = servers.filter((server) => !minority.includes(server));
  const drift = stage.settings.clockDriftBound ?? 0;
  for (const server of servers) world.bendClock(server, { rate: server === leader ? 1 - drift : 1 + drift });
  await stage.run(two, 'an append', (machine) => stage.append(machine, news));
  cluster.network.use(stage.network({ hangs: true }));
  cluster.cut([...minority, two], others);
  if (faults.variation % 2 === 0) cluster.cut([leader], [one]);
  const started = [
    await cluster.begin(two, `${count} operations at once`, (machine) => burst(stage, machine, keys, count)),
  ];
  await cluster.waitForLeader(others);
  await stage.run(one, 'an append at the new leader', (machine) => stage.append(machine, news));
  started.push(
    await cluster.begin(two, 'gets at the old leader', (machine) =>
      inParallel(count, count, () => stage.clerk(machine).get(news)),
    ),
  );
  await cluster.sleep(EXECUTED_MS);
  for (const server of servers) world.bendClock(server, { rate: 1 });
  stage.repair();
  await stage.finish(started, `${count} operations at once`);
  await stage.readKeys([news, ...keys]);
  await boundLog(stage);
};
