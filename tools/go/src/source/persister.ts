import { posix } from 'node:path';
import { declaredNames } from './solution.ts';
import {
  closingBracketOf,
  declarationsOf,
  applyEdits,
  importsOf,
  tokensOf,
  type Edit,
  type Token,
} from './tokens.ts';

const NOT_ADDED = /^(?:package|import|type Persister|func MakePersister|func \([^)]* Persister \)) /;

/**
 * Returns the methods that a student has added to the course's Persister, for ours. Each of them ends by saving the
 * fields, in case it has changed them. A method that needs an import is left out.
 */
export function addedMethods(theirs: string, ours: string): string[] {
  const known = new Set(methodsOf(ours).map(({ name }) => name));
  const imported = new Set(importsOf(tokensOf(theirs)).map(({ text }) => posix.basename(text.slice(1, -1))));
  return methodsOf(theirs).flatMap(({ name, receiver, tokens }) => {
    const [first, last] = [tokens[0], tokens.at(-1)];
    const body = tokens.find(
      ({ text }, i) => text === '{' && closingBracketOf(tokens, i) === tokens.length - 1,
    );
    const isPlain = !tokens.some(({ text }, i) => imported.has(text) && tokens[i + 1]?.text === '.');
    if (known.has(name) || !isPlain || first === undefined || last === undefined || body === undefined)
      return [];
    const clones = tokens
      .filter(({ text }) => text === 'clone')
      .map(({ at }) => ({ at, length: 1, text: 'lockstepC' }));
    const edits = [{ at: body.at + 1, text: ` defer ${receiver}.lockstepSave();` }, ...clones];
    return [applyEdits(theirs.slice(0, last.at + 1), edits).slice(first.at)];
  });
}

/**
 * Returns what a package needs from its persister.go besides the Persister, such as Raft's `persist`. Each declaration
 * stays on its line. Returns nothing if it needs none.
 *
 * @param others the code that may use it.
 */
export function extraPersisterDeclarations(theirs: string, others: readonly string[]): string | undefined {
  const all = declarationsOf(tokensOf(theirs));
  const textOf = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join(' ');
  const candidates = all.flatMap((tokens) => {
    const text = textOf(tokens);
    if (NOT_ADDED.test(text)) return [];
    const method = /^func \([^)]*\) (\w+)/.exec(text)?.[1];
    return [...(method === undefined ? declaredNames([text]) : [method])].map((name) => ({ name, tokens }));
  });
  const used = new Set(others.flatMap(tokensOf).map(({ text }) => text));
  const kept = new Set<Token[]>();
  // The loop also visits the names that it adds.
  for (const wanted of used)
    for (const { tokens } of candidates.filter(({ name }) => name === wanted)) {
      kept.add(tokens);
      for (const { text } of tokens) used.add(text);
    }
  if (kept.size === 0) return undefined;
  const code = [...kept].map(textOf).join(' ');
  const blanks = all.slice(1).flatMap((tokens) => {
    if (tokens[0]?.text !== 'import') return kept.has(tokens) ? [] : [tokens];
    const isGroup = tokens[1]?.text === '(';
    return (isGroup ? declarationsOf(tokens.slice(2, -1)) : [tokens]).filter((line) => {
      const name = posix.basename(line[isGroup ? 0 : 1]?.text.replaceAll('"', '') ?? '');
      return !code.includes(` ${name} . `);
    });
  });
  return applyEdits(
    theirs,
    blanks.map((tokens) => blanked(theirs, tokens)),
  );
}

function blanked(source: string, tokens: readonly Token[]): Edit {
  const at = tokens[0]?.at ?? 0;
  const last = tokens.at(-1);
  const old = source.slice(at, last && last.at + last.text.length);
  return { at, length: old.length, text: old.replace(/.+/g, '') };
}

function methodsOf(source: string): { name: string; receiver: string; tokens: Token[] }[] {
  return declarationsOf(tokensOf(source)).flatMap((tokens) => {
    const head = tokens.slice(0, 7).map(({ text }) => text);
    const [, receiver, name] = /^func \( (\w+) \* Persister \) (\w+)$/.exec(head.join(' ')) ?? [];
    return receiver === undefined || name === undefined ? [] : [{ name, receiver, tokens }];
  });
}
