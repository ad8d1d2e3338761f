import { ReferenceCache, testsOf } from '@lockstep/runs';
import { expect, test } from 'vitest';
import { scoreLab, type ScoringOptions } from '../src/index.ts';
import { ScriptedEngine, TOY, type Script } from './helpers.ts';

const failsTwo: Script = ({ test: id }) => (id === 'toy/A/two' ? 'fail' : 'pass');

async function score(script: Script, more: Partial<ScoringOptions> = {}): ReturnType<typeof scoreLab> {
  const engine = new ScriptedEngine([TOY], script);
  const references = new ReferenceCache(engine, [TOY]);
  const seeds = { seedsOf: () => 2, seedAt: (_: string, index: number) => String(index) };
  return scoreLab(engine, await references.load(TOY), {
    tests: testsOf(TOY),
    credit: 'all-seeds',
    references,
    ...seeds,
    ...more,
  });
}

test('scoreLab scores one implementation, and returns its rows and failures', async () => {
  const { scores, rows, failures } = await score(failsTwo, { parallel: 2 });
  expect(scores.map(({ points }) => points)).toEqual([10, 0]);
  expect([rows.length, failures.length]).toEqual([4, 1]);
  expect((await score(failsTwo, { isRecorded: () => false })).failures).toEqual([]);
});

test('scoreLab returns an internal error instead of throwing it', async () => {
  expect(await score(() => 'test-throws')).toMatchObject({ scores: [], internalError: 'a slip' });
});
