import { isText, msg, type Text } from '@lockstep/sentences';
import { posix } from 'node:path';
import { YEARS, type Year } from '../../years.ts';
import {
  languageVersion,
  ownTexts,
  packagesWith,
  usualFolders,
  type Files,
  type Solution,
} from '../../source/solution.ts';
import { applyEdits, importsOf, tokensOf } from '../../source/tokens.ts';
import { findRaft } from '../raft/solution.ts';

const MAKE = /^func (MakeCoordinator|MakeMaster)\(\s*(\w+ string\b)?/m;
const OF_2018 = /^func do(?:Map|Reduce)\(/im;

/** Reports whether the only MapReduce is that of 2018 or earlier, which was a different lab. */
export function isEarlierMapReduce(files: Files): boolean {
  return (
    packagesWith(files, /^package mr\b/m, MAKE).length === 0 &&
    packagesWith(files, /^package mapreduce\b/m, OF_2018).length > 0
  );
}

/** Finds the package `mr`. Returns a sentence if there is none, or more than one. */
export function findMapReduce(files: Files): Solution | Text {
  const folders = packagesWith(files, /^package mr\b/m, MAKE);
  const [folder, ...others] = usualFolders(folders, /^(?:mr|\.)$/);
  if (isEarlierMapReduce(files))
    return (
      "This is MIT's MapReduce lab of 2018 or earlier, with doMap and doReduce. Lockstep runs only the lab " +
      'that replaced it in 2020, in package mr. Test this one with "go test".'
    );
  if (folder === undefined)
    return 'There are Go files, but no package mr with a function MakeCoordinator or MakeMaster.';
  if (others.length > 0)
    return msg`There is more than one MapReduce in Go: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  const own = ownTexts(files, folder).join('\n');
  const [, make = '', socket] = MAKE.exec(own) ?? [];
  const buildable = YEARS.filter(({ mapReduce }) => mapReduce?.isGoTest === (socket !== undefined));
  const fitting = buildable.filter(({ mapReduce }) => socket !== undefined || mapReduce?.make === make);
  return {
    folder,
    packages: [folder],
    withTester: [folder],
    hasProcesses: true,
    testFolders: ({ mapReduce }): Record<string, string> =>
      mapReduce?.isGoTest === true
        ? { program: posix.join(folder, 'mr-tmp-job'), coordinator: folder }
        : { program: posix.join(folder, '../main/mr-tmp') },
    buildable,
    years: likeliestFirst(fitting, files, folder, own),
    assemble(bench) {
      for (const [path, text] of bench.files)
        if (path.startsWith('solution/') && !path.includes('/vendored/'))
          bench.files.set(path, withOurNetwork(text));
      const main = bench.glue('mapreduce.go', { mr: bench.placeOf(folder) }).replace('MakeCoordinator', make);
      const withoutSocket = main.replace(/os\.Args\[\d\], /g, '').replace('Args[2:]', 'Args[1:]');
      bench.files.set('main.go', socket === undefined ? withoutSocket : main);
    },
  };
}

/** The interface is the same from 2021 to 2025. Only the socket's name, the Raft and go.mod show the year. */
function likeliestFirst(years: readonly Year[], files: Files, folder: string, own: string): Year[] {
  const raft = findRaft(files);
  const socket = /\d+-mr-/.exec(own)?.[0] ?? '';
  const evidence = (year: Year): number =>
    4 * Number(year.mapReduce?.course.test(socket)) +
    2 * Number(!isText(raft) && raft.years[0] === year) +
    Number(languageVersion(files, folder, year) === year.goMinor);
  return years.toSorted((a, b) => evidence(b) - evidence(a));
}

function withOurNetwork(source: string): string {
  const imports = importsOf(tokensOf(source)).filter(({ text }) => /^"net(?:\/rpc|\/http)?"$/.test(text));
  return applyEdits(
    source,
    imports.map(({ at }) => ({ at: at + 1, text: 'lockstep/' })),
  );
}
