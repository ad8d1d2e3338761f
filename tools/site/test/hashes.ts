import {
  buildFolder,
  buildReference,
  bundleOf,
  discoverLabs,
  REPO_ROOT,
  runJob,
  type LabInfo,
} from '@lockstep/runner';
import { inThisTurn, readTraceHashes } from '@lockstep/runner/vitest';
import type { RunResult } from '@lockstep/simulator/suite';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { assert, expect } from 'vitest';
import { builtOrThrow, layerBundles } from '../../../test-harness/runner/src/bundle/reference-bundles.ts';
import { sourcesIn } from './tab.ts';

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
  };
  globalThis.runOf = async (lab, files, asked) => {
    const runner = new Runner(lab.id, await stackOf({ lab: lab.id, files }, [lab], ''));
    const { traceHash, verdict, view } = await runner.run(asked, true);
    runner.close();
    return JSON.stringify({ traceHash, verdict, trace: view.trace });
  };`;

/** A tab of any browser that shows the site. */
interface Evaluator {
  evaluate(script: string): Promise<unknown>;
}

async function addDriver(page: Evaluator): Promise<void> {
  await page.evaluate(
    readFileSync(await bundleOf({ name: 'site-driver', source: DRIVER, isForBrowsers: true }), 'utf8'),
  );
}

const TRACES = join(REPO_ROOT, 'dist/different-traces');

/** Runs this turn's tests of a lab on its reference, in a page of the site, and expects Node's pinned trace hashes. */
export async function expectHashesOfNode(page: Evaluator, lab: LabInfo): Promise<void> {
  await addDriver(page);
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

/** Runs a solution that uses the whole language in a page of the site, and expects the terminal's trace. */
export async function expectLanguageOfNode(page: Evaluator): Promise<void> {
  const lab = (await discoverLabs()).find(({ id }) => id === 'raft');
  assert(lab !== undefined);
  const folder = 'tools/site/test/fixtures/whole-language';
  const files = Object.fromEntries(
    sourcesIn(folder).map((path) => [basename(path), readFileSync(path, 'utf8')]),
  );
  const run = { test: 'raft/A/initial-election', seed: '1' };
  const implementation = builtOrThrow(await buildFolder(join(REPO_ROOT, folder), lab));
  const { rows } = await runJob(
    { lab, implementation, layers: {}, runs: [run], record: true },
    () => undefined,
  );
  await addDriver(page);
  const asked = JSON.stringify([{ id: lab.id, entry: lab.entry, layers: [] }, files, run]);
  const inBrowser = JSON.parse(String(await page.evaluate(`runOf(...${asked})`))) as RunResult;
  const [onNode] = rows;
  const logOf = (row?: RunResult): string[] =>
    (row?.trace ?? []).flatMap(({ kind, text }) => (kind === 'log' ? text : []));
  for (const row of [onNode, inBrowser])
    expect(logOf(row), JSON.stringify(row?.verdict)).toContain('["the end"]');
  expect(logOf(inBrowser)).toEqual(logOf(onNode));
  expect(inBrowser.traceHash).toBe(onNode?.traceHash);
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
