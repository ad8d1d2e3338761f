import { basename } from 'node:path';

/** The flags of `go test` that take a value, with our options. Time is virtual, so a timeout means nothing here. */
const WITH_VALUE: ReadonlyMap<string, string | undefined> = new Map([
  ['run', '--run'],
  ['count', '--seeds'],
  ['parallel', '--jobs'],
  ['timeout', undefined],
]);

const SWITCHES: ReadonlyMap<string, string> = new Map([
  ['race', '--race'],
  ['failfast', '--bail'],
  ['v', '--logs'],
]);

/** Rewrites the flags and packages of `go test` in a `lockstep test` command. Go takes one dash or two. */
export function withGoFlags(args: readonly string[]): string[] {
  const at = args[0] === '--lang' ? 2 : Number(args[0]?.startsWith('--lang=') === true);
  if (args[at] !== 'test') return [...args];
  const [words, rest] = [args.slice(0, at + 1), args.slice(at + 1)];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name = '', value] = /^--?(?:test\.)?(\w+)(?:=(.*))?$/s.exec(word) ?? [];
    if (WITH_VALUE.has(name)) {
      const [option, given = rest.shift()] = [WITH_VALUE.get(name), value];
      if (option !== undefined) words.push(given === undefined ? option : `${option}=${given}`);
    } else if (SWITCHES.has(name)) words.push(...(value === 'false' ? [] : [SWITCHES.get(name) ?? '']));
    else if (takesValue(words.at(-1)) || !/^\.\.?(?:\/|$)/.test(word)) words.push(word);
    else if (!/^\.(?:\/(?:\.\.\.)?)?$/.test(word)) words.push(basename(word.replace(/\/\.\.\.$/, '')));
  }
  return words;
}

function takesValue(word = ''): boolean {
  return /^--(?:impl|patch|with|suite|json|junit|test|seed|env)$/.test(word);
}
