import type { LabInfo } from '@lockstep/test-harness/runner';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { makeFolder, quietIo, writeFiles } from '../run-cli.ts';

const ROOT_MODULE = '../../src/terminal/root.ts';
const RUNNER = '@lockstep/test-harness/runner';

// The students' package is installed in a course, and the student is in another folder than the course's root.
const course = makeFolder();
const ROOT = join(course, 'node_modules/lockstep');

// Test files share a process, so modules that are loaded already would keep the real values.
vi.resetModules();
vi.doMock(ROOT_MODULE, () => ({ ROOT }));
vi.doMock(RUNNER, async (original) => ({ ...(await original<object>()), IS_CHECKOUT: false }));
afterAll(() => {
  for (const path of [ROOT_MODULE, RUNNER]) vi.doUnmock(path);
  vi.resetModules();
});

const { readSteps } = await import('../../src/labs/handout-order.ts');
const { printSteps } = await import('../../src/labs/step-text.ts');
const { explainPass } = await import('../../src/testing/milestones.ts');

const QUESTION = '**1. Ask.** How?\n\n';
const withDesign = (text: string): string =>
  `${QUESTION}<details><summary>One design</summary>\n\n${text}\n\n</details>\n`;

/** Returns what a student sees after a pass, if the teacher has left this handout in the course. */
function explain(handout: string | undefined, print = explainPass): string {
  rmSync(join(course, 'labs'), { recursive: true, force: true });
  writeFiles(course, {
    'package.json': '{ "dependencies": { "lockstep": "file:lockstep/lockstep-students-1.tgz" } }',
    'node_modules/lockstep/tarball.txt': 'lockstep-students-1.tgz',
    'node_modules/lockstep/labs/toy/README.md': withDesign('Our answer.'),
    ...(handout !== undefined && { 'labs/toy/README.md': handout }),
  });
  const lab = { id: 'toy', folder: join(ROOT, 'labs/toy'), parts: [] } as unknown as LabInfo;
  const { io, said } = quietIo();
  print(io, lab, readSteps(lab));
  return said.join('\n');
}

test("a course shows the design as the teacher's handout has it", () => {
  expect(explain(withDesign("The teacher's answer."))).toContain("The teacher's answer.");
});

test('a course shows no design that the teacher has deleted', () => {
  expect(explain(QUESTION)).toBe('');
});

test('a course shows no design if the teacher has deleted the handout', () => {
  expect(explain(undefined)).toBe('');
});

test("a step is printed from the teacher's handout, and never from the package's", () => {
  expect(explain('**1. Ask.** In my words.\n', printSteps)).toContain('In my words.');
  expect(explain(undefined, printSteps)).not.toContain('How?');
});

test('a fold that the teacher has renamed is neither printed nor offered as a hint', () => {
  const handout = withDesign('An answer.').replace('One design', 'Solution');
  expect(explain(handout, printSteps)).not.toMatch(/answer|solution|hint/i);
});
