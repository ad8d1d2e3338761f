import { expect, test } from 'vitest';
import { burstsOf } from '../src/page/bursts.ts';
import { everything, withoutLowerLayers } from '../src/page/focus.ts';
import { Run, type Message } from '../src/page/run.ts';

const message = (sentUs: number, more: Partial<Message> = {}): Message => ({
  from: 0,
  to: 1,
  sentUs,
  endUs: sentUs + 10,
  fate: 'delivered',
  isReply: false,
  isCopy: false,
  method: 'kv.get',
  sentBy: -1,
  setOff: -1,
  ...more,
});

test('messages collapse only if they are alike and close together', () => {
  const messages = [
    message(0),
    message(3),
    message(4, { fate: 'lost' }),
    message(6),
    message(7, { to: 2 }),
    message(30),
  ];
  const bursts = burstsOf(messages, (atUs) => atUs);
  expect(bursts.map((burst) => burst.messages.map(({ sentUs }) => sentUs))).toEqual([
    [0, 3, 6],
    [4],
    [7],
    [30],
  ]);
  expect(bursts[0]).toMatchObject({ startLeft: 0, startRight: 6, endLeft: 10, endRight: 16 });
});

test("Raft's messages are hidden only in a lab that runs on top of it", () => {
  const shown = (layers: string[]): boolean[] => {
    const run = new Run({ nodes: [], trace: [], states: [], why: [], layers } as never);
    const focus = withoutLowerLayers(run, everything(run));
    return ['kv.get', 'raft.appendEntries'].map((method) => focus.shows(message(0, { method })));
  };
  expect([shown(['raft']), shown([])]).toEqual([
    [true, false],
    [true, true],
  ]);
});
