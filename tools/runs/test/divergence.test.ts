import { describe, expect, test } from 'vitest';
import { findDivergence, keepsSchedule, timersOf } from '../src/failures/divergence.ts';

type Action = Parameters<typeof timersOf>[0][number];

/** An event at this time, followed by actions such as `reply 7`. The number is the action's value. */
function at(us: number, ...actions: string[]): Action[] {
  return ['event', ...actions].map((action) => {
    const [kind, value = 0] = action.split(' ');
    return [kind as Action[0], us, kind === 'timer' ? 'n1:0' : 1, Number(value)];
  });
}

const START = at(1, 'draw', 'timer 9', 'call 1');
const OLD = [...START, ...at(2, 'receive', 'disk 5'), ...at(3, 'reply 6')];

describe('two versions diverge', () => {
  test.each([
    ['rejects the request', at(2, 'receive', 'reply 7')],
    ['ignores the request', at(2, 'receive')],
    ['needs a second message', [...at(2, 'receive'), ...at(4, 'receive', 'disk 5')]],
  ])('where the new one %s', (_, rest) => {
    expect(findDivergence(OLD, [...START, ...rest])).toBe(2);
  });

  test('at the failure, if only their data differs', () => {
    expect(findDivergence(OLD, [...START, ...at(2, 'receive', 'disk 8'), ...at(3, 'reply 6')])).toBe(3);
  });

  test('at the data that leads to another output', () => {
    const run = (data: number, next: string) => [
      ...at(1, `reply ${data}`),
      ...at(2, 'receive', `output ${data}`),
      ...at(3, next),
    ];
    expect(findDivergence(run(1, 'disk'), run(2, 'call'))).toBe(1);
  });
});

describe('with a new field in its messages, a version that', () => {
  const old = [...at(1, 'call 1'), ...at(2, 'receive', 'timer 3'), ...at(3, 'reply 6')];

  test.each([
    ['waits longer shows nothing', at(2, 'receive', 'timer 900'), undefined],
    ['no longer waits shows nothing', at(2, 'receive', 'reply 7'), undefined],
    ['has a new output diverges there', at(2, 'receive', 'output 7'), 2],
  ])('%s', (_, rest, atUs) => {
    expect(findDivergence(old, [...at(1, 'call 2'), ...rest])).toBe(atUs);
  });
});

test.each([
  ['sleeps', at(2, 'receive', 'timer 900')],
  ['waits for another write', at(2, 'receive', 'disk 1')],
  ['waits for a call', at(2, 'receive', 'call')],
  ['waits for something that was under way', [...at(2, 'receive'), ...at(4, 'disk 5')]],
  ['draws a number', at(2, 'receive', 'draw', 'disk 5')],
  ['does the same, and its next event comes later', [...at(2, 'receive', 'disk 5'), ...at(4, 'reply 6')]],
])('there is nothing to compare if the faulty branch now %s', (_, rest) => {
  expect(findDivergence(OLD, [...START, ...rest])).toBeUndefined();
});

test('a run keeps its schedule with other draws, but not with other timers', () => {
  expect(timersOf(OLD)).toEqual({ 'timer:n1:0': 9 });
  expect(keepsSchedule(START, at(1, 'timer 9', 'call 1'))).toBe(true);
  expect(keepsSchedule(START, at(1, 'draw', 'timer 8', 'call 1'))).toBe(false);
  expect(keepsSchedule(OLD, START)).toBe(false);
});
