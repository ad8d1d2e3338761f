import { ARCHIVE_START } from '@lockstep/handouts/archive';
import { discoverLabs, REPO_ROOT } from '@lockstep/runner';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { expectHashesOfNode } from './hashes.ts';
import { lockstep } from './tab.ts';
import { RAFTS, testIn, testWithFirefox } from './visit.ts';

const test = testIn('chromium', 'firefox');

for (const lab of await discoverLabs())
  test(`the tests of ${lab.id} have the same trace hash as on Node`, async ({ open }) => {
    await expectHashesOfNode((await open('#/course')).page, lab);
  });

for (const lab of ['raft', 'mapreduce'])
  test(`a ${lab} with today's built-ins and all imports has the terminal's hashes`, async ({
    open,
    folder,
  }) => {
    const example = join(REPO_ROOT, 'examples/submissions', lab, 'event-driven');
    const inTerminal = await hashesInTerminal(folder, lab, example);
    const tab = await open(`#/lab/${lab}`);
    await tab.upload(...readdirSync(example).map((name) => join(example, name)));
    expect(await tab.run('*')).toContain(' passed, 0 failed');
    expect(await tab.hashes()).toEqual(inTerminal);
  });

async function hashesInTerminal(folder: string, lab: string, impl: string): Promise<object> {
  await lockstep(folder, 'test', lab, '--impl', impl, ...'--seeds 1 --json runs.json'.split(' '));
  const { tests } = JSON.parse(readFileSync(join(folder, 'runs.json'), 'utf8')) as {
    tests: { id: string; runs: { traceHash: string }[] }[];
  };
  return Object.fromEntries(tests.map(({ id, runs }) => [id, runs[0]?.traceHash]));
}

/** Returns the bytes of a zip archive, without the date in each file's local and central header. */
function withoutDates(archive: Buffer): string {
  return archive.toString('latin1').replace(/(?<=PK\x03\x04[^]{8}|PK\x01\x02[^]{10})[^]{2}/g, '');
}

const testOfDownload = testWithFirefox();

testOfDownload(
  'the download is the archive that `submit` makes but for its dates, and has the same hashes on the command line',
  async ({ open, folder }) => {
    const submitted = join(folder, 'raft-submission.zip');
    const [tab] = await Promise.all([
      open('#/lab/raft'),
      lockstep(folder, 'submit', 'raft', join(REPO_ROOT, RAFTS, 'async-loops')),
    ]);
    await tab.upload(submitted);
    await tab.click('Cancel');
    expect(await tab.run('*')).toContain(' passed, 0 failed');
    const download = await tab.download('Download');
    expect(withoutDates(download)).toBe(withoutDates(readFileSync(submitted)));
    // Otherwise `lockstep submit` would replace the download, which has the same name.
    expect(download.toString('latin1')).not.toMatch(ARCHIVE_START);
    writeFileSync(join(folder, 'download.zip'), download);
    expect(await tab.hashes()).toEqual(await hashesInTerminal(folder, 'raft', 'download.zip'));
  },
);
