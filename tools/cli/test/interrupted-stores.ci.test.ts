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
import { beforeAll, expect, test, vi, type TestContext } from 'vitest';
import { interruptEachWrite, type Checks } from '../../../libs/files/test/support/each-write.ts';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { Clusters, type Started } from '../../cluster/test/support/clusters.ts';

const BINARY = join(import.meta.dirname, '../bin/lockstep.mjs');
const IS_FULL = process.env['LOCKSTEP_FULL'] === '1';
/** A store that doesn't answer for this long is stuck. */
const PATIENCE = { timeout: 300_000 };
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
});

function followOnce(data: string): Promise<void> {
  const stop = new AbortController();
  return followCluster({ at: source.at, data, signal: stop.signal, followed: () => stop.abort() });
}

/** Starts a store in the folder `data` of a scenario. Returns the value of `k`, or why there is none. */
async function outcomeIn(name: string, servers = 1): Promise<string> {
  const isNew = await isNewFolder(clusters.in(`${name}/data`));
  try {
    const { redis, stop } = await clusters.start(`${name}/data`, { system: 'kv', servers });
    // On a busy machine, three servers can lose their leader for a moment.
    const value = await vi.waitFor(() => redis.get('k'), PATIENCE);
    await vi.waitFor(() => redis.set('started', 'yes'), PATIENCE);
    await stop();
    return value ?? (isNew ? 'a new folder' : 'an empty store');
  } catch (error) {
    if (error instanceof ClusterRefused && error.message.includes(UNFINISHED)) return UNFINISHED;
    throw error;
  }
}

interface Scenario extends Pick<Checks, 'leftovers' | 'recovery'> {
  readonly args: readonly string[];
  readonly stopsAt?: RegExp;
  /** Checks the folder after a run that has reported success. */
  succeeded(): Promise<void>;
}

/** Copies one of the prepared folders, and returns the copy's name. */
function copyOf(from: string): string {
  const name = `run-${++folders}`;
  cpSync(clusters.in(from), clusters.in(name), { recursive: true });
  return name;
}

/** Interrupts a command in the folder with this name: twice in CI, and at each write in the full tier. */
async function interrupt(name: string, scenario: Scenario, { annotate }: TestContext): Promise<void> {
  const { args, stopsAt } = scenario;
  const command = { args: [BINARY, ...args], folder: clusters.in(name), ...(stopsAt && { stopsAt }) };
  const ending: Checks['ending'] = async ({ status, output }, isDisturbed) => {
    expect(output).not.toMatch(/Internal error|Something went wrong inside/);
    expect(isDisturbed ? status !== null : status === 0, output).toBe(true);
    if (status === 0) await scenario.succeeded();
    else expect(output).toMatch(/disk is full|no space left/i);
  };
  const { problems, counts } = await interruptEachWrite(
    command,
    { ...scenario, ending },
    { isSample: !IS_FULL },
  );
  await annotate(JSON.stringify(counts));
  expect(problems).toEqual([]);
}

test('an interrupted backup leaves the old file or the new one', async (context) => {
  const name = copyOf('backup');
  const takenAt = async (): Promise<unknown> => (await checkBackup(clusters.in(`${name}/file`))).header.taken;
  const old = await takenAt();
  const scenario: Scenario = {
    args: ['backup', 'file', '--port', String(source.at.port)],
    succeeded: async () => expect(await takenAt()).not.toBe(old),
    leftovers: async () => expect(await takenAt()).toBeDefined(),
  };
  await interrupt(name, scenario, context);
});

test('an interrupted restore is whole, or is refused and can be repeated', async (context) => {
  const name = copyOf('backup');
  const scenario: Scenario = {
    args: ['restore', 'file', '--data', 'data'],
    succeeded: async () => expect(await outcomeIn(name)).toBe('old'),
    leftovers: async () => {
      const outcome = await outcomeIn(name);
      expect(['old', 'a new folder', UNFINISHED]).toContain(outcome);
      if (outcome !== UNFINISHED) return;
      await restoreBackup(clusters.in('backup/file'), clusters.in(`${name}/data`));
      expect(await outcomeIn(name)).toBe('old');
    },
  };
  await interrupt(name, scenario, context);
});

/** The variants that only the full tier runs. */
const inFull = <T>(...variants: T[]): T[] => (IS_FULL ? variants : []);

test.for([
  { from: 'standby', before: ['old'] },
  ...inFull({ from: 'empty', before: ['a new folder', UNFINISHED] }),
])(
  'an interrupted standby has what it had or the new copy, and can go on (from $from)',
  async ({ from, before }, context) => {
    const name = copyOf(from);
    const scenario: Scenario = {
      args: ['standby', '--port', String(source.at.port), '--data', 'data'],
      stopsAt: /follows/,
      succeeded: async () => {
        // The standby must have replaced its files, or this test would miss their removal.
        expect(readdirSync(clusters.in(`${name}/data`))).not.toContain('restored-000000002.backup');
        expect(await outcomeIn(name)).toBe('new');
      },
      leftovers: async () => expect(['new', ...before]).toContain(await outcomeIn(name)),
      recovery: async () => {
        await followOnce(clusters.in(`${name}/data`));
        expect(await outcomeIn(name)).toBe('new');
      },
    };
    await interrupt(name, scenario, context);
  },
);

test.for([
  { from: 'restored', servers: 1, outcomes: ['old'] },
  ...inFull({ from: 'empty', servers: 3, outcomes: ['a new folder', 'an empty store'] }),
])(
  'a cluster starts after an interrupted first start (from $from)',
  async ({ from, servers, outcomes }, context) => {
    const name = copyOf(from);
    const [at] = await findFreeAddresses(1);
    const door = ['--host', `${at?.host}`, '--port', `${at?.port}`];
    const starts = async (): Promise<void> => expect(outcomes).toContain(await outcomeIn(name, servers));
    const scenario: Scenario = {
      args: ['run', 'kv', '--servers', String(servers), '--data', 'data', '--embedded', ...door],
      stopsAt: /leads the store/,
      succeeded: starts,
      leftovers: starts,
    };
    await interrupt(name, scenario, context);
  },
);
