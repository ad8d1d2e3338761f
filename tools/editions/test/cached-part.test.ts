import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cachedPart } from '../src/cached-part.ts';
import { emptyFolder } from './installed.ts';

test('a part of the package is built again only after one of its inputs has changed', async () => {
  const [name, input] = [`test-${randomUUID()}`, join(emptyFolder(), 'input')];
  const build = async () => {
    let isBuilt = false;
    const value = await cachedPart(name, async () => {
      isBuilt = true;
      return { value: readFileSync(input, 'utf8'), inputs: [input] };
    });
    return { value, isBuilt };
  };
  writeFileSync(input, 'old');
  // A build that begins in the same millisecond as an edit isn't kept.
  await expect.poll(build).toEqual({ value: 'old', isBuilt: false });
  writeFileSync(input, 'new');
  expect(await build()).toEqual({ value: 'new', isBuilt: true });
});
