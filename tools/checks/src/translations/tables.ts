import { placeholdersIn } from '@lockstep/cli/language/translate';
import type { Translations } from '@lockstep/cli/language/translations';
import { readdirSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** All sentence tables, keyed by table name and then by sentence id. */
export type Tables = Translations['tables'];

/** The files with English tables, apart from those of the labs. */
const FILES = {
  store: 'test-harness/simulator/src/explain/store/words.ts',
  bundler: 'test-harness/runner/src/bundle/words.ts',
  errors: 'test-harness/simulator/src/world/words.ts',
  explain: 'test-harness/simulator/src/explain/words.ts',
  follow: 'test-harness/simulator/src/explain/follow/words.ts',
  profile: 'test-harness/simulator/src/explain/profile/words.ts',
  history: 'libs/linearizability/src/words.ts',
  'figure-2': 'labs/raft/explain/figure-2/words.ts',
  go: 'tools/go/src/run/words.ts',
  'go-races': 'tools/go/src/races/words.ts',
  'go-shards': 'tools/go/src/labs/shardkv/words.ts',
  'go-rsm': 'tools/go/src/labs/kv/rsm/words.ts',
  kvsrv: 'tools/go/src/labs/kv/single/words.ts',
  'go-mapreduce': 'tools/go/src/labs/mapreduce/words.ts',
  picture: 'test-harness/simulator/src/picture/words.ts',
  refused: 'test-harness/runner/src/solution/words.ts',
  runner: 'test-harness/runner/src/run/words.ts',
  trace: 'test-harness/simulator/src/trace/words.ts',
  world: 'test-harness/simulator/src/suite/words.ts',
};

/** Loads the English table of every `words.ts`. */
export async function englishTables(root: string): Promise<Tables> {
  const labs = readdirSync(join(root, 'labs')).map((id) => [id, `labs/${id}/src/words.ts`] as const);
  const explaining = labs.map(([id]) => [`${id}-explain`, `labs/${id}/explain/words.ts`] as const);
  const pictures = labs.map(([id]) => [`${id}-picture`, `labs/${id}/picture/words.ts`] as const);
  const tables: Record<string, Tables[string]> = {};
  for (const [name, path] of [...Object.entries(FILES), ...labs, ...explaining, ...pictures]) {
    if (!existsSync(join(root, path))) continue;
    const exported = (await import(pathToFileURL(join(root, path)).href)) as Record<
      string,
      { readonly english?: Tables[string] }
    >;
    const table = Object.values(exported).find(({ english }) => english !== undefined)?.english;
    if (table !== undefined) tables[name] = table;
  }
  return tables;
}

/** The sentences of all tables, by their full ids, such as `raft/restarted`. */
export function sentencesOf(tables: Tables): Map<string, string> {
  return new Map(
    Object.entries(tables).flatMap(([name, table]) =>
      Object.entries(table).map(([id, words]) => [`${name}/${id}`, [words].flat().join('')] as const),
    ),
  );
}

/** Lists sentences that have no translation, translations that have no sentence, and unknown placeholders. */
export function checkTables(english: Tables, translated: Tables): string[] {
  const [wanted, found] = [sentencesOf(english), sentencesOf(translated)];
  const missing = [...wanted].filter(([id]) => !found.has(id));
  return [
    ...missing.map(([id, text]) => `missing    ${id}  ${JSON.stringify(text)}`),
    ...[...found].flatMap(([id, text]) => {
      const original = wanted.get(id);
      if (original === undefined) return [`left over  ${id}`];
      const unknown = placeholdersIn(text).filter((name) => !placeholdersIn(original).includes(name));
      return unknown.map((name) => `outdated   ${id}  The English sentence has no {${name}}.`);
    }),
  ];
}
