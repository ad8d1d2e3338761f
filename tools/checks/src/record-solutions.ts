/** `npm run record-solutions` adds each lab's worked solution to its past ones, for the search for copies. */
import { recordSolution } from '@lockstep/cli/labs/worked-parts';
import { discoverLabs } from '@lockstep/test-harness/runner';
import manifest from '../../../package.json' with { type: 'json' };

for (const lab of await discoverLabs()) recordSolution(lab, manifest.version);
console.log(
  `Recorded the worked solutions of ${manifest.version}. Commit labs/*/steps/past-solutions.json.br.`,
);
