import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { discoverLabs } from '@lockstep/test-harness/runner';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { benchSuite } from '../src/suite.ts';

describe('timing a suite', () => {
  let printed: string;

  beforeEach(() => {
    printed = '';
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
      printed += String(text);
      return true;
    });
  });

  afterEach(() => vi.restoreAllMocks());

  /** The lab with one short test on Raft. */
  async function shortened(): Promise<{ readonly labs: readonly LabInfo[]; readonly lab: LabInfo }> {
    const labs = await discoverLabs();
    const lab = labs.find(({ id }) => id === 'kv');
    const part = lab?.parts.find(({ id }) => id === 'B');
    if (lab === undefined || part === undefined) throw new Error('there is no part B of the key/value lab');
    return { labs, lab: { ...lab, parts: [{ ...part, tests: part.tests.slice(0, 1) }] } };
  }

  test('runs it on its lower layers, and prints the figures', async () => {
    const { labs, lab } = await shortened();
    await benchSuite([lab], labs);
    expect(printed).toMatch(/one seed of the whole suite +\d/);
  });

  test('fails and prints no figures if a run fails', async () => {
    const { labs, lab } = await shortened();
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
    try {
      const reference = join(folder, 'index.ts');
      writeFileSync(reference, 'export default { server() { throw new Error("broken"); } };');
      await expect(benchSuite([{ ...lab, reference, libraries: {} }], labs)).rejects.toThrow(
        'no figures, because kv/B/',
      );
      expect(printed).not.toContain('one seed of the whole suite');
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
