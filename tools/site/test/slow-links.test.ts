import type { Implementation } from '@lockstep/runner';
import { runSimulation } from '@lockstep/simulator/node';
import { defineLab, takeDeclaredParts } from '@lockstep/simulator/suite';
import { describe, expect, test } from 'vitest';
import { playgroundOf } from '../src/build/playgrounds.ts';
import { codeOf, labOf, optionsOf } from './player.ts';
import { workedCode } from './saved.ts';
import { SCENARIOS, type Scenario } from './slow-scenarios.ts';

const SEEDS = Number(process.env['LOCKSTEP_SEEDS'] || 1);

/** Runs a lab's scenario over the playground's links, the slowest allowed, and some between. Lists the failures. */
async function failuresOf(id: string, scenario: Scenario, code: Implementation): Promise<string[]> {
  const options = await optionsOf(id, code);
  const { latencyMs } = playgroundOf(labOf(id)).guide;
  const failures: string[] = [];
  for (const delayMs of [latencyMs, (latencyMs + scenario.slowestMs) / 2, scenario.slowestMs]) {
    scenario.declare(delayMs);
    const parts = takeDeclaredParts();
    const lab = defineLab({ ...options.lab, parts });
    const tests = parts.flatMap((part) => part.tests);
    expect(tests).not.toEqual([]);
    for (const { id: name } of tests) {
      for (let seed = 1; seed <= SEEDS; seed++) {
        const { verdict } = await runSimulation({ ...options, lab, test: name, seed: String(seed) });
        if (verdict.status !== 'pass')
          failures.push(`${name}, ${delayMs} ms, seed ${seed}: ${verdict.message}`);
      }
    }
  }
  return failures;
}

describe.each(Object.entries(SCENARIOS))('%s over steadily slow links', (id, scenario) => {
  test('the reference recovers from crashes', async () => {
    expect(await failuresOf(id, scenario, await codeOf(id))).toEqual([]);
  });

  test('the worked solution recovers from crashes', async () => {
    expect(await failuresOf(id, scenario, await workedCode(id))).toEqual([]);
  });
});
