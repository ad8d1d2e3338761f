/* What MIT's testers give to the packages of both stores. */
import { declaredNames, ownTexts, type Files, type Workbench } from '../../source/solution.ts';

/** Adds a file of glue to a student's package, without the names that the package declares itself. */
export function addInside(bench: Workbench, files: Files, folder: string, glue: string): void {
  const [place, own] = [bench.placeOf(folder), ownTexts(files, folder)];
  const declared = declaredNames([...own, bench.files.get(`${place}/lockstep_borrowed.go`) ?? '']);
  const inside = glue
    .replace(/^package \w+/m, /^package \w+/m.exec(own.join('\n'))?.[0] ?? '')
    .replace(/(?<=^(?:var|const) )\w+/gm, (name) => (declared.has(name) ? '_' : name));
  bench.files.set(`${place}/lockstep_tester.go`, inside);
}

/** Makes the clerk's interface use the solution's own types. Returns the import path of their package. */
export function useOwnTypes(bench: Workbench, folder: string): string {
  const clerk = bench.files.get('kvtest1/kvtest.go') ?? '';
  const rpc = bench.resolve('kvsrv1/rpc', folder);
  bench.files.set('kvtest1/kvtest.go', clerk.replace('lockstep/kvsrv1/rpc', rpc));
  return rpc;
}
