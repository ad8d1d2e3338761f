import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PLATFORMS } from '../src/platforms/platforms.ts';

const SOURCE = join(import.meta.dirname, '../src');

test("only a platform's own folder uses its name as a value", () => {
  const files = globSync('**/*.{ts,tsx}', { cwd: SOURCE }).map((file) => file.replaceAll('\\', '/'));
  expect(files).toContain('reconcile/match.ts');
  const strays = files.flatMap((file) => {
    const text = readFileSync(join(SOURCE, file), 'utf8');
    return PLATFORMS.filter(({ name }) => {
      const folders = [`platforms/${name.toLowerCase().replaceAll(' ', '')}/`, 'migrations/'];
      return text.includes(`'${name}'`) && !folders.some((folder) => file.startsWith(folder));
    }).map(
      ({ name }) => `${file} names ${name}. Add what it means to platforms/platform.ts, and ask for that.`,
    );
  });
  expect(strays).toEqual([]);
});
