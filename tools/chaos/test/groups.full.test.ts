import { expect, test } from 'vitest';
import { disturb } from './disturb.ts';

test('from two groups to three and back, with a kill during each move, the history is linearizable', async () => {
  const notes: string[] = [];
  const end = new AbortController();
  const events = { noted: (what: string) => notes.push(what), answered: () => end.abort() };
  const options = { seed: '1', seconds: 600, groups: 2, events, signal: end.signal };
  const seen = await disturb('shardkv', { ...options, faults: ['groups', 'kill'] });
  expect(seen).toEqual({ stuck: undefined, unused: [], verdict: 'linearizable' });
  expect(notes.join()).toMatch(/3 starts.* moves .*kill .*has joined.* moves .*kill .*has left/);
});
