import { expect, it } from 'vitest';
import { buildApp } from '../src/prepare.ts';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();

it('rebuilds a cached application when a file that it imports changes', async () => {
  const file = folder.write('app.ts', `export { word } from './word.ts';`);
  folder.write('word.ts', `export const word = 'one';`);
  expect((await buildApp(file)).code).toContain('"one"');
  folder.write('word.ts', `export const word = 'two';`);
  expect((await buildApp(file)).code).toContain('"two"');
});
