import type { Host } from '@lockstep/api';
import { expect, test } from 'vitest';
import { createPaxos } from '../../../libs/paxos/src/index.ts';
import { createRaft, type LogFactory, type TimerOptions } from '../../../libs/raft/src/index.ts';
import { createZab } from '../../../libs/zab/src/index.ts';
import { simulate, uniformDelay } from '../src/index.ts';

const LOGS = Object.entries({ createRaft, createPaxos, createZab });

interface Scenario {
  readonly delayMs?: number;
  /** These servers pause for three seconds. */
  readonly paused?: 'leader' | 'followers';
}

/** Reports whether a command commits, and whether the leader at that time keeps its term. */
async function run(create: LogFactory, timers: TimerOptions, { delayMs = 5, paused }: Scenario) {
  const seen = { commits: false, keepsLeader: false };
  await simulate({
    seed: 1,
    network: uniformDelay(delayMs, delayMs),
    async server(host, servers) {
      const peers = servers.filter((id) => id !== host.id);
      const log = await create(host.scope('raft'), peers, () => void (seen.commits = true), timers);
      return { start: () => log.start('x')?.term };
    },
    async script(cluster) {
      const start = () => Promise.all(cluster.servers.map((id) => cluster.server(id).start()));
      await cluster.sleep(30_000);
      const terms = await start();
      const ids = cluster.servers.filter(
        (_, n) => paused === (terms[n] === undefined ? 'followers' : 'leader'),
      );
      for (const id of ids) cluster.pause(id);
      await cluster.sleep(3_000);
      for (const id of ids) cluster.resume(id);
      await cluster.sleep(3_000);
      seen.keepsLeader = String(await start()) === String(terms);
    },
  });
  return seen;
}

test.each(LOGS)('%s commits on a slow network once its timers are longer', async (_, create) => {
  expect(await run(create, {}, { delayMs: 700 })).toMatchObject({ commits: false });
  for (const timers of [{ electionTimeoutMs: 5_000 }, { electionTimeoutMs: 5_000, heartbeatMs: 500 }])
    expect(await run(create, timers, { delayMs: 700 })).toEqual({ commits: true, keepsLeader: true });
});

test.each(LOGS)('%s keeps its leader through a pause only within the grace period', async (_, create) => {
  for (const paused of ['leader', 'followers'] as const) {
    expect(await run(create, { graceMs: () => 4_000 }, { paused })).toEqual({
      commits: true,
      keepsLeader: true,
    });
    expect(await run(create, { graceMs: () => 1_500 }, { paused })).toMatchObject({ keepsLeader: false });
  }
});

test('heartbeats that are too rare for the election timeout are refused', async () => {
  await expect(createRaft({} as Host, [], () => undefined, { heartbeatMs: 500 })).rejects.toThrow(
    'below electionTimeoutMs (300)',
  );
});
