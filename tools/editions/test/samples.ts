import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { run } from './installed.ts';

/** The libraries that students get too. */
export const COMMON = ['api', 'host', 'linearizability'];
export const LIBRARIES = [
  ...COMMON,
  ...'dynamo kv mapreduce paxos primary-backup raft reshard rsm shardkv zab'.split(' '),
];

/** Returns the code samples of a document. */
export function samplesIn(document: string): string[] {
  return readFileSync(join(REPO_ROOT, document), 'utf8').match(/(?<=^```[jt]s\n)[^]*?(?=^```)/gm) ?? [];
}

/** Runs the first sample of each library's README in a project that has the package. */
export async function runSamples(project: string, names = LIBRARIES): Promise<void> {
  for (const name of names) {
    const [sample = ''] = samplesIn(`libs/${name}/README.md`);
    expect(sample).toContain(`from 'lockstep/${name}'`);
    writeFileSync(join(project, `${name}.mjs`), sample);
    const { status, output } = await run(project, process.execPath, [`${name}.mjs`], { LOCKSTEP_SEEDS: '2' });
    expect.soft(status, `${name}: ${output}`).toBe(0);
  }
}
