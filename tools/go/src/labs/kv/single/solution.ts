import { msg, type Text } from '@lockstep/sentences';
import { posix } from 'node:path';
import { YEARS } from '../../../years.ts';
import { ownTexts, packagesWith, usualFolders, type Files, type Solution } from '../../../source/solution.ts';
import { addTester, useOwnTypes } from '../tester.ts';

/**
 * Finds the `kvsrv` with or without versions, and its lock. A repository may have both kinds. Returns a sentence if
 * there are several of one kind.
 */
export function findSingle(files: Files, hasVersions: boolean): Solution | Text | undefined {
  const start = hasVersions ? /^func StartKVServer\(\s*[^\s)]/m : /^func StartKVServer\(\s*\)/m;
  const folders = packagesWith(files, /^package kvsrv\b/m, start);
  const [folder, ...others] = usualFolders(folders, /^kvsrv1?$/);
  if (folder === undefined) return undefined;
  if (others.length > 0)
    return msg`There is more than one kvsrv: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  const locks = hasVersions ? packagesWith(files, /^package lock\b/m, /^func MakeLock\(/m) : [];
  const lock = locks.find((one) => one === posix.join(folder, 'lock')) ?? locks[0];
  const takesTester = /^func StartKVServer\([^,]*\bTesterClnt\b/m.test(ownTexts(files, folder).join('\n'));
  const buildable = YEARS.filter((one) => one.bytesPerClerk !== undefined && one.hasVersions === hasVersions);
  const packages = lock === undefined ? [folder] : [folder, lock];
  return {
    folder,
    packages,
    ownPackages: packages,
    withTester: packages,
    testFolders: () => ({ lock: lock ?? folder }),
    buildable,
    years: buildable.filter(({ hasProcesses }) => hasProcesses === takesTester),
    assemble(bench) {
      const kv = bench.placeOf(folder);
      if (!hasVersions) {
        addTester(bench, files, folder);
        return void bench.files.set('main.go', bench.glue('kvsrv-append.go', { kv }));
      }
      const main = bench.glue('kvsrv-versioned.go', {
        kv,
        rpc: useOwnTypes(bench, folder),
        lock: lock === undefined ? 'lockstep/single/nolock' : bench.placeOf(lock),
      });
      bench.files.set('main.go', takesTester ? main : main.replace('&tester.TesterClnt{}, ', ''));
    },
  };
}
