import { posix } from 'node:path';
import { declaredNames, ownTexts, packagesWith, type Files, type Solution } from '../../source/solution.ts';
import { addPersister, findRaft } from '../raft/solution.ts';

/** Finds the `kvraft` and its Raft. Returns a sentence if there is none, or more than one. */
export function findStore(files: Files): Solution | string {
  const raft = findRaft(files);
  if (typeof raft === 'string') return raft;
  const folders = packagesWith(files, /^package (?:kvraft|raftkv)\b/m, /^func StartKVServer\(/m);
  const usual = posix.join(posix.dirname(raft.folder), `kv${posix.basename(raft.folder)}`);
  const [folder, ...others] = folders.includes(usual) ? [usual] : folders;
  if (folder === undefined)
    return 'There is a Raft in Go, but no package kvraft with a function StartKVServer.';
  if (others.length > 0)
    return `There is more than one kvraft: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  return {
    ...raft,
    folder,
    packages: [raft.folder, folder],
    withTester: [raft.folder, folder, posix.join(folder, 'rsm')],
    assemble(bench, edition) {
      const imports = { ...addPersister(bench, files, raft.folder, edition), kv: bench.placeOf(folder) };
      const kind = edition.hasVersions ? 'versioned' : 'append';
      const own = ownTexts(files, folder);
      const declared = declaredNames([...own, bench.files.get(`${imports.kv}/lockstep_borrowed.go`) ?? '']);
      const inside = bench
        .glue(`kv-${kind}-inside.go`, imports)
        .replace('package kvraft', /^package \w+/m.exec(own.join('\n'))?.[0] ?? '')
        .replace(/(?<=^(?:var|const) )\w+/gm, (name) => (declared.has(name) ? '_' : name));
      bench.files.set(`${imports.kv}/lockstep_tester.go`, inside);
      bench.files.set('main.go', bench.glue(`kv-${kind}.go`, imports));
      if (!edition.hasVersions) return;
      // The clerk's interface must use the solution's own types.
      const clerk = bench.files.get('kvtest1/kvtest.go') ?? '';
      const rpc = bench.resolve('kvsrv1/rpc', folder);
      bench.files.set('kvtest1/kvtest.go', clerk.replace('lockstep/kvsrv1/rpc', rpc));
    },
  };
}
