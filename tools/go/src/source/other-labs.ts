/* Any lab's package can import any other's, if only for its `DPrintf`. It must then compile with our tester. */
import { posix } from 'node:path';
import { addedMethods } from './persister.ts';
import { declaredNames, filesIn, ownTexts, type Files, type BaseWorkspace } from './solution.ts';

const LAB_CLAUSE = /^package (?:mr|raft|rsm|lock|kvsrv|kvraft|raftkv|shard(?:kv|grp|ctrler|master))\b/m;
const [PERSISTER, CLERK] = ['tester1/persister.go', 'kvtest1/kvtest.go'];

/** Reports whether a folder has one of the packages in which the course keeps files of its tester. */
export function isLabPackage(files: Files, folder: string): boolean {
  return (
    !`/${folder}`.includes('/vendor/') && filesIn(files, folder).some(([, text]) => LAB_CLAUSE.test(text))
  );
}

/** If a folder has the package of a lab that isn't being tested, gives it what that lab's own build would. */
export function addOtherLab(base: BaseWorkspace, files: Files, folder: string): void {
  if (!isLabPackage(files, folder)) return;
  addTester(base, files, folder);
  const ours = base.files.get(PERSISTER) ?? '';
  const theirs = files.get(posix.join(folder, '..', PERSISTER)) ?? '';
  base.files.set(PERSISTER, [ours, ...addedMethods(theirs, ours)].join('\n'));
}

/** Gives a compiled package the names that it may use from its tester's files. */
export function addTester(base: BaseWorkspace, files: Files, folder: string, more = ''): void {
  const texts = ownTexts(files, folder);
  const place = base.placeOf(folder);
  const clause = /^package (?!main\b)\w+/m.exec(texts.join('\n'))?.[0];
  if (clause === undefined || !base.files.keys().some((path) => posix.dirname(path) === place)) return;
  const declared = declaredNames(
    filesIn(base.files, place).flatMap(([path, text]) => (path.endsWith('/lockstep_tester.go') ? [] : text)),
  );
  const inside = base
    .glue('inside.go')
    .replace(/(?<=^(?:var|const) )\w+/gm, (name) => (declared.has(name) ? '_' : name));
  base.files.set(`${place}/lockstep_tester.go`, inside.replace(/^.*/, clause));
  if (more !== '') base.files.set(`${place}/lockstep_private.go`, more.replace(/^.*/, clause));
}

/** Makes the clerk's interface use the types of this package, instead of our `rpc`. */
export function useClerkTypes(workspace: Map<string, string>, rpc: string): void {
  workspace.set(CLERK, (workspace.get(CLERK) ?? '').replace('lockstep/kvsrv1/rpc', rpc));
}
