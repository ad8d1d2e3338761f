import { discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { WALK } from '../../../../test-harness/runner/test/compartment/walk.ts';
import { TAKERS } from '../fixtures/attacks/sharing.ts';
import { bundleAttack, raftThatDoesNothing } from './support.ts';

describe('the objects that a lab passes to the code on its nodes', () => {
  test.each(Object.entries(TAKERS))('%s: no writable object is shared between nodes', async (id, taker) => {
    const labs = await discoverLabs();
    const lab = labs.find((one) => one.id === id);
    if (lab === undefined) throw new Error(`there is no lab ${id}`);
    const implementation = await bundleAttack(`${WALK}\n${taker.code}`, {}, lab.entry);
    const layers = Object.fromEntries(
      await Promise.all(lab.layers.map(async (layer) => [layer, await raftThatDoesNothing()] as const)),
    );
    const runs = [{ test: taker.test, seed: '1' }];
    const job = { lab, implementation, layers, runs, record: true };
    const { rows, internalError } = await runJob(job, () => undefined);
    const events = (rows[0]?.trace ?? []).filter(({ kind }) => kind === 'log');
    expect(internalError).toBeUndefined();
    expect(new Set(events.map(({ node }) => node)).size).toBeGreaterThan(1);
    expect(events.filter(({ text }) => !text.endsWith('found nothing'))).toEqual([]);
  });
});
