import { buildFolder, bundleOf, REPO_ROOT, runJob } from '@lockstep/runner';
import type { TraceEvent } from '@lockstep/simulator/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { builtOrThrow } from '../../../test-harness/runner/src/bundle/reference-bundles.ts';
import type { Outcome } from '../src/formats.ts';
import { labOf } from './player.ts';
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium', 'firefox');

const FOLDER = join(REPO_ROOT, 'tools/site/test/fixtures/imported-modules');
const SOURCE = readFileSync(join(FOLDER, 'raft.ts'), 'utf8');
const RUN = { test: 'raft/A/initial-election', seed: '1' };

const DRIVER = `
  import { Runner, stackOf } from './tools/site/src/page/runner.ts';
  globalThis.outcomeOf = async (files, asked) => {
    const labs = [{ id: 'raft', entry: 'raft.ts', layers: [] }];
    const runner = new Runner('raft', await stackOf({ lab: 'raft', files }, labs, ''));
    const { verdict, traceHash, view } = await runner.run(asked, true);
    runner.close();
    return JSON.stringify({ verdict, traceHash, view: { trace: view.trace } });
  };`;

async function outcomeIn({ page }: Tab, files: object, run: object): Promise<Outcome> {
  const driver = await bundleOf({ name: 'modules-driver', source: DRIVER, isForBrowsers: true });
  await page.evaluate(readFileSync(driver, 'utf8'));
  return JSON.parse(
    (await page.evaluate(`outcomeOf(...${JSON.stringify([files, run])})`)) as string,
  ) as Outcome;
}

const logsIn = (trace: readonly TraceEvent[] = []): string[] =>
  trace.flatMap((event) => (event.kind === 'log' ? event.text : []));

test("a solution that uses each module has the terminal's trace, and fails at its own line", async ({
  open,
}) => {
  const lab = labOf('raft');
  const implementation = builtOrThrow(await buildFolder(FOLDER, lab));
  const { rows } = await runJob(
    { lab, implementation, layers: {}, runs: [RUN], record: true },
    () => undefined,
  );
  const { verdict, traceHash, view } = await outcomeIn(await open('#/course'), { 'raft.ts': SOURCE }, RUN);
  expect(logsIn(view?.trace)).toEqual(logsIn(rows[0]?.trace));
  expect(traceHash).toBe(rows[0]?.traceHash);
  const line = SOURCE.split('\n').findIndex((text) => text.includes("'the end'")) + 1;
  expect(verdict).toMatchObject({
    message: expect.stringContaining('the end'),
    stack: expect.stringMatching(new RegExp(String.raw`^at (.* \()?raft\.ts:${line}:`)),
  });
});

test('only code that imports a module loads them, and an own test may use p-queue', async ({ open }) => {
  const tab = await open('#/course');
  const hasLoaded = (): Promise<unknown> =>
    tab.page.evaluate(
      `performance.getEntriesByType('resource').some(({ name }) => name.includes('/modules-'))`,
    );
  const idle = SOURCE.replace(/^import (?!\{ RAFT).*|^class .*|.*void useModules.*/gm, '');
  const files = { 'raft.ts': idle };
  await outcomeIn(tab, files, RUN);
  expect(await hasLoaded()).toBe(false);
  const own = `import { test } from '@lockstep/lab-raft/test';
    import assert from 'node:assert';
    import PQueue from 'p-queue';
    test('queued', async (cluster) => {
      const queue = new PQueue({ concurrency: 1 });
      void queue.add(() => cluster.sleep(5));
      await queue.onIdle();
      assert.strictEqual(await queue.add(() => 7), 8);
    });`;
  const { verdict } = await outcomeIn(
    tab,
    { ...files, 'a.lockstep.ts': own },
    { test: 'raft/T/queued', seed: '1' },
  );
  expect(verdict).toMatchObject({
    message: expect.stringContaining('7 !== 8'),
    stack: expect.stringMatching(/^at a\.lockstep\.ts:8:/),
  });
  expect(await hasLoaded()).toBe(true);
});
