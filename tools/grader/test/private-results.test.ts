import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ToyClass } from './helpers.ts';

const isOpen = (path: string): boolean => (statSync(path).mode & 0o077) !== 0;

function everythingIn(folder: string): string[] {
  return [
    folder,
    ...readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((one) => join(folder, one)),
  ];
}

test('no file or folder of the results is open to other accounts', async () => {
  const toy = new ToyClass('ann', 'bob');
  await toy.grade({ script: () => 'fail' });
  await toy.grade({ isFresh: true });
  await toy.grade({ script: () => 'fail', isFresh: true });
  const paths = everythingIn(toy.in('out'));
  expect(paths.join()).toMatch(/earlier.1.failures/);
  expect(paths.filter(isOpen)).toEqual([]);
});

test('results that everyone could read are closed when they are graded again', async () => {
  const toy = new ToyClass('ann', 'bob');
  const out = toy.in('out');
  await toy.grade({ script: () => 'fail' });
  for (const path of everythingIn(out)) chmodSync(path, 0o755);
  await toy.grade({ students: ['ann'] });
  expect([out, ...readdirSync(out).map((name) => join(out, name))].filter(isOpen)).toEqual([]);
});

test("a folder with the teacher's other files keeps its permissions, and only the results are closed", async () => {
  const toy = new ToyClass('ann', 'bob');
  const [out, notes] = [toy.in('out'), toy.in('out/notes.txt')];
  mkdirSync(out);
  writeFileSync(notes, '');
  for (const path of [out, notes]) chmodSync(path, 0o755);
  await toy.grade({ script: () => 'fail' });
  expect(everythingIn(out).filter(isOpen)).toEqual([out, notes]);
});
