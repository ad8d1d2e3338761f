import { describe, expect, test } from 'vitest';
import type { MessageFate } from '../../src/faults/network-model.ts';
import { LinkTrap } from '../../src/nemesis/link-trap.ts';

/** Returns the fate of one message, which would otherwise take 100 µs. */
function send(
  { model }: LinkTrap,
  from: string,
  to: string,
  kind: 'request' | 'reply' = 'request',
): MessageFate {
  const fate = { delayUs: 100, lost: false, failAfterUs: undefined, copies: [] };
  model[kind](fate, { from, to, bytes: 10, below: () => 0, chance: () => false });
  return fate;
}

describe('a link trap', () => {
  test('loses the nth message in each direction of each link, and no other', () => {
    const trap = new LinkTrap({ nth: 2, fault: 'lost', lateMs: 0 }, () => true);
    const round = (): boolean[] =>
      ['ab', 'ba', 'ac'].map(([from = '', to = '']) => send(trap, from, to).lost);
    expect([round(), round(), round()]).toEqual([
      [false, false, false],
      [true, true, true],
      [false, false, false],
    ]);
  });

  test('counts only the selected messages, and lists its hits', () => {
    const trap = new LinkTrap({ nth: 1, fault: 'none', lateMs: 0 }, ({ isReply }) => isReply);
    send(trap, 'a', 'b');
    expect(send(trap, 'a', 'b', 'reply')).toMatchObject({ lost: false, delayUs: 100, copies: [] });
    expect(trap.hits).toEqual([{ from: 'a', to: 'b', bytes: 10, isReply: true }]);
  });

  test.each([
    ['late', { delayUs: 3100, copies: [] }],
    ['again', { delayUs: 100, copies: [3100] }],
  ] as const)('delivers a message %s', (fault, fate) => {
    expect(send(new LinkTrap({ nth: 1, fault, lateMs: 3 }, () => true), 'a', 'b')).toMatchObject(fate);
  });
});
