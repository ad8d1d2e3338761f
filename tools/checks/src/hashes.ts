/** `npm run hashes [-- LAB...]` rewrites the tables of trace hashes, and lists the tests whose rows changed. */
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { pinTraceHashes, readTraceHashes } from '@lockstep/test-harness/vitest';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

const labs = await discoverLabs();
const asked = process.argv.slice(2);
const unknown = asked.find((id) => id !== 'go' && !labs.some((lab) => lab.id === id));
if (unknown !== undefined) {
  console.error(`There is no lab "${unknown}". The labs are ${labs.map(({ id }) => id).join(', ')}.`);
  process.exit(2);
}
for (const lab of labs.filter(({ id }) => asked.length === 0 || asked.includes(id))) {
  const before = readTraceHashes(lab) ?? new Map<string, string>();
  const after = await pinTraceHashes(labs, lab);
  const changed = [...before].filter(([id, hash]) => after.get(id) !== hash);
  const added = [...after.keys()].filter((id) => !before.has(id));
  console.log(`${lab.id}: ${after.size} tests, ${added.length} new, ${changed.length} changed`);
  for (const [id] of changed) console.log(`  ${id}${after.has(id) ? '' : ' is gone'}`);
}
// Go's table needs a certain compiler, so it's rewritten only on request.
if (asked.includes('go'))
  execFileSync(process.execPath, [...process.execArgv, join(REPO_ROOT, 'tools/go/test/pin-hashes.ts')], {
    stdio: 'inherit',
  });
else if (asked.length === 0) console.log('go: not checked; run `npm run hashes -- go`');
