import type { LabInfo } from '@lockstep/test-harness/runner';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { localizerFor } from '../../src/language/translate.ts';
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
const { explainPass } = await import('../../src/testing/steps/milestones.ts');

const lab = { id: 'toy', folder: join(ROOT, 'labs/toy'), parts: [] } as unknown as LabInfo;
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

describe('a reader of Chinese', () => {
  const ENGLISH = '# Toy\n\n## Part\n\nBegin.\n\n**1. Ask.** How?\n\n**2. Count.** Why?\n';
  const CHINESE = '# 玩具\n\n## 部分\n\n开始。\n\n**1. 提问。** 怎样？\n\n**2. 计数。** 为何？\n';
  const NOTE = '老师只修改了这段文字的英文版';

  function read(english: string, chinese = CHINESE): string {
    explain(english);
    writeFiles(course, {
      'labs/toy/README.zh-CN.md': chinese,
      'node_modules/lockstep/originals/labs/toy/README.md': ENGLISH,
      'node_modules/lockstep/originals/labs/toy/README.zh-CN.md': CHINESE,
    });
    const { io, said } = quietIo();
    printSteps({ ...io, ...localizerFor('zh-CN') }, lab, readSteps(lab, 'zh-CN'));
    return said.join(' ');
  }

  test('gets the translation of an unedited handout', () => {
    expect(read(ENGLISH)).toMatch(/^[^A-Z]*开始[^A-Z]*怎样[^A-Z]*为何/);
    expect(read(ENGLISH)).not.toContain(NOTE);
  });

  test('gets English, with a note, for just the passages that were edited only in English', () => {
    expect(read(ENGLISH.replace('How?', 'Mine.'))).toMatch(RegExp(`开始.*${NOTE}.*Mine\\..*为何`));
    expect(read(ENGLISH.replace('Begin.', 'Mine.'))).toMatch(RegExp(`${NOTE}.*Mine\\..*怎样`));
  });

  test('gets the steps that were added in English, and not those that were removed', () => {
    const steps = read(ENGLISH.replace('**2. Count.** Why?', '**3. Add.** Mine.'));
    expect(steps).toMatch(/怎样.*Mine\./);
    expect(steps).not.toContain('为何');
  });

  test("gets the teacher's own translation", () => {
    const edited = ENGLISH.replace('How?', 'Mine.');
    expect(read(edited, CHINESE.replace('怎样？', '我的。'))).toMatch(/^[^A-Z]*我的[^A-Z]*$/);
    expect(read(ENGLISH, `${CHINESE}\n**3. 添加。** 我的。\n`)).toContain('我的');
  });
});
