import { shardOf } from '@lockstep/api';
import { expect, test } from 'vitest';
import { unanswered, type Answer } from '../src/released/unanswered.ts';
import { say } from '../src/words.ts';

const explained = (...answers: Answer[]) =>
  String(unanswered(say('must be served', {}), [{ op: 'get', key: 'k1' }], () => answers));

test("a teacher's suite that calls unanswered gets the pending operation and a lock that may be left", () => {
  const aborted = { node: 'c2', atMs: 2, text: 'aborted', effect: 'locked' } as const;
  expect(explained()).toContain(`get(k1) on shard ${shardOf('k1')}`);
  expect(explained(aborted)).toContain('locked by a transaction from c2, which ended at 2.0 ms');
  expect(explained(aborted, { node: 'c1', atMs: 3, text: 'ok', effect: 'wrote' })).toMatch(
    /c1 at 3.0 ms: ok$/,
  );
});
