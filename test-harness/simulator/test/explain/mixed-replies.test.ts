import { expect, test } from 'vitest';
import { describeCalls } from '../../src/explain/calls.ts';

function describeReplies(...values: number[]): string {
  const calls = values.map((value, atMs) => ({
    node: 'n1',
    to: 'n2',
    scope: '',
    method: 'pull',
    atMs,
    received: {},
    reply: { value },
    returned: { isInTime: true },
  }));
  return String(describeCalls(calls as never));
}

test("a summary of calls doesn't pass off the last reply as all of them", () => {
  expect(describeReplies(1, 2)).toMatch(
    /2 pull calls to n2, and got the reply 2.*earlier replies were different/,
  );
  expect(describeReplies(2, 2)).not.toContain('earlier replies');
});
