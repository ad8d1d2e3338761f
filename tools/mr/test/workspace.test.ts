import { existsSync, mkdirSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Workspace } from '../src/workspace.ts';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();

it("an output folder opens even if a killed command's worker is still writing to it", async () => {
  const disk = folder.in('out/.mr/nodes/w1/disk');
  mkdirSync(disk, { recursive: true });
  const writeDuringCleanup = async () => {
    while (existsSync(disk)) await setImmediate();
    for (let i = 0; i < 20; i++) {
      mkdirSync(folder.in(`out/.mr/nodes/late-${i}`), { recursive: true });
      await setImmediate();
    }
  };
  const [workspace] = await Promise.all([
    Workspace.open(folder.in('out'), { fingerprint: 'job', reduceTasks: 1 }),
    writeDuringCleanup(),
  ]);
  await workspace[Symbol.asyncDispose]();
  expect(existsSync(folder.in('out/.mr/nodes'))).toBe(false);
});
