import { toJson } from '@lockstep/grader';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { relative, sep } from 'node:path';
import { importedLabs } from '../shared/imported-labs.ts';
import { submissionCompilerOptions } from '../shared/submission-types.ts';

/** Returns the source of a sample suite. */
export function sampleSuite({ id }: LabInfo): string {
  return `import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '@lockstep/lab-${id}/cluster';

// Your tests form an extra part, with ids like ${id}/H/first. See the lab's own suite for examples.
const first = defineTest<Cluster>({
  id: '${id}/H/first',
  title: 'A first test',
  about: 'Describe what this test checks, and why.',
  points: 1,
  servers: 3,
  async run(cluster) {
    // Your editor lists the cluster's methods. Use the cluster's world to fail the run with a reason.
    await Promise.resolve(cluster);
  },
});

export default definePart<Cluster>({ id: 'H', title: 'Hidden tests', tests: [first] });
`;
}

/** Returns a tsconfig.json that points an editor to the suite types in this installation. */
export function suiteSettings(lab: LabInfo, folder: string, root: string): string {
  const base = relative(folder, root).split(sep).join('/');
  const { paths: _, ...options } = submissionCompilerOptions(`${base}/libs/api/src`) as Record<
    string,
    unknown
  >;
  const paths = {
    '@lockstep/api': [`${base}/libs/api/src/index.ts`],
    '@lockstep/sentences': [`${base}/libs/sentences/src/index.ts`],
    '@lockstep/linearizability': [`${base}/libs/linearizability/src/index.ts`],
    '@lockstep/guest-machine': [`${base}/libs/guest-machine/src/index.ts`],
    '@lockstep/test-harness/*': [`${base}/test-harness/src/*.ts`],
    '@lockstep/simulator/*': [`${base}/test-harness/simulator/src/*/index.ts`],
    ...Object.fromEntries(
      importedLabs(root, [lab]).map((id) => [`@lockstep/lab-${id}/*`, [`${base}/labs/${id}/src/*.ts`]]),
    ),
  };
  return toJson({
    compilerOptions: { ...options, paths },
    include: ['*.ts', `${base}/libs/api/src/globals.d.ts`],
  });
}
