import * as fc from 'fast-check';
import * as nodes from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import * as written from '../../../src/solution/modules/node/events.ts';
import { factsOf, microtasksUntil, outcomeOf } from './outcome.ts';

type Events = typeof nodes;
const ours = written as unknown as Events;

const METHODS =
  `on addListener once prependListener prependOnceListener off removeListener removeAllListeners emit emit
  emit listeners rawListeners listenerCount eventNames`.split(/\s+/);
const NAMES = ['a', 'a', 'a', 'b', 'error', 'monitor', 'newListener', 'removeListener', '__proto__', 'all'];

const operation = fc.record({
  method: fc.constantFrom(...METHODS),
  name: fc.constantFrom(...NAMES),
  listener: fc.nat({ max: 3 }),
});
type Operation = typeof operation extends fc.Arbitrary<infer T> ? T : never;

/** Applies operations to an emitter, and returns all that happens. Each listener applies one when it's first called. */
function historyOf(
  events: Events,
  operations: readonly Operation[],
  nested: readonly Operation[],
): unknown[] {
  const emitter = new events.EventEmitter().setMaxListeners(0);
  const history: unknown[] = [];
  const left = new Map(nested.entries());
  let running = '';
  const named = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(named);
    if (typeof value === 'function') return listeners.findIndex((one) => one === value);
    return value === emitter ? 'the emitter' : typeof value === 'symbol' ? value.description : value;
  };
  const apply = ({ method, name, listener }: Operation): void => {
    const given = name === 'monitor' ? events.errorMonitor : name;
    const args =
      method === 'removeAllListeners' && name === 'all'
        ? []
        : [given, method === 'emit' ? 7 : listeners[listener]];
    const outer = running;
    running = method;
    try {
      history.push(named(Reflect.apply(Reflect.get(emitter, method) as () => unknown, emitter, args)));
    } catch (error) {
      history.push(factsOf(error));
    }
    running = outer;
  };
  const listeners = [0, 1, 2, 3].map(
    (index) =>
      function (this: unknown, ...args: unknown[]): void {
        history.push(named([index, this, ...args]));
        // Node walks a list there that the change would shift.
        if (running === 'removeAllListeners') return;
        const next = left.get(index);
        left.delete(index);
        if (next !== undefined) apply(next);
      },
  );
  operations.forEach(apply);
  return history;
}

const later = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const SCENARIOS: Record<
  string,
  (events: Events, emitter: nodes.EventEmitter, abort: AbortController) => unknown
> = {
  'once returns the arguments, and removes its listeners': async ({ once }, emitter, { signal }) => {
    const waiting = once(emitter, 'a', { signal });
    const before = emitter.eventNames();
    emitter.emit('a', 1, 2);
    const left = [emitter.eventNames(), nodes.getEventListeners(signal, 'abort')];
    return [before, left, await microtasksUntil(waiting), await waiting];
  },
  'once rejects after an error': ({ once }, emitter) => [once(emitter, 'a'), emitter.emit('error', 7)][0],
  'once can wait for an error': ({ once }, emitter) => [once(emitter, 'error'), emitter.emit('error', 7)][0],
  'once rejects when its signal aborts': async ({ once }, emitter, abort) => {
    const waiting = outcomeOf(() => once(emitter, 'a', abort));
    abort.abort('stepped down');
    return [await waiting, emitter.eventNames()];
  },
  'once rejects if its signal has aborted': ({ once }, emitter) =>
    once(emitter, 'a', { signal: AbortSignal.abort(1) }),
  'once rejects a wrong signal': ({ once }, emitter) => once(emitter, 'a', { signal: {} as AbortSignal }),
  'once rejects a wrong emitter': ({ once }) => once({} as EventTarget, 'a'),
  'once waits on an EventTarget': async ({ once }, _, abort) => {
    const waiting = once(abort.signal, 'abort');
    abort.abort();
    return ((await waiting)[0] as Event).type;
  },
  'on buffers events until one closes it': async ({ on }, emitter) => {
    const all = on(emitter, 'a', { close: ['end'] });
    for (const name of ['a', 'a', 'end', 'a']) emitter.emit(name, name);
    return [await Array.fromAsync(all), emitter.eventNames()];
  },
  'on throws an error after the unread events': async ({ on }, emitter) => {
    const all = on(emitter, 'a');
    for (const name of ['a', 'error']) emitter.emit(name, name);
    return Promise.allSettled([all.next(), all.next(), all.next()]);
  },
  'on serves waiting readers in order, until its signal aborts': async ({ on }, emitter, abort) => {
    const all = on(emitter, 'a', abort);
    const readers = [1, 2, 3].map(() => outcomeOf(() => all.next()));
    emitter.emit('a', 1);
    abort.abort('stepped down');
    return [await Promise.all(readers), emitter.eventNames()];
  },
  'on stops listening after a break': async ({ on }, emitter) => {
    queueMicrotask(() => emitter.emit('a'));
    for await (const _ of on(emitter, 'a')) break;
    return emitter.eventNames();
  },
  'on stops listening when it is disposed of': async ({ on }, emitter) => {
    await on(emitter, 'a')[Symbol.asyncDispose]();
    return emitter.eventNames();
  },
  'on pauses and resumes at its water marks': async ({ on }, emitter) => {
    const calls: string[] = [];
    Object.assign(emitter, { pause: () => calls.push('pause'), resume: () => calls.push('resume') });
    const all = on(emitter, 'a', { highWaterMark: 2, lowWaterMark: 2 });
    for (let i = 0; i < 4; i++) calls.push(`emitted ${emitter.emit('a')}`);
    for (let i = 0; i < 4; i++) calls.push(`read ${(await all.next()).done}`);
    return calls;
  },
  'on rejects a wrong water mark': ({ on }, emitter) => on(emitter, 'a', { highWaterMark: 0 }),
  'addAbortListener calls a listener unless it is disposed of': async ({ addAbortListener }, _, abort) => {
    const calls: unknown[] = [];
    const add = (name: string): Disposable =>
      addAbortListener(abort.signal, (event) =>
        calls.push([name, event.type, event.target === abort.signal]),
      );
    for (const when of ['before', 'after']) {
      add(when);
      add('disposed')[Symbol.dispose]();
      abort.abort();
      calls.push('aborted');
    }
    await later();
    return calls;
  },
  'captureRejections turns a rejection into an error event, or a call': async (events) => {
    const calls: unknown[] = [];
    const own = { [events.captureRejectionSymbol]: (...args: unknown[]) => calls.push(args) };
    for (const methods of [{}, own]) {
      const emitter = Object.assign(new events.EventEmitter({ captureRejections: true }), methods);
      const listener = (): unknown => Promise.reject(new Error('late'));
      emitter.on('a', listener).on('error', (error) => calls.push(error));
      emitter.emit('a', 1);
      await later();
    }
    return calls;
  },
  'the limits on listeners can be read and set': (
    { getMaxListeners, setMaxListeners },
    emitter,
    { signal },
  ) => {
    const sources = [emitter, signal, new EventTarget()];
    const before = sources.map((one) => getMaxListeners(one));
    setMaxListeners(3, ...sources);
    return [before, sources.map((one) => getMaxListeners(one))];
  },
  'a negative limit is rejected': (_, emitter) => emitter.setMaxListeners(-1),
  'a listener must be a function': (_, emitter) => emitter.on('a', 7 as never),
  'the functions on listeners take an emitter': ({ getEventListeners, listenerCount }, emitter) => [
    getEventListeners(emitter.once('a', factsOf), 'a'),
    listenerCount(emitter, 'a'),
  ],
};

describe('node:events', () => {
  it("has an emitter that does what Node's does, also when its listeners change it", async () => {
    const operations = fc.array(operation, { minLength: 20, maxLength: 40 });
    const property = fc.property(operations, fc.array(operation, { maxLength: 4 }), (all, nested) => {
      expect(historyOf(ours, all, nested)).toEqual(historyOf(nodes, all, nested));
    });
    await fc.assert(property, { seed: 26, numRuns: 1000 });
  });

  it.each(Object.entries(SCENARIOS))('as in Node, %s', async (_, scenario) => {
    const outcomeWith = (events: Events): Promise<unknown> =>
      outcomeOf(() => scenario(events, new events.EventEmitter(), new AbortController()));
    expect(await outcomeWith(ours)).toEqual(await outcomeWith(nodes));
  });

  it('warns once if an event has more than ten listeners', () => {
    using warn = vi.spyOn(console, 'warn').mockReturnValue();
    const emitter = new ours.EventEmitter();
    for (let i = 0; i < 20; i++) emitter.on('commit', () => {});
    expect(warn.mock.calls).toEqual([[expect.stringContaining('11 commit listeners added')]]);
  });

  it("says that it can't list the listeners of an EventTarget", () => {
    expect(() => ours.getEventListeners(new EventTarget(), 'a')).toThrow('Use an EventEmitter');
  });
});
