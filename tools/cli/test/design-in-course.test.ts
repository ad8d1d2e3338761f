import type { LabInfo } from '@lockstep/test-harness/runner';
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { readSteps } from '../src/labs/handout-order.ts';
import { ROOT } from '../src/terminal/root.ts';
import { explainPass } from '../src/testing/milestones.ts';
import { quietIo, writeFiles } from './run-cli.ts';

// The students' edition is installed in a course, and the student is in another folder than the course's root.
vi.mock('../src/terminal/root.ts', async () => {
  const [{ mkdtempSync }, { tmpdir }] = [await import('node:fs'), await import('node:os')];
  return { ROOT: `${mkdtempSync(`${tmpdir()}/course-`)}/node_modules/lockstep` };
});
vi.mock('@lockstep/test-harness/runner', async (original) => ({
  ...(await original<object>()),
  IS_CHECKOUT: false,
}));

const course = dirname(dirname(ROOT));
afterAll(() => rmSync(course, { recursive: true }));

const QUESTION = '**1. Ask.** How?\n\n';
const withDesign = (text: string): string =>
  `${QUESTION}<details><summary>One design</summary>\n\n${text}\n\n</details>\n`;

/** Returns what a student sees after a pass, if the teacher has left this handout in the course. */
function explain(handout: string | undefined): string {
  rmSync(join(course, 'labs'), { recursive: true, force: true });
  writeFiles(course, {
    'package.json': '{ "dependencies": { "lockstep": "file:lockstep/lockstep-students-1.tgz" } }',
    'node_modules/lockstep/tarball.txt': 'lockstep-students-1.tgz',
    'node_modules/lockstep/labs/toy/README.md': withDesign('Our answer.'),
    ...(handout !== undefined && { 'labs/toy/README.md': handout }),
  });
  const lab = { id: 'toy', folder: join(ROOT, 'labs/toy'), parts: [] } as unknown as LabInfo;
  const { io, said } = quietIo();
  explainPass(io, lab, readSteps(lab));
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
