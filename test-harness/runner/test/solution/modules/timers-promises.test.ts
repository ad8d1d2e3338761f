import { getEventListeners } from 'node:events';
import nodes from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import written from '../../../src/solution/modules/node/timers-promises.ts';
import { outcomeOf } from './outcome.ts';

type Timers = typeof nodes;
type Start = (timers: Timers, options: object) => Promise<unknown>;

const STARTS: Record<string, Start> = {
  setTimeout: (timers, options) => timers.setTimeout(1, 'value', options),
  setImmediate: (timers, options) => timers.setImmediate('value', options),
  setInterval: async (timers, options) => {
    for await (const value of timers.setInterval(1, 'value', options)) return value;
    return 'no tick';
  },
  'scheduler.wait': (timers, options) => timers.scheduler.wait(1, options),
};

const activeTimers = (): number =>
  process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout' || kind === 'Immediate').length;

async function expectLikeNode(scenario: (timers: Timers) => unknown): Promise<void> {
  expect(await outcomeOf(() => scenario(written as Timers))).toEqual(await outcomeOf(() => scenario(nodes)));
}

describe.each(Object.entries(STARTS))("like Node's, %s", (_, start) => {
  it('resolves, and leaves no listener on its signal', () =>
    expectLikeNode(async (timers) => {
      const { signal } = new AbortController();
      return [await start(timers, { signal }), getEventListeners(signal, 'abort')];
    }));

  it('clears its timer and rejects with the reason as the cause when its signal aborts', () =>
    expectLikeNode(async (timers) => {
      const [abort, before] = [new AbortController(), activeTimers()];
      const waiting = outcomeOf(() => start(timers, abort));
      abort.abort('stepped down');
      return [activeTimers() - before, await waiting];
    }));

  it.each([{ signal: AbortSignal.abort('early') }, { signal: 7 }, { signal: null }, { ref: 7 }, null, 7])(
    'rejects the options %j',
    (options) => expectLikeNode((timers) => start(timers, options as object)),
  );

  it.each([true, false])('keeps a real process alive if ref is true, and here it is %s', (ref) =>
    expectLikeNode(async (timers) => {
      const before = activeTimers();
      const waiting = start(timers, { ref });
      const added = activeTimers() - before;
      await waiting;
      return added;
    }),
  );
});

describe("like Node's timers", () => {
  it('a delay must be a number', () => expectLikeNode((timers) => timers.setTimeout('1' as never)));

  it('scheduler.yield resolves to nothing', () => expectLikeNode((timers) => timers.scheduler.yield()));
});
