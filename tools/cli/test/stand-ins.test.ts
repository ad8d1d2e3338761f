import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { suiteReportSchema, type SuiteReport } from '../src/testing/report/suite-report.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** A short test of the store. */
const TEST = ['test', 'kv', '--test', 'kv/B/basic', '--seed', '1', '--json', 'report.json'];

const layerOf = (cwd: string): SuiteReport['layers'][string] | undefined =>
  suiteReportSchema.parse(JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'))).layers['raft'];

describe('another replicated log below the store', () => {
  test('can be the reference of a lab with the same contract', async () => {
    const cwd = makeFolder();
    expect(await lockstep(TEST, { cwd })).toMatchObject({ status: 0 });
    const raft = layerOf(cwd);
    expect(await lockstep([...TEST, '--with', 'raft=paxos'], { cwd })).toMatchObject({ status: 0 });
    expect(layerOf(cwd)?.hash).not.toBe(raft?.hash);
  });

  test("is our own if the lab that is named is the layer's", async () => {
    const cwd = makeFolder();
    await lockstep(TEST, { cwd });
    const reference = layerOf(cwd);
    expect(await lockstep([...TEST, '--with', 'raft=raft'], { cwd })).toMatchObject({ status: 0 });
    expect(layerOf(cwd)).toEqual(reference);
  });

  test("can be a folder with such a lab's entry file, which takes precedence over a lab name", async () => {
    const cwd = makeFolder();
    cpSync(join(ROOT, 'labs/zab/starter'), join(cwd, 'paxos'), { recursive: true });
    const { status, out } = await lockstep([...TEST, '--with', 'raft=paxos'], { cwd });
    expect(out).toContain('Zab part');
    expect(status).toBe(1);
  });
});
