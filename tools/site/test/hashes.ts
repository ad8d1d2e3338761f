import { buildReference, bundleOf, discoverLabs, REPO_ROOT, runJob, type LabInfo } from '@lockstep/runner';
import { inThisTurn, readTraceHashes } from '@lockstep/runner/vitest';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { builtOrThrow, layerBundles } from '../../../test-harness/runner/src/bundle/reference-bundles.ts';

/**
 * Calls the site's runner directly, because the page has no button that runs hundreds of tests on the references.
 * Every run is recorded, since an engine's fault may not happen twice.
 */
const DRIVER = `
  import { Runner, stackOf } from './tools/site/src/page/runner.ts';
  globalThis.hashesOf = async (lab, labs, pinned) => {
    const runner = new Runner(lab, await stackOf({ lab }, labs, ''));
    const results = [];
    for (const [test, hash] of pinned) {
      const { traceHash, verdict, view } = await runner.run({ test, seed: '1' }, true);
      const events = traceHash === hash ? [] : (view?.trace ?? []).map((event) => JSON.stringify(event));
      results.push({ test, outcome: [traceHash, verdict.message ?? verdict.status].join(' '), events });
    }
    runner.close();
    return results;
  };`;

const TRACES = join(REPO_ROOT, 'dist/different-traces');

/** Runs this turn's tests of a lab on its reference, in a page of the site, and expects Node's pinned trace hashes. */
export async function expectHashesOfNode(
  page: { evaluate(script: string): Promise<unknown> },
  lab: LabInfo,
): Promise<void> {
  await page.evaluate(
    readFileSync(await bundleOf({ name: 'site-driver', source: DRIVER, isForBrowsers: true }), 'utf8'),
  );
  const labs = await discoverLabs();
  const hashes = readTraceHashes(lab);
  const pinned = inThisTurn(lab.parts.flatMap((part) => part.tests)).map(({ id }) => [id, hashes?.get(id)]);
  const asked = JSON.stringify([lab.id, labs.map(({ id, layers }) => ({ id, layers })), pinned]);
  const results = (await page.evaluate(`hashesOf(...${asked})`)) as {
    test: string;
    outcome: string;
    events: string[];
  }[];
  expect(results).toHaveLength(pinned.length);
  for (const { test, outcome, events } of results) {
    const where =
      events.length === 0 ? '' : `: compare the traces in ${await keepTraces(labs, lab, test, events)}`;
    expect.soft(outcome, test + where).toBe(`${hashes?.get(test)} pass`);
  }
}

/** Writes the browser's events beside Node's, one on each line for `diff`, and returns their folder. */
async function keepTraces(
  labs: readonly LabInfo[],
  lab: LabInfo,
  test: string,
  events: string[],
): Promise<string> {
  mkdirSync(TRACES, { recursive: true });
  const folder = mkdtempSync(join(TRACES, `${test.replaceAll('/', '-')}-`));
  writeFileSync(join(folder, 'browser.jsonl'), events.join('\n'));
  const code = {
    lab,
    implementation: builtOrThrow(await buildReference(lab)),
    layers: await layerBundles(labs, lab),
  };
  const { rows } = await runJob(
    { ...code, runs: [{ test, seed: '1' }], record: true, inspect: true },
    () => undefined,
  );
  writeFileSync(
    join(folder, 'node.jsonl'),
    (rows[0]?.trace ?? []).map((event) => JSON.stringify(event)).join('\n'),
  );
  return folder;
}
