/* What MIT's testers give to the packages of the stores. */
import { posix } from 'node:path';
import { declaredNames, filesIn, ownTexts, type Files, type Workbench } from '../../source/solution.ts';

/** Gives a compiled package the names that it may use from its tester's files. */
export function addTester(bench: Workbench, files: Files, folder: string, more = ''): void {
  const texts = ownTexts(files, folder);
  const place = bench.placeOf(folder);
  const clause = /^package (?!main\b)\w+/m.exec(texts.join('\n'))?.[0];
  if (clause === undefined || !bench.files.keys().some((path) => posix.dirname(path) === place)) return;
  const declared = declaredNames(
    filesIn(bench.files, place).flatMap(([path, text]) => (path.endsWith('/lockstep_tester.go') ? [] : text)),
  );
  const inside = bench
    .glue('inside.go')
    .replace(/(?<=^(?:var|const) )\w+/gm, (name) => (declared.has(name) ? '_' : name));
  bench.files.set(`${place}/lockstep_tester.go`, inside.replace(/^.*/, clause));
  if (more !== '') bench.files.set(`${place}/lockstep_private.go`, more.replace(/^.*/, clause));
}

/** Makes the clerk's interface use the solution's own types. Returns the import path of their package. */
export function useOwnTypes(bench: Workbench, folder: string): string {
  const clerk = bench.files.get('kvtest1/kvtest.go') ?? '';
  const rpc = bench.resolve('kvsrv1/rpc', folder);
  bench.files.set('kvtest1/kvtest.go', clerk.replace('lockstep/kvsrv1/rpc', rpc));
  return rpc;
}
