import { posix } from 'node:path';
import { closing, declarationsOf, edited, importsOf, tokensOf, type Token } from './tokens.ts';

/**
 * Returns the methods that a student has added to the course's Persister, for ours. Each of them ends by saving the
 * fields, in case it has changed them. A method that needs an import is left out.
 */
export function addedMethods(theirs: string, ours: string): string[] {
  const known = new Set(methodsOf(ours).map(({ name }) => name));
  const imported = new Set(importsOf(tokensOf(theirs)).map(({ text }) => posix.basename(text.slice(1, -1))));
  return methodsOf(theirs).flatMap(({ name, receiver, tokens }) => {
    const [first, last] = [tokens[0], tokens.at(-1)];
    const body = tokens.find(({ text }, i) => text === '{' && closing(tokens, i) === tokens.length - 1);
    const isPlain = !tokens.some(({ text }, i) => imported.has(text) && tokens[i + 1]?.text === '.');
    if (known.has(name) || !isPlain || first === undefined || last === undefined || body === undefined)
      return [];
    const clones = tokens
      .filter(({ text }) => text === 'clone')
      .map(({ at }) => ({ at, length: 1, text: 'lockstepC' }));
    const edits = [{ at: body.at + 1, text: ` defer ${receiver}.lockstepSave();` }, ...clones];
    return [edited(theirs.slice(0, last.at + 1), edits).slice(first.at)];
  });
}

function methodsOf(source: string): { name: string; receiver: string; tokens: Token[] }[] {
  return declarationsOf(tokensOf(source)).flatMap((tokens) => {
    const head = tokens.slice(0, 7).map(({ text }) => text);
    const [, receiver, name] = /^func \( (\w+) \* Persister \) (\w+)$/.exec(head.join(' ')) ?? [];
    return receiver === undefined || name === undefined ? [] : [{ name, receiver, tokens }];
  });
}
