import { posix } from 'node:path';
import { EDITIONS, type Edition } from '../../editions.ts';
import { addedMethods } from '../../source/persister.ts';
import { filesIn, isTesters, ownTexts, packagesWith, usualFolders, wordsOf } from '../../source/solution.ts';
import type { Files, Solution, Workbench } from '../../source/solution.ts';
import { closing, declarationsOf, tokensOf } from '../../source/tokens.ts';

const PERSISTER = 'tester1/persister.go';

/** Finds the Raft. Returns a sentence if there is none, more than one, or one with an unknown interface. */
export function findRaft(files: Files): Solution | string {
  const folders = packagesWith(files, /^package raft\b/m, /^func Make\(/m);
  const [folder, ...others] = usualFolders(folders, /^(?:raft1?|\.)$/);
  if (folder === undefined) return 'There are Go files, but no package raft with a function Make.';
  if (others.length > 0)
    return `There is more than one Raft in Go: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  const own = ownTexts(files, folder);
  const unknown = unknownDeclaration(own);
  if (unknown !== undefined)
    return `This Raft has an interface that Lockstep doesn't know: its ${unknown} is from none of MIT's editions.`;
  const hasRaftApi = own.some((text) =>
    tokensOf(text).some((token) => /[/"](?:raftapi|tester1)"$/.test(token.text)),
  );
  const buildable = EDITIONS.filter((edition) => edition.hasRaftApi === hasRaftApi);
  return {
    folder,
    packages: [folder],
    withTester: [folder],
    buildable,
    editions: editionsOf(files, folder, buildable),
    assemble(bench, edition) {
      const imports = addPersister(bench, files, folder, edition);
      bench.files.set('main.go', bench.glue('raft.go', imports));
    },
  };
}

/** The tester decides if it's there, because unfinished code can look like an earlier edition. */
function editionsOf(files: Files, folder: string, among: readonly Edition[]): Edition[] {
  const tester = wordsOf(filesIn(files, folder).flatMap((file) => (isTesters(...file) ? [file[1]] : [])));
  const certain = among.findLast((edition) => edition.isTester(tester));
  if (certain !== undefined) return [certain];
  const own = wordsOf(ownTexts(files, folder));
  return among.filter((edition) => edition.fits(own)).sort((a, b) => a.preference - b.preference);
}

/** The number of parameters and results that these have in all editions. */
const SIGNATURES = new Map([
  ['Make', [4, 1]],
  ['Raft.Start', [1, 3]],
  ['Raft.GetState', [0, 2]],
]);

/** Other courses have changed MIT's skeleton. Returns the name of a declaration that we couldn't call or read. */
function unknownDeclaration(texts: readonly string[]): string | undefined {
  for (const tokens of texts.flatMap((text) => declarationsOf(tokensOf(text)))) {
    const words = tokens.map(({ text }) => text);
    const head = words.slice(0, 8).join(' ');
    if (head.startsWith('type ApplyMsg struct')) {
      const hasIndex = words.includes('Index') || words.includes('CommandIndex');
      if (!hasIndex || !words.includes('Command')) return 'ApplyMsg';
    }
    const [start, receiver, name = ''] = /^func (\( \w+ \* Raft \) )?(\w+) \(/.exec(head) ?? [];
    const expected = SIGNATURES.get(receiver === undefined ? name : `Raft.${name}`);
    // If the brackets don't match, the compiler has the better message.
    if (start === undefined || expected === undefined || words.at(-1) !== '}') continue;
    const lengthAt = (open: number): number => {
      if (words[open] !== '(') return words[open] === '{' ? 0 : 1;
      let count = 0;
      for (let i = open + 1, end = closing(tokens, open); i < end; i = closing(tokens, i) + 1) {
        if (i === open + 1 || words[i - 1] === ',') count++;
        // The tester can leave out a variadic parameter.
        if (words.slice(i, i + 3).join('') === '...') count--;
      }
      return count;
    };
    const open = start.split(' ').length - 1;
    if (lengthAt(open) !== expected[0] || lengthAt(closing(tokens, open) + 1) !== expected[1]) return name;
  }
  return undefined;
}

/** Gives a Raft its edition's Persister. Returns the import paths of the Raft, its `ApplyMsg` and its Persister. */
export function addPersister(
  bench: Workbench,
  files: Files,
  folder: string,
  edition: Edition,
): Record<'raft' | 'api' | 'disk', string> {
  const raft = bench.placeOf(folder);
  const plain = bench.files.get(PERSISTER) ?? '';
  if (edition.hasRaftApi) {
    const theirs = files.get(posix.join(folder, '..', PERSISTER)) ?? '';
    bench.files.set(PERSISTER, [plain, ...addedMethods(theirs, plain)].join('\n'));
    const api = bench.files.get('raftapi/raftapi.go') ?? '';
    if (!edition.hasKill) bench.files.set('raftapi/raftapi.go', api.replace('\tKill()\n', ''));
    return { raft, api: bench.resolve('raftapi', folder), disk: 'lockstep/tester1' };
  }
  let ours = plain.replace('package tester', 'package raft');
  if (edition.readsNil) ours = ours.replace(/(var lockstepEmpty .*) = .*/, '$1');
  const theirs =
    files.get(posix.join(folder, 'persister.go')) ??
    (edition.savesSnapshotAlone ? bench.glue('save-snapshot.go') : '');
  bench.files.set(`${raft}/lockstep_persister.go`, [ours, ...addedMethods(theirs, ours)].join('\n'));
  return { raft, api: raft, disk: raft };
}
