import { bundleOf, discoverLabs, type LabInfo } from '@lockstep/runner';
import { readTraceHashes } from '@lockstep/runner/vitest';
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';

/** Calls the site's runner directly, because the page has no button that runs hundreds of tests on the references. */
const DRIVER = `
  import { Runner, stackOf } from './tools/site/src/page/runner.ts';
  globalThis.hashesOf = async (lab, labs, runs) => {
    const runner = new Runner(lab, await stackOf({ lab }, labs, ''));
    const outcomes = await Promise.all(runs.map((run) => runner.run(run, false)));
    runner.close();
    return outcomes.map(({ traceHash, verdict }, i) =>
      [runs[i].test, traceHash, verdict.message ?? verdict.status].join(' '));
  };`;

/** Runs each test of a lab on its reference, in a page of the site, and expects Node's pinned trace hashes. */
export async function expectHashesOfNode(
  page: { evaluate(script: string): Promise<unknown> },
  lab: LabInfo,
): Promise<void> {
  await page.evaluate(
    readFileSync(await bundleOf({ name: 'site-driver', source: DRIVER, isForBrowsers: true }), 'utf8'),
  );
  const labs = await discoverLabs();
  const tests = lab.parts.flatMap((part) => part.tests);
  const runs = tests.map(({ id }) => ({ test: id, seed: '1' }));
  const asked = JSON.stringify([lab.id, labs.map(({ id, layers }) => ({ id, layers })), runs]);
  const pinned = readTraceHashes(lab);
  expect(await page.evaluate(`hashesOf(...${asked})`)).toEqual(
    tests.map(({ id }) => `${id} ${pinned?.get(id)} pass`),
  );
}
