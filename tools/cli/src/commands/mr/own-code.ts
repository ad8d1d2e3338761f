import { engine } from '@lockstep/runs';
import { toNodeModule } from '@lockstep/test-harness/runner';
import { loadImplementation } from '../../code/load.ts';
import { findLab } from '../../labs/choose.ts';

/** Builds a submission's coordinator and workers as a Node module. */
export async function codeIn(impl: string): Promise<string> {
  const labs = await engine.discoverLabs();
  return toNodeModule((await loadImplementation(labs, findLab(labs, 'mapreduce'), { impl })).bundle);
}
