import { declaredNames, ownTexts, packagesWith, usualFolders } from '../../../source/solution.ts';
import type { Files, Solution, BaseWorkspace } from '../../../source/solution.ts';
import { addPersister } from '../../raft/solution.ts';
import { addTester, useOwnTypes } from '../tester.ts';

/** What MIT's tester and ours use of the package. */
const NAMES = ['MakeRSM', 'RSM', 'StateMachine', 'Op'];

/** Finds the `rsm`. Among several, it follows the store's import. */
export function findRsm(files: Files, raft: Solution, imported: ReadonlySet<string>): Solution | undefined {
  const all = packagesWith(files, /^package rsm\b/m).filter((one) =>
    NAMES.every((name) => declaredNames(ownTexts(files, one)).has(name)),
  );
  const folder = all.find((one) => imported.has(one)) ?? usualFolders(all, /^rsm$/)[0];
  if (folder === undefined || !raft.buildable.some(({ hasRaftApi }) => hasRaftApi)) return undefined;
  return {
    ...raft,
    folder,
    packages: [raft.folder, folder],
    withTester: [raft.folder, folder],
    assemble(bench, year) {
      addPersister(bench, files, raft.folder, year);
      addTester(bench, files, folder);
      bench.files.set('main.go', bench.glue('rsm.go'));
      addCounter(bench, folder);
    },
  };
}

/** Lets a store's program also run its `rsm` alone. */
export function withCounter(store: Solution, rsm: Solution): Solution {
  return {
    ...store,
    assemble(bench, year) {
      store.assemble(bench, year);
      addCounter(bench, rsm.folder);
    },
  };
}

function addCounter(bench: BaseWorkspace, folder: string): void {
  const imports = {
    rsm: bench.placeOf(folder),
    rpc: useOwnTypes(bench, folder),
    api: bench.resolve('raftapi', folder),
  };
  bench.files.set('counter.go', bench.glue('rsm-counter.go', imports));
}
