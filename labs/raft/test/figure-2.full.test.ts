import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import {
  buildFolder,
  ChildKeeper,
  discoverLabs,
  readReference,
  REPO_ROOT,
  runJob,
} from '@lockstep/test-harness/runner';
import type { BuildOutcome } from '@lockstep/test-harness/runner';
import { inThisTurn } from '@lockstep/test-harness/vitest';
import { afterAll, expect, test } from 'vitest';

const [found] = await discoverLabs('raft');
if (found === undefined) throw new Error('the Raft lab is missing');
const lab = found;
const keeper = new ChildKeeper();
afterAll(() => keeper.close());

/** Recording is slow, so a long run ends after this many events. */
const MAX_EVENTS = 3000;
const ALL = lab.parts.flatMap(({ tests }) => tests.map(({ id }) => id));

function patched(path: string): Promise<BuildOutcome> {
  const sources = readReference(lab);
  const patch = parseBug(readFileSync(join(lab.folder, path), 'utf8'), path);
  return sources.bundleWith(path, applyBug(patch, sources.files));
}

/** Only failed runs are checked, so this makes each passing run exceed a limit on events shortly before its end. */
async function findingsOf(built: BuildOutcome, tests: readonly string[]): Promise<string[]> {
  if (!built.ok) throw new Error(String(built.message));
  const job = { lab, implementation: built.bundle, layers: {} };
  const asked = tests.map((id) => ({ test: id, seed: '1', maxEvents: MAX_EVENTS }));
  const { rows } = await runJob({ ...job, runs: asked }, () => undefined, { keeper });
  const runs = rows.map(({ test: id, seed, verdict, counters }) => ({
    test: id,
    seed,
    maxEvents: verdict.status === 'pass' ? Math.floor(0.9 * counters.events) : MAX_EVENTS,
  }));
  const recorded = await runJob({ ...job, runs, record: true, inspect: true }, () => undefined, { keeper });
  expect(recorded.rows.map(({ verdict }) => verdict.status)).toEqual(tests.map(() => 'fail'));
  return recorded.rows.flatMap(({ test: id, verdict }) => {
    const sentence =
      verdict.status === 'fail' ? [verdict.explanation, ...(verdict.explanation?.details ?? [])] : [];
    return sentence.flatMap((one) =>
      /figure-2\/|no explanation/.test(JSON.stringify(one ?? '')) ? [`${id}: ${one?.message}`] : [],
    );
  });
}

test('the check against Figure 2 names the rule that a bug breaks', async () => {
  const findings = await findingsOf(await patched('bugs/heartbeat-without-check.json'), [
    'raft/B/fail-agree',
  ]);
  expect(findings.filter((row) => row.includes('(Figure 2'))).toEqual([
    expect.stringContaining('AppendEntries rule 2'),
  ]);
});

for (const [i, name] of ['async-loops', 'event-driven', 'ticks-and-messages'].entries())
  test(`it is silent on the example ${name}`, async () => {
    const built = await buildFolder(join(REPO_ROOT, 'examples/submissions/raft', name), lab);
    expect(await findingsOf(built, inThisTurn(ALL, i))).toEqual([]);
  });

for (const [i, name] of readdirSync(join(lab.folder, 'test/variants')).entries())
  test(`it is silent on the variant ${name}`, async () => {
    expect(await findingsOf(await patched(`test/variants/${name}`), inThisTurn(ALL, i))).toEqual([]);
  });
