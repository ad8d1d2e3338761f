/* What MIT's testers give to the packages of the stores. */
import { useClerkTypes } from '../../source/other-labs.ts';
import type { BaseWorkspace } from '../../source/solution.ts';

export { addTester } from '../../source/other-labs.ts';

/** Makes the clerk's interface use the solution's own types. Returns the import path of their package. */
export function useOwnTypes(bench: BaseWorkspace, folder: string): string {
  const rpc = bench.resolve('kvsrv1/rpc', folder);
  useClerkTypes(bench.files, rpc);
  return rpc;
}
