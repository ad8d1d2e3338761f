/** `npm run release` records what this version promises: its types, tests, points, stored runs and labs. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { recordSolution } from '@lockstep/cli/labs/worked-parts';
import { buildReference, discoverLabs, runIdentity, type LabInfo } from '@lockstep/test-harness/runner';
import { ROOT } from './files.ts';
import { importPaths, promised, recordDeclarations, releasedDeclarations } from './promise/declarations.ts';
import { freezeGeneratedLab } from './promise/generated-lab.ts';
import { freezeLabs, RELEASED_LABS } from './promise/released-labs.ts';

/** Returns a `LabRecord`, which the grader's releases.ts defines. */
async function recordOf(lab: LabInfo): Promise<object> {
  const built = await buildReference(lab);
  if (!built.ok) throw new Error(built.message);
  const graded = lab.parts.flatMap(({ tests }) => tests);
  const scoring = [...graded, ...(lab.replaced ?? [])].map(({ id, points, situations }) => [
    id,
    [points, ...Object.keys(situations)],
  ]);
  return {
    runs: { identity: await runIdentity(lab, []), reference: built.bundle.hash },
    tests: graded.map(({ id }) => id),
    searched: (lab.searched ?? []).map(({ id }) => id),
    scoring: Object.fromEntries(scoring),
  };
}

const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string };
const file = `tools/runs/src/released/release-${version}.json`;
if (existsSync(join(ROOT, file))) {
  console.error(`${version} is released already. Run "npm version minor --no-git-tag-version" first.`);
  process.exit(1);
}
const labs: Record<string, object> = {};
for (const lab of await discoverLabs()) labs[lab.id] = await recordOf(lab);
const oneListPerLine = JSON.stringify(labs, undefined, 2).replace(/\[\n[^]*?\n *\]/g, (list) =>
  JSON.stringify(JSON.parse(list)),
);
writeFileSync(join(ROOT, file), `${oneListPerLine}\n`);
recordDeclarations(version, promised(importPaths(), [...releasedDeclarations().values()]));
freezeLabs(version);
for (const lab of await discoverLabs()) recordSolution(lab, version);
await freezeGeneratedLab(version);
console.log(`Wrote these, which you need to commit:
  ${file}: add it to RECORDS in releases.ts, in the same folder
  tools/checks/test/fixtures/declarations/${version}.json.br
  ${RELEASED_LABS}/${version}.json.br
  labs/*/steps/released.json.br
  tools/nx-plugin/test/fixtures/released/${version}: add a teacher's suite, as the earlier releases have`);
