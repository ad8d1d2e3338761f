import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { header, rowLine } from '../src/table/markdown.ts';
import { measureRows, type Row } from '../src/table/rows.ts';
import { selectScenarios } from '../src/table/scenarios.ts';
import type { Scenario } from '../src/table/trial.ts';

const top = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));

function measure(scenario: Scenario, seed = '1', roots = [REPO_ROOT]): Promise<Row[][]> {
  return measureRows(scenario, { roots, folder: mkdtempSync(join(top, 'run-')), seed, scale: 1 });
}

describe('the table of costs', () => {
  test('gives each checkout the same inputs: a warm-up, the usual size, and ten times that', async () => {
    const inputs: (readonly [root: string, size: number, drawn: number])[] = [];
    const scenario: Scenario = {
      name: 'sample',
      size: [3, 'things'],
      run(trial) {
        inputs.push([trial.root, trial.size, trial.random.integer(0, 1e9)]);
        trial.record('work', { cpu: trial.size, wall: 1, mib: 1 });
        return Promise.resolve();
      },
    };
    const [ours] = await measure(scenario, '1', ['a', 'b']);
    expect(ours).toMatchObject([
      { name: 'sample: work', input: '3 things', usual: { cpu: 3 }, large: { cpu: 30 } },
    ]);
    expect(inputs.map(([root, size]) => root + size)).toEqual(['a1', 'b1', 'a3', 'b3', 'a30', 'b30']);
    await measure(scenario, '2');
    expect(new Set(inputs.map(([, , drawn]) => drawn)).size).toBe(2);
  });

  test('has no figures for a command that ends in another way than expected', async () => {
    const run: Scenario['run'] = (trial) => trial.time('work', 'echo "no such option"; exit 2', 1);
    await expect(measure({ name: 'broken', run })).rejects.toThrow(/\nno such option/);
  });

  test('shows both sizes, their ratio and the peer', () => {
    const peer = { name: 'awk', cpu: 0.1, wall: 1, mib: 2 };
    const usual = { cpu: 0.5, wall: 2, mib: 40, peer };
    const row = { name: 'a: b', input: '3 MB', usual, large: { ...usual, cpu: 11, mib: 90 } };
    const line = rowLine(row, peer);
    expect(line).toBe('| a: b | 3 MB | 0.50 → 11.0 | 22.0 | 2.0 → 2.0 | 40 → 90 | awk | 0.10 → 0.10 |');
    expect(header(false).split('\n')[0]?.split('|')).toHaveLength(line.split('|').length);
  });

  test('selects a group of scenarios by its name, and refuses a name that it lacks', () => {
    expect(selectScenarios(['mr', 'check/kv']).map(({ name }) => name)).toEqual([
      'check/kv',
      'mr/bytes',
      'mr/files',
    ]);
    expect(() => selectScenarios(['chec'])).toThrow('There is no scenario "chec"');
  });
});
