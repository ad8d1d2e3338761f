import { toJson } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { importedLabs } from '../../labs/imported-labs.ts';
import { STRICT_OPTIONS } from '../../labs/submission-types.ts';

/** Returns the source of a lab's sample test. A lab without one may share another lab's, as Paxos shares Raft's. */
export function sampleTest(lab: LabInfo, root: string): string {
  const files = importedLabs(root, [lab]).map((id) => join(root, 'labs', id, 'src/sample.lockstep.ts'));
  const file = files.find((path) => existsSync(path));
  if (file === undefined) return plainSample(lab);
  return readFileSync(file, 'utf8').replace(/@lockstep\/lab-[\w-]+\/test/, `@lockstep/lab-${lab.id}/test`);
}

/** A sample for a teacher's own lab, whose clients we don't know. */
function plainSample({ id }: LabInfo): string {
  return `import { expect, testsOf } from '@lockstep/test-harness/suite';
import type { Cluster } from '@lockstep/lab-${id}/cluster';

const test = testsOf<Cluster>('${id}');

test('a server survives a restart', async (cluster) => {
  cluster.world.crash('n1');
  cluster.world.restart('n1');
  await cluster.world.sleep(1000);
  expect(cluster.world.isUp('n1')).toBe(true);
});
`;
}

/** Gives a sample's test one point, which puts it into part H. */
export function asHiddenTest(sample: string): string {
  return sample.replace(/^(test\('[^']*', )(\{ )?/m, (_, start: string, options?: string) =>
    options === undefined ? `${start}{ points: 1 }, ` : `${start}{ points: 1, `,
  );
}

/** Returns a tsconfig.json that points an editor to the suite types in this installation. */
export function suiteSettings(lab: LabInfo, folder: string, root: string): string {
  const base = relative(folder, root).split(sep).join('/');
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
    compilerOptions: { ...STRICT_OPTIONS, lib: ['esnext'], paths },
    include: [
      '*.ts',
      `${base}/libs/api/src/globals.d.ts`,
      `${base}/test-harness/runner/src/solution/modules/node-modules.d.ts`,
    ],
  });
}
