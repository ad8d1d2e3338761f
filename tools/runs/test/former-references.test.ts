import * as runner from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { withFormerReferences } from '../src/released/former-references.ts';
import { RELEASES } from '../src/released/releases.ts';
import { jobBase, ReferenceShelf } from '../src/running/implementation.ts';

test.each([
  ['raft', 'D/snapshot-install', 'a2fb5b26b4b0f805'],
  ['kv', 'B/minority', '364b691a8cac1990'],
  ['shardkv', 'B/deposed-owner', '242540373dd27edd'],
])('with its fixes undone, the reference of %s runs %s as in 1.3.0', async (lab, name, traceHash) => {
  const shelf = new ReferenceShelf(runner, await runner.discoverLabs());
  const former = withFormerReferences(await shelf.load(shelf.lab(lab)));
  const job = { ...jobBase(former), runs: [{ test: `${lab}/${name}`, seed: '1' }] };
  expect((await runner.runJob(job, () => undefined)).rows).toMatchObject([{ traceHash }]);
});

test("undoing the fix of MapReduce's reference gives it the hash that 1.4.0 recorded", async () => {
  const shelf = new ReferenceShelf(runner, await runner.discoverLabs());
  const { bundle } = withFormerReferences(await shelf.load(shelf.lab('mapreduce')));
  expect(bundle.hash).toBe(RELEASES[8]?.['mapreduce']?.runs?.reference);
});
