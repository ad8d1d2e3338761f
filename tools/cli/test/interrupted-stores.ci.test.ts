import {
  checkBackup,
  ClusterRefused,
  followCluster,
  isNewFolder,
  restoreBackup,
  takeBackup,
} from '@lockstep/cluster';
import { cpSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { faultsOf, runWatched, type WatchedRun } from '../../../libs/files/test/support/write-faults.ts';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { Clusters, type Started } from '../../cluster/test/support/clusters.ts';

const LOCKSTEP = join(import.meta.dirname, '../bin/lockstep.mjs');
const IS_FULL = process.env['LOCKSTEP_FULL'] === '1';
const UNLESS_STUCK = { timeout: 3_600_000 };
const UNFINISHED = "didn't finish there";

const clusters = new Clusters();
let source: Started;
let folders = 0;

/* The folder `backup` has a backup in which `k` is `old`, and so has `standby`. The source then goes on to `new`. */
beforeAll(async () => {
  source = await clusters.start('source', { system: 'kv', servers: 1, maxBytes: 1_048_576 });
  for (const value of ['first', 'old']) {
    await source.redis.set('k', value);
    await followOnce(clusters.in('standby/data'));
  }
  await takeBackup(source.at, clusters.in('backup/file'));
  await restoreBackup(clusters.in('backup/file'), clusters.in('restored/data'));
  mkdirSync(clusters.in('empty'));
  // These cause a snapshot, so the standby has to replace its files.
  for (let n = 0; n < 20; n++) await source.redis.set('padding', 'x'.repeat(100_000));
  await source.redis.set('k', 'new');
}, UNLESS_STUCK.timeout);

function followOnce(data: string): Promise<void> {
  const stop = new AbortController();
  return followCluster({ at: source.at, data, signal: stop.signal, followed: () => stop.abort() });
}

/** Starts a store in the folder `data` of a scenario. Returns the value of `k`, or why there is none. */
async function outcomeIn(name: string, servers = 1): Promise<string> {
  const isNew = await isNewFolder(clusters.in(`${name}/data`));
  try {
    const { redis, stop } = await clusters.start(`${name}/data`, { system: 'kv', servers });
    const value = await redis.get('k');
    expect(await redis.incr('starts')).toBe(1);
    await stop();
    return value ?? (isNew ? 'a new folder' : 'an empty store');
  } catch (error) {
    if (error instanceof ClusterRefused && error.message.includes(UNFINISHED)) return UNFINISHED;
    throw error;
  }
}

interface Scenario {
  /** The folder whose copy the command starts in. */
  readonly from: string;
  readonly args: readonly string[];
  readonly stopsAt?: RegExp;
  /** Looks at the folder with this name after a run. */
  check(name: string, run: WatchedRun): Promise<void>;
}

/** Runs a command undisturbed, and then with a kill and a full disk at its writes: two in CI, all in the full tier. */
async function interrupt(scenario: Scenario): Promise<void> {
  const { from, args, stopsAt } = scenario;
  const play = async (fault?: Parameters<typeof runWatched>[1]): Promise<WatchedRun> => {
    const name = `run-${++folders}`;
    const folder = clusters.in(name);
    cpSync(clusters.in(from), folder, { recursive: true });
    const run = await runWatched({ args: [LOCKSTEP, ...args], folder, ...(stopsAt && { stopsAt }) }, fault);
    try {
      expect(run.output).not.toContain('Internal error');
      if (fault === undefined) expect(run.status).toBe(0);
      else if (run.status !== 0 && run.status !== null)
        expect(run.output).toMatch(/disk is full|no space left/i);
      await scenario.check(name, run);
    } catch (cause) {
      const where = fault && `${fault.kind} at ${run.writes[fault.at - 1]} (${fault.at})`;
      throw new Error(`After ${where ?? 'no fault'}, with this output:\n${run.output}`, { cause });
    }
    return run;
  };
  for (const fault of faultsOf(await play(), IS_FULL ? Infinity : 2)) await play(fault);
}

test('an interrupted backup leaves the old file or the new one', UNLESS_STUCK, async () => {
  const old = await checkBackup(clusters.in('backup/file'));
  await interrupt({
    from: 'backup',
    args: ['backup', 'file', '--port', String(source.at.port)],
    check: async (name, { status }) => {
      const { header } = await checkBackup(clusters.in(`${name}/file`));
      if (status === 0) expect(header.taken).not.toBe(old.header.taken);
    },
  });
});

test('an interrupted restore is whole, or is refused and can be repeated', UNLESS_STUCK, () =>
  interrupt({
    from: 'backup',
    args: ['restore', 'file', '--data', 'data'],
    check: async (name, { status }) => {
      const outcome = await outcomeIn(name);
      expect(status === 0 ? ['old'] : ['old', 'a new folder', UNFINISHED]).toContain(outcome);
      if (outcome !== UNFINISHED) return;
      await restoreBackup(clusters.in('backup/file'), clusters.in(`${name}/data`));
      expect(await outcomeIn(name)).toBe('old');
    },
  }),
);

/** The variants that only the full tier runs. */
const inFull = <T>(...variants: T[]): T[] => (IS_FULL ? variants : []);

test.for([
  { from: 'standby', before: ['old'] },
  ...inFull({ from: 'empty', before: ['a new folder', UNFINISHED] }),
])(
  'an interrupted standby has what it had or the new copy, and can go on (from $from)',
  UNLESS_STUCK,
  ({ from, before }) =>
    interrupt({
      from,
      args: ['standby', '--port', String(source.at.port), '--data', 'data'],
      stopsAt: /follows/,
      check: async (name, { status }) => {
        // The standby must have replaced its files, or this test would miss their removal.
        if (status === 0)
          expect(readdirSync(clusters.in(`${name}/data`))).not.toContain('restored-000000002.backup');
        cpSync(clusters.in(name), clusters.in(`${name}-again`), { recursive: true });
        expect(status === 0 ? ['new'] : ['new', ...before]).toContain(await outcomeIn(name));
        await followOnce(clusters.in(`${name}-again/data`));
        expect(await outcomeIn(`${name}-again`)).toBe('new');
      },
    }),
);

test.for([
  { from: 'restored', servers: 1, outcomes: ['old'] },
  ...inFull({ from: 'empty', servers: 3, outcomes: ['a new folder', 'an empty store'] }),
])(
  'a cluster starts after an interrupted first start (from $from)',
  UNLESS_STUCK,
  async ({ from, servers, outcomes }) => {
    const [at] = await findFreeAddresses(1);
    const door = ['--host', `${at?.host}`, '--port', `${at?.port}`];
    await interrupt({
      from,
      args: ['run', 'kv', '--servers', String(servers), '--data', 'data', '--embedded', ...door],
      stopsAt: /leads the store/,
      check: async (name) => expect(outcomes).toContain(await outcomeIn(name, servers)),
    });
  },
);
