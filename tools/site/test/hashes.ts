import { buildReference, bundleOf, discoverLabs, runJob, type LabInfo } from '@lockstep/runner';
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';

/** Calls the site's runner directly, because the page has no button that runs hundreds of tests on the references. */
const DRIVER = `
  import { Runner, stackOf } from './tools/site/src/page/runner.ts';
  globalThis.hashesOf = async (lab, labs, runs) => {
    const runner = new Runner(lab, await stackOf({ lab }, labs, ''));
    const outcomes = await Promise.all(runs.map((run) => runner.run(run, false)));
    runner.close();
    return outcomes.map(({ traceHash }, i) => runs[i].test + ' ' + traceHash);
  };`;

async function hashesOnNode(labs: LabInfo[], lab: LabInfo, runs: { test: string; seed: string }[]) {
  const bundle = async (id: string) => {
    const built = await buildReference(labs.find((one) => one.id === id) as LabInfo);
    if (!built.ok) throw new Error(built.message);
    return [id, built.bundle] as const;
  };
  const layers = Object.fromEntries(await Promise.all(lab.layers.map(bundle)));
  const { rows } = await runJob(
    { lab, implementation: (await bundle(lab.id))[1], layers, runs },
    () => undefined,
  );
  return rows.map((row) => `${row.test} ${row.traceHash}`);
}

/** Runs each test of a lab on its reference, in a page of the site and on Node, and compares the trace hashes. */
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
  const [here, there] = await Promise.all([
    page.evaluate(`hashesOf(...${asked})`),
    hashesOnNode(labs, lab, runs),
  ]);
  expect(there).toHaveLength(runs.length);
  expect(here).toEqual(there);
}
