import { createHash } from 'node:crypto';
import { posix } from 'node:path';

/** Matches strings and comments. It also accepts unterminated ones, so that matching takes linear time. */
const STRING_OR_COMMENT = new RegExp(
  [
    String.raw`'(?:\\[^]|[^'\\\n]+)*'?`,
    String.raw`"(?:\\[^]|[^"\\\n]+)*"?`,
    '`(?:\\\\[^]|[^`\\\\]+)*`?',
    String.raw`\/\/[^\n]*`,
    String.raw`\/\*[^]*?(?:\*\/|$)`,
  ].join('|'),
  'g',
);

/** Removes comments and whitespace from code. */
export function plainCode(text: string): string {
  return text
    .replace(/\r\n?/g, '\n')
    .replace(STRING_OR_COMMENT, (part) => (part.startsWith('/') ? '' : part))
    .replace(/\s+/g, '');
}

const IMPORT = /\b(?:from|import)\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;

/** The files that are reachable from an entry file. */
interface Imports {
  /** The entry file and everything that it imports, directly or not. */
  readonly reached: readonly string[];
  /** Imported files that don't exist. */
  readonly missing: readonly string[];
}

/** Follows the relative imports of an entry file. */
export function followImports(entry: string, files: ReadonlyMap<string, string>): Imports {
  const reached = new Set([entry]);
  const missing = new Set<string>();
  // The loop also visits the files that it adds.
  for (const path of reached) {
    for (const [, , name = ''] of (files.get(path) ?? '').matchAll(IMPORT)) {
      const own = posix.join(posix.dirname(path), name);
      const found = [own, `${own}.ts`, own.replace(/\.js$/, '.ts')].find((one) => files.has(one));
      if (found !== undefined) reached.add(found);
      else missing.add(/\.(m?ts|json)$/.test(own) ? own : `${own.replace(/\.js$/, '')}.ts`);
    }
  }
  return { reached: [...reached], missing: [...missing] };
}

/** Hashes an entry file and its imports, ignoring comments and whitespace. Copies have the same hash. */
export function hashOfCode(entry: string, files: ReadonlyMap<string, string>): string {
  return hashOfFiles(
    new Map(followImports(entry, files).reached.map((path) => [path, files.get(path) ?? ''])),
  );
}

/** Hashes the contents of files, ignoring comments and whitespace. */
export function hashOfFiles(files: ReadonlyMap<string, string>): string {
  const code = [...files.values()].map(plainCode);
  return createHash('sha256').update(code.join('\n')).digest('hex').slice(0, 32);
}
