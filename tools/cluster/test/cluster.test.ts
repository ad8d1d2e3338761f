import { expect, test } from 'vitest';
import { referenceCode, runCluster } from '../src/index.ts';
import { Clusters } from './support/clusters.ts';
import { RunningCluster } from './support/running-cluster.ts';

const clusters = new Clusters();
const data = clusters.in('store');

async function start(code: Parameters<typeof runCluster>[0]['code'], port?: number): Promise<RunningCluster> {
  const cluster = new RunningCluster(data, code, port);
  clusters.opened(() => cluster.stop());
  await cluster.ready();
  return cluster;
}

test('a store survives the death of its leader, and of all its processes', async () => {
  const code = await referenceCode('kv', 'raft');
  const first = await start(code);
  const redis = clusters.connect(first.port);
  await redis.set('x', 'before');

  const leader = await first.ready();
  process.kill(first.pids.get(leader.id) ?? 0, 'SIGKILL');
  expect(await redis.get('x')).toBe('before');
  expect(await redis.incr('n')).toBe(1);
  const next = await first.until(() => (first.leader?.term === leader.term ? undefined : first.leader));
  expect(next.term).toBeGreaterThan(leader.term);
  await first.until(() => (first.deaths.includes(leader.id) ? true : undefined));

  await expect(new RunningCluster(data, code).ready()).rejects.toThrow(
    'Another command is running the cluster',
  );
  redis.disconnect();
  expect(await first.stop()).toEqual({ end: 'stopped' });

  const second = await start(code, first.port);
  const again = clusters.connect(second.port);
  expect([await again.get('x'), await again.incr('n')]).toEqual(['before', 2]);
  expect(await again.info()).toMatch(/server_n\d:role=leader,term=\d+/);
  again.disconnect();
  await second.stop();

  const others = { ...code, raft: { ...code['raft'], source: 'work/raft' } } as typeof code;
  await expect(new RunningCluster(data, others).ready()).rejects.toThrow(
    'was created with kv from reference and raft from reference, not kv from reference and raft from work/raft',
  );
});

test('a store that other machines can reach needs a password', async () => {
  const run = runCluster({
    system: 'kv',
    servers: 1,
    code: {},
    data: clusters.in('open'),
    listenAt: { host: '0.0.0.0', port: 0 },
    signal: AbortSignal.abort(),
  });
  await expect(run).rejects.toThrow(
    'Other machines can connect to 0.0.0.0, so clients need a password: pass --password-file.',
  );
});

test(
  'code that crashes at every start stops the cluster, which shows its error',
  { tags: 'full' },
  async () => {
    const code = await referenceCode('kv', 'raft');
    const js = 'var __lockstepExports = { default: () => { throw new Error("not written yet") } };';
    const broken = {
      ...code,
      raft: { source: 'work/raft', bundle: { name: 'raft', hash: '', js, map: '{}' } },
    };
    const cluster = new RunningCluster(clusters.in('broken'), broken, 0, { system: 'kv', servers: 1 });
    clusters.opened(() => cluster.stop());
    expect(await cluster.outcome).toMatchObject({
      end: 'failed',
      ending: { output: expect.stringContaining('not written yet') },
    });
  },
);

test('a sharded store looks like a single store to its clients', async () => {
  const size = { system: 'shardkv', servers: 1, groups: 2, isEmbedded: false } as const;
  const { cluster, redis } = await clusters.start('sharded', size);
  const keys = Array.from({ length: 8 }, (_, n) => `key-${n}`);
  await redis.mset(...keys.flatMap((key) => [key, `value of ${key}`]));
  expect(await redis.mget(...keys)).toEqual(keys.map((key) => `value of ${key}`));
  // A group may answer clients before it has reported its leader.
  await cluster.until(() => (cluster.groups.size === 3 ? true : undefined));
  expect(cluster.groups).toEqual(new Set(['the controller', 'group 1', 'group 2']));
});
