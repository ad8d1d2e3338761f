import { referenceAsset, type LabSummary } from '../../formats.ts';
import { hasAsset } from '../assets.ts';
import { loadCompiler, Runner, stackOf } from '../runner.ts';

/** The seeds with which a lab's page runs a test. */
const SEEDS = ['1', '2', '3', '4', '5'];

/** True if the site has our code for a lab and for its lower layers. A course's site doesn't. */
export function hasOurCode(lab: string, labs: readonly LabSummary[]): boolean {
  const layers = labs.find(({ id }) => id === lab)?.layers ?? [];
  return [lab, ...layers].every((id) => hasAsset(referenceAsset(id)));
}

/** Runs a file of own tests on our correct code. Rejects if it can't be run, or once `signal` aborts. */
export async function passesOnOurCode(
  lab: string,
  labs: readonly LabSummary[],
  text: string,
  signal: AbortSignal,
): Promise<boolean> {
  const tests = await (await loadCompiler()).compileTests('', { 'tests/saved.lockstep.ts': text }, lab);
  using runner = new Runner(lab, { ...(await stackOf({ lab }, labs, '')), tests });
  signal.throwIfAborted();
  signal.addEventListener('abort', () => runner.close());
  for (const { id } of await runner.ownTests()) {
    for (const seed of SEEDS) {
      const { verdict } = await runner.run({ test: id, seed }, false);
      if (verdict.status !== 'pass') return false;
    }
  }
  return true;
}
