import { describe, expect, it } from 'vitest';
import { say } from '../../src/explain/words.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { Lab, ScriptWorld } from '../../src/suite/index.ts';
import { toyRun } from '../world/toy.ts';

const rowAbout = (node: string) => ({ evidence: [say('stuck', { node })] });
const CONTROLS = [{ control: 1 }, { control: 2 }];

/** Returns the explanation of a test that passes only in these control runs. */
async function explanationIfPassing(...passing: readonly number[]): Promise<string> {
  let latestRun = '';
  const script = async (world: ScriptWorld): Promise<void> => {
    const control = Number(world.settings['control'] ?? 0);
    latestRun = `run ${control}`;
    if (!passing.includes(control)) world.fail({ kind: 'safety', property: 'toy', message: 'wrong' });
  };
  const lab: Partial<Lab> = {
    explainers: [() => [rowAbout(latestRun)]],
    suspect: () => ({ findings: [rowAbout('the suspect')], controls: CONTROLS }),
  };
  const options = { record: true, inspect: true };
  return JSON.stringify((await runSimulation(toyRun(() => ({}), script, { lab, options }))).verdict);
}

describe('a report', () => {
  it('names a suspected cause if every run without it passes', async () => {
    expect(await explanationIfPassing(1, 2)).toContain('the suspect');
  });

  it.each([1, 2])('omits a suspected cause if only control run %i passes', async (control) => {
    expect(await explanationIfPassing(control)).not.toContain('the suspect');
  });

  it("has the lab's findings about the failed run, and not about a later one", async () => {
    expect(await explanationIfPassing(1, 2)).toContain('run 0');
  });
});
