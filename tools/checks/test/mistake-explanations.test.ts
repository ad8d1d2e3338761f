import { explainedMistakes } from '@lockstep/cli/labs/mistakes';
import { CHINESE } from '@lockstep/cli/language/zh-cn';
import { writeWhole } from '@lockstep/files';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkMistakeExplanations } from '../src/translations/mistakes.ts';

test('a changed explanation needs new Chinese, and its old Chinese is left over', () => {
  using lab = mkdtempDisposableSync(join(tmpdir(), 'lockstep-mistakes-'));
  const write = (path: string, value: object): void =>
    writeWhole(join(lab.path, 'steps', path), JSON.stringify(value));
  const check = (): string[] => checkMistakeExplanations({ id: 'queue', folder: lab.path });
  const mistake = { id: 'lost', title: 'No write', changes: [{ file: 'queue.ts', find: 'a', replace: 'b' }] };
  write('mistakes.zh-CN.json', { 'It is lost.': '它会丢失。' });

  write('mistakes/1/lost.json', { ...mistake, why: 'It is lost.' });
  expect(check()).toEqual([]);

  write('mistakes/1/lost.json', { ...mistake, why: 'A crash loses it.' });
  expect(check()).toEqual([
    'missing    labs/queue/steps/mistakes.zh-CN.json  "A crash loses it."',
    'left over  labs/queue/steps/mistakes.zh-CN.json  "It is lost."',
  ]);
});

test('every mistake has an explanation, and the dictionaries that a course gets have none of them', async () => {
  const explanations = (await discoverLabs())
    .flatMap(({ folder }) => explainedMistakes(folder))
    .map(({ why }) => why);

  expect(explanations).not.toEqual([]);
  expect(explanations).not.toContain('');
  expect(explanations.filter((why) => CHINESE.texts.has(why))).toEqual([]);
});
