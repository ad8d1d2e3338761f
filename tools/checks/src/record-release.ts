/**
 * `npm run record-release` keeps what later versions need to know of this one: the worked solutions, for the search for
 * copies, and the tests with their points, for `testsFrom`.
 */
import { recordSolution } from '@lockstep/cli/labs/worked-parts';
import { writeWhole } from '@lockstep/files';
import { completeCatalogue, installedCatalogue, listTests } from '@lockstep/grader/terms';
import { otherLanguage } from '@lockstep/runs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../../package.json' with { type: 'json' };
import { ROOT } from './files.ts';

const CATALOGUES = 'tools/grader/src/migrations/released-catalogues.json';

const [labs, go] = [await discoverLabs(), await otherLanguage()];
for (const lab of labs) recordSolution(lab, manifest.version);

const listed = labs.map((lab) => [lab.id, listTests(completeCatalogue(installedCatalogue(), lab, go))]);
const earlier = JSON.parse(readFileSync(join(ROOT, CATALOGUES), 'utf8')) as object;
const all = { ...earlier, [manifest.version]: Object.fromEntries(listed) };
writeWhole(join(ROOT, CATALOGUES), `${JSON.stringify(all, undefined, 2)}\n`);
console.log(`Recorded ${manifest.version}. Commit labs/*/steps/past-solutions.json.br and ${CATALOGUES}.`);
