import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { create, TSError } from 'ts-node';
import { expect, test } from 'vitest';
import { documentsIn } from '../../src/documents.ts';
import { ROOT } from '../../src/files.ts';

/** The names that samples may use without declaring them. */
const NAMES = `
import type { Host } from '@lockstep/api';
import type { StateMachine } from '@lockstep/rsm';
import type { runSimulation } from '@lockstep/simulator/node';
declare global {
  const host: Host;
  const peers: string[];
  const machine: StateMachine<string, string> & { get(key: string): string };
  const lab: Parameters<typeof runSimulation>[0]['lab'];
  const implementation: Parameters<typeof runSimulation>[0]['implementation'];
}
`;

const { prepareStackTrace } = Error;
/** ts-node compiles a text that is in no file, and checks only that text, not the packages that it imports. */
const compiler = create({
  project: join(ROOT, 'tsconfig.json'),
  compilerOptions: { rootDir: ROOT, noUnusedLocals: false, noImplicitReturns: false },
  pretty: false,
});
// ts-node installs its own source maps. Later test files share this process, and need vitest's for their stacks.
Object.assign(Error, { prepareStackTrace });
compiler.compile(NAMES, join(ROOT, 'names.ts'));

/** Returns a sample's type errors. Its imports are resolved as if it were in the file `path`. */
function errorsIn(sample: string, path: string): string {
  try {
    compiler.compile(sample, path);
    return '';
  } catch (error) {
    if (error instanceof TSError) return error.diagnosticText;
    throw error;
  }
}

test('the samples of packages compile', () => {
  const documents = documentsIn(ROOT).filter((path) => /^(libs|test-harness)\//.test(relative(ROOT, path)));
  const errors = documents.flatMap((path) =>
    [...readFileSync(path, 'utf8').matchAll(/```ts\n([^]*?)```/g)].map(([, sample = ''], i) =>
      errorsIn(sample, `${path}.${i}.ts`),
    ),
  );
  // Each library's first sample is JavaScript, which the tests of tools/editions run.
  expect(errors.length).toBeGreaterThan(3);
  expect(errors.join('')).toBe('');
});

test.each([
  ['passes a wrong argument to the host', "await host.clock.sleep('long');", /TS2345/],
  [
    "imports a name that a library doesn't export",
    "import { startRuft } from 'lockstep/raft';",
    /TS(2305|2724)/,
  ],
])('ts-node refuses a sample that %s', (_, sample, error) => {
  expect(errorsIn(sample, join(ROOT, 'wrong.ts'))).toMatch(error);
});
