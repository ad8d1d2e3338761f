import { expect, it, onTestFinished } from 'vitest';
import { buildApp } from '../src/prepare.ts';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();

it("rebuilds a cached application when an import or the bundle's relative paths change", async () => {
  const file = folder.write('app.ts', `export { word } from './word.ts';`);
  folder.write('word.ts', `export const word = 'one';`);
  expect((await buildApp(file)).code).toContain('"one"');
  folder.write('word.ts', `export const word = 'two';`);
  expect((await buildApp(file)).code).toContain('"two"');
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(folder.path);
  expect((await buildApp(file)).code).toContain('// word.ts');
});
