import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';

type Table = Readonly<Record<string, string | readonly string[]>>;

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** Each table of sentences, and its frozen wording. */
const TABLES = [
  ['libs/linearizability/src', 'released/hashed-words.ts'],
  ['test-harness/simulator/src/suite', '../released/hashed-suite-words.ts'],
  ['test-harness/simulator/src/trace', '../released/hashed-trace-words.ts'],
  ...readdirSync(join(ROOT, 'labs')).flatMap((lab) =>
    ['released/hashed-words.ts', 'hashed-words.ts']
      .filter((file) => existsSync(join(ROOT, 'labs', lab, 'src', file)))
      .map((file) => [`labs/${lab}/src`, file]),
  ),
];

function placeholdersIn(words: Table[string] = ''): string[] {
  return (
    [words]
      .flat()
      .join('')
      .match(/(?<=\{)\w+/g) ?? []
  );
}

async function load<Exports>(folder: string, file: string): Promise<Exports> {
  return (await import(pathToFileURL(join(ROOT, folder, file)).href)) as Exports;
}

/** These sentences hash a value that they don't show. labs/kv/test/client.test.ts checks that it's still passed. */
const OTHER_VALUES = ['padded value', 'acquired', 'releasing'];

// The types require a value for each English placeholder only, so dropping one would drop a hashed value.
test.each(TABLES)('the sentences in %s keep every placeholder that is hashed', async (folder, file) => {
  const { HASHED_WORDS } = await load<{ HASHED_WORDS: Table }>(folder, file);
  const exported = await load<Record<string, { english?: Table }>>(folder, 'words.ts');
  const english = Object.values(exported).find((one) => one.english !== undefined)?.english ?? {};
  for (const [id, words] of Object.entries(HASHED_WORDS)) {
    expect(Object.keys(english)).toContain(id);
    if (OTHER_VALUES.includes(id)) continue;
    expect(placeholdersIn(english[id]), id).toEqual(expect.arrayContaining(placeholdersIn(words)));
  }
});
