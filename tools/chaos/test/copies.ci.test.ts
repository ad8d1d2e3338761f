import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { referenceCode } from '@lockstep/cluster';
import { afterAll, expect, test } from 'vitest';
import { runCopies, type ChaosCluster } from '../src/index.ts';

const IS_FULL = process.env['LOCKSTEP_FULL'] === '1';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-copies-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Run extends Omit<ChaosCluster, 'code'> {
  readonly seed: string;
  readonly scenes: number;
  /** The first fault, which the seed picks. */
  readonly first?: RegExp;
}

/** CI plays the scene that once broke each kind of store. The full tier plays all five on all stores. */
const RUNS: readonly Run[] = IS_FULL
  ? [
      { system: 'kv', servers: 3, seed: '1', scenes: 5 },
      { system: 'shardkv', servers: 3, groups: 2, seed: '1', scenes: 5 },
      { system: 'dynamo', servers: 3, seed: '1', scenes: 5 },
    ]
  : [
      { system: 'kv', servers: 1, seed: '1', scenes: 1, first: /^roll back all/ },
      { system: 'dynamo', servers: 2, seed: '6', scenes: 1, first: /^roll back n/ },
    ];

test.for(RUNS)('$system keeps its promises when its folders are rolled back or cloned', async (run) => {
  const { seed, scenes, first = /./, ...size } = run;
  const code = await referenceCode(size.system, ...(size.system === 'dynamo' ? [] : ['raft']));
  const stop = new AbortController();
  const faults: string[] = [];
  const outcome = await runCopies({
    target: { ...size, code },
    seed,
    seconds: 3_600,
    folder: join(folder, size.system),
    signal: stop.signal,
    events: {
      noted: (what, fault) => {
        if (fault !== undefined && faults.push(what) > scenes) stop.abort();
      },
    },
  });
  expect([outcome.violation, outcome.scenes]).toEqual([undefined, scenes]);
  expect(faults[0]).toMatch(first);
});
