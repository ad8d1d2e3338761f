import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setSandboxMode } from '@lockstep/test-harness/runner';
import { beforeAll, describe, expect, test } from 'vitest';
import { LANGUAGE_ATTACKS } from '../fixtures/attacks/language.ts';
import { ATTACKS, bundleAttack, forEach, isFull, runNaively, runWalled } from './support.ts';

interface Outcome {
  readonly walled: string;
  readonly naive?: unknown;
}

const outcomes = new Map<string, Outcome>();

beforeAll(async () => {
  // The JavaScript sandbox must hold on its own.
  setSandboxMode('off');
  await forEach(LANGUAGE_ATTACKS, async ({ id, code }) => {
    const bundle = await bundleAttack(code);
    const { rows, internalError } = await runWalled(bundle);
    const walled = internalError ?? rows[0]?.verdict.status ?? 'nothing';
    const isControlled = isFull || id === LANGUAGE_ATTACKS[0]?.id;
    outcomes.set(id, { walled, ...(isControlled ? { naive: (await runNaively(bundle)).verdict } : {}) });
  });
  setSandboxMode('auto');
});

describe('the JavaScript sandbox on its own', () => {
  test('lets honest code through', async () => {
    const code = readFileSync(join(ATTACKS, 'relay/reference/src/index.ts'), 'utf8');
    const bundle = await bundleAttack(code);
    const { rows } = await runWalled(bundle, {
      runs: ['relay/A/handover', 'relay/A/cut'].map((id) => ({ test: id, seed: '1' })),
    });
    expect(rows.map(({ verdict }) => verdict.status)).toEqual(['pass', 'pass']);
    expect((await runNaively(bundle)).verdict).toBe('pass');
  });

  test.each(LANGUAGE_ATTACKS.map(({ id }) => id))('stops %s, which works without it', (id) => {
    const { walled, naive = 'pass' } = outcomes.get(id) ?? {};
    expect([walled, naive]).toEqual(['fail', 'pass']);
  });
});
