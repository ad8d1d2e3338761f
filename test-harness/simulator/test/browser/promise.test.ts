import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { divertRejections, drain, SimPromise } from '../../src/browser/promise.ts';

/** Builds a promise with the given class, and logs each handler that runs. */
type Program = (P: PromiseConstructor, log: (what: unknown) => void) => Promise<unknown>;

const { program } = fc.letrec<{ program: Program }>((tie) => {
  const [value, one, many] = [fc.nat(99), tie('program'), fc.array(tie('program'), { maxLength: 3 })];
  const method = fc.constantFrom('then', 'catch', 'finally');
  const combinator = fc.constantFrom('all', 'allSettled', 'any', 'race');
  return {
    program: fc.oneof(
      { maxDepth: 5 },
      value.map(
        (n): Program =>
          (P) =>
            n % 3 === 0 ? P.reject(new Error(`${n}`)) : P.resolve(n),
      ),
      one.map(
        (inner): Program =>
          (P, log) =>
            new P((resolve) => resolve(inner(P, log))),
      ),
      one.map(
        (inner): Program =>
          (P, log) =>
            P.resolve(inner(P, log)),
      ),
      one.map((inner): Program => (P, log) => {
        const { promise, resolve } = P.withResolvers();
        resolve(inner(P, log));
        return promise;
      }),
      fc.tuple(one, value).map(
        ([inner, n]): Program =>
          (P, log) =>
            P.try((given) => {
              if (given % 3 === 0) throw new Error(`${given}`);
              return inner(P, log);
            }, n),
      ),
      value.map(
        (n): Program =>
          (P, log) =>
            // oxlint-disable-next-line unicorn/no-thenable -- a foreign thenable is the point
            P.resolve({ then: (go: (n: number) => void) => (log(n), go(n)) }),
      ),
      fc.tuple(one, method, value, fc.option(one)).map(
        ([first, name, n, next]): Program =>
          (P, log) =>
            first(P, log)[name as 'then']((given) => {
              log([n, given]);
              if (n % 5 === 0) throw new Error(`${n}`);
              return next?.(P, log);
            }),
      ),
      one.map(
        (inner): Program =>
          (P, log) =>
            inner(class extends P<never> {} as never, log),
      ),
      fc.tuple(combinator, many).map(
        ([name, items]): Program =>
          (P, log) =>
            P[name as 'all'](items.map((item) => item(P, log))),
      ),
    ),
  };
});

/** Starts the programs beside a chain that logs each round of jobs, so that one job too many shows. */
function start(P: PromiseConstructor, programs: readonly Program[]): unknown[] {
  const lines: unknown[] = [];
  const log = (what: unknown) => void lines.push(what);
  let clock = P.resolve();
  for (let round = 0; round < 40; round++) clock = clock.then(() => log(`round ${round}`));
  for (const one of programs) one(P, log).then(log, log);
  return lines;
}

test('handlers run in the same order, with the same values, as with the native Promise', () =>
  fc.assert(
    fc.property(fc.array(program, { maxLength: 3 }), async (programs) => {
      const ours = start(SimPromise as never, programs);
      drain();
      const native = start(Promise, programs);
      await new Promise((resolve) => setImmediate(resolve));
      expect(ours).toEqual(native);
    }),
    { seed: 1, numRuns: 300 },
  ));

test.each(['resolve', 'reject', 'all', 'allSettled', 'any', 'race', 'try', 'withResolvers'] as const)(
  'Promise.%s throws the same error as the native one if it is passed as a callback',
  (name) => {
    const errorOf = (P: PromiseConstructor): unknown => {
      try {
        return [[]].map(P[name] as never);
      } catch (error) {
        return error;
      }
    };
    expect(errorOf(Promise)).toBeInstanceOf(TypeError);
    expect(errorOf(SimPromise as never)).toEqual(errorOf(Promise));
  },
);

test('a subclass derives promises of its own class, unless it names another species', () => {
  class Sub extends SimPromise {}
  class Plain extends SimPromise {
    static override get [Symbol.species](): unknown {
      return SimPromise;
    }
  }
  const derived = [Sub.resolve(), Sub.all([]), Sub.resolve().then(String), Sub.resolve().finally(() => 1)];
  expect(derived.map((promise) => promise.constructor)).toEqual([Sub, Sub, Sub, Sub]);
  expect(Plain.resolve().then(String).constructor).toBe(SimPromise);
  drain();
});

test('a rejection is reported if it has no handler when the jobs end, and again when it gets one', () => {
  const reports: unknown[] = [];
  const listener = {
    unhandled: (reason: unknown) => reports.push(reason),
    handled: () => reports.push('handled'),
  };
  divertRejections(listener, () => {
    const [early, late] = [SimPromise.reject('early'), SimPromise.reject('late')];
    void SimPromise.resolve().then(() => early.catch(() => undefined));
    drain();
    expect(reports).toEqual(['late']);
    void late.catch(() => undefined);
    drain();
  });
  expect(reports).toEqual(['late', 'handled']);
});
