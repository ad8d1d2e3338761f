import { msg } from '@lockstep/sentences';
import { existsSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { projectFolders } from '../../system/project-folders.ts';
import { UsageError } from '../../terminal/exit.ts';

/** The flags of `go test` that take a value, with our options. Time is virtual, so a timeout means nothing here. */
const WITH_VALUE: ReadonlyMap<string, string | undefined> = new Map([
  ['run', '--run'],
  ['count', '--seeds'],
  ['parallel', '--jobs'],
  ['p', '--jobs'],
  ['timeout', undefined],
]);

const SWITCHES: ReadonlyMap<string, string> = new Map([
  ['race', '--race'],
  ['failfast', '--bail'],
  ['v', '--logs'],
]);

const UNSUPPORTED = /^-(skip|list|short|json|cover\w*|bench\w*|cpu\w*|shuffle|tags)(?:=|$)/;

/** Rewrites the flags and packages of `go test` in a `lockstep test` command. Go takes one dash or two. */
export function withGoFlags(args: readonly string[]): string[] {
  const at = args[0] === '--lang' ? 2 : Number(args[0]?.startsWith('--lang=') === true);
  if (args[at] !== 'test') return [...args];
  const [words, rest] = [args.slice(0, at + 1), args.slice(at + 1)];
  const folders: string[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name = '', value] = /^--?(?:test\.)?(\w+)(?:=(.*))?$/s.exec(word) ?? [];
    const [, lacking] = UNSUPPORTED.exec(word) ?? [];
    if (lacking !== undefined)
      throw new UsageError(
        msg`Lockstep has no -${lacking}. Of Go's flags, it takes -run, -count, -race, -failfast and -v.`,
      );
    if (WITH_VALUE.has(name)) {
      const [option, given = rest.shift()] = [WITH_VALUE.get(name), value];
      if (option !== undefined) words.push(given === undefined ? option : `${option}=${given}`);
    } else if (name === 'race' && value === 'false') words.push('--no-race');
    else if (SWITCHES.has(name)) words.push(...(value === 'false' ? [] : [SWITCHES.get(name) ?? '']));
    else if (takesValue(words.at(-1))) words.push(word);
    else {
      const path = word.replace(/\/\.\.\.$/, '/');
      const isFolder = /^\.\.?(?:\/|$)/.test(path) || (path.includes('/') && existsSync(path));
      if (!isFolder) words.push(/^6\.(?:824|5840)\//.test(path) ? basename(path) : word);
      else if (resolve(path) !== resolve('.')) folders.push(resolve(path));
    }
  }
  const isChosen = words.some((word) => /^--(?:impl|reference|patch)\b/.test(word));
  const labs = folders.filter((folder) => !isRoot(folder)).map((folder) => basename(folder));
  return words.toSpliced(at + 1, 0, ...labs, ...(isChosen ? [] : implOf(folders)));
}

/** A package's path also says whose code to test, which may not be the code around the current folder. */
function implOf(folders: readonly string[]): string[] {
  const [root, other] = new Set(folders.map((folder) => projectFolders(folder).find(isRoot) ?? folder));
  if (other !== undefined)
    throw new UsageError('These folders belong to different solutions. Test one at a time.');
  const isHere = `${resolve('.')}${sep}`.startsWith(`${root}${sep}`) && !folders.some(isRoot);
  return root === undefined || isHere ? [] : [`--impl=${relative('.', root) || '.'}`];
}

/** True for a repository of MIT's labs, or its module. The first years have no go.mod. */
function isRoot(folder: string): boolean {
  return ['go.mod', 'labrpc', 'src/labrpc'].some((name) => existsSync(join(folder, name)));
}

function takesValue(word = ''): boolean {
  return /^--(?:impl|patch|with|suite|json|junit|test|seed|env)$/.test(word);
}
