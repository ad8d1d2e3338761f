import { expect, it } from 'vitest';
import { compare } from '../src/go-agreement.ts';

it.each([
  ['pass', 'pass', 1, 'both pass'],
  ['pass', 'fail pass pass', 1, 'both pass'],
  ['pass', 'fail pass fail', 1, 'only MIT fails'],
  ['pass', 'pass pass fail fail', 4, 'only MIT fails'],
  ['fail', 'fail fail', 1, 'both fail'],
  ['fail', 'pass fail fail', 1, 'both fail'],
  ['fail', 'pass pass', 1, 'only Lockstep fails'],
])(
  'if we %s, MIT\'s runs "%s" with a count of %i are enough for "%s"',
  async (ours, theirs, count, expected) => {
    const [failure, ...left] = [ours, ...theirs.split(' ')].map((one) => (one === 'fail' ? one : undefined));
    let runs = 0;
    const { outcome } = await compare(failure, () => Promise.resolve(left[runs++]), count);
    expect([outcome, runs]).toEqual([expected, left.length]);
  },
);
