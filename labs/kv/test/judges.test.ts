import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { Causality, Violation } from '@lockstep/test-harness/suite';
import { describe, expect, it } from 'vitest';
import { judges } from '../judges/index.ts';
import type { KvObservation } from '../src/seen.ts';

const NODE = 'c1';

/** Three servers, of which clients have heard these since whatever happened. */
function worldIn(heard: readonly string[]): Parameters<typeof judges>[0] {
  const mark = (node: string) => ({ node, count: 1 });
  const causality: Causality = {
    mark,
    bootOf: mark,
    hasHeard: (_, witness) => heard.includes(witness),
    hasStored: () => true,
  };
  return { servers: ['n1', 'n2', 'n3'], causality: () => causality };
}

/** The first verdict of a fresh run's judges on these observations. */
function verdictOf(...seen: readonly KvObservation[]): Violation | undefined {
  return verdictAmong(['n1', 'n2'], ...seen);
}

function verdictAmong(heard: readonly string[], ...seen: readonly KvObservation[]): Violation | undefined {
  const all = judges(worldIn(heard));
  const moment = (sequence: number) => ({ node: NODE, boot: 1, atMs: sequence, sequence });
  for (const [sequence, one] of seen.entries()) {
    for (const judge of all) {
      const violation = judge.observe(one, moment(sequence));
      if (violation !== undefined) return violation;
    }
  }
  return all.map((judge) => judge.finish?.(moment(seen.length))).find((violation) => violation !== undefined);
}

const called = (id: string, input: StoreInput): KvObservation => ({
  kind: 'called',
  text: '',
  id,
  client: id,
  input,
});
const returned = (id: string, output: StoreOutput): KvObservation => ({
  kind: 'returned',
  text: '',
  id,
  output,
});
/** An operation that is over before the next one begins. */
const done = (id: string, input: StoreInput, output: StoreOutput): KvObservation[] => [
  called(id, input),
  returned(id, output),
];
const append = (value: string): StoreInput => ({ op: 'append', key: 'k', value });
const put = (value: string): StoreInput => ({ op: 'put', key: 'k', value });
const get: StoreInput = { op: 'get', key: 'k' };

describe('the judges', () => {
  it('say nothing of a history in which everything happened once and in order', () => {
    const history = [
      ...done('1', append('<a>'), 1),
      ...done('2', get, { value: '<a>', version: 1 }),
      ...done('3', { op: 'put-if', key: 'k', value: 'x', version: 0 }, false),
      ...done('4', put('<b>'), 2),
      ...done('5', get, { value: '<b>', version: 2 }),
    ];
    expect(verdictOf(...history)).toBeUndefined();
  });

  it('see a read that is out of date', () => {
    const history = [
      ...done('1', put('a'), 1),
      ...done('2', put('b'), 2),
      ...done('3', get, { value: 'a', version: 1 }),
    ];
    expect(verdictOf(...history)).toMatchObject({ property: 'linearizability', kind: 'safety' });
  });

  it('see two conditional puts that name one version and both succeed', () => {
    const race: StoreInput = { op: 'put-if', key: 'k', value: 'x', version: 0 };
    expect(verdictOf(...done('1', race, 1), ...done('2', race, 1))).toMatchObject({
      property: 'linearizability',
    });
  });

  it('let an operation of unknown outcome happen later, or never', () => {
    const doubt: KvObservation[] = [called('1', put('a')), { kind: 'unknown', text: '' }];
    const later = [
      ...done('2', get, { value: '', version: 0 }),
      ...done('3', get, { value: 'a', version: 1 }),
    ];
    expect(verdictOf(...doubt, ...later)).toBeUndefined();
    expect(verdictOf(...doubt, ...done('2', get, { value: '', version: 0 }))).toBeUndefined();
    const [early, late] = [
      { value: 'a', version: 1 },
      { value: '', version: 0 },
    ];
    expect(verdictOf(...doubt, ...done('2', get, early), ...done('3', get, late))).toBeDefined();
  });

  it('see an append that is found twice, and one that is lost', () => {
    const once = done('1', append('<a>'), 1);
    expect(verdictOf(...once, ...done('2', get, { value: '<a><a>', version: 2 }))).toMatchObject({
      property: 'exactly once',
    });
    expect(verdictOf(...once, ...done('2', get, { value: '', version: 0 }))).toMatchObject({
      property: 'exactly once',
    });
  });

  it('see two clients with one lock', () => {
    const lock = (kind: 'acquired' | 'releasing', holder: string): KvObservation => ({
      kind,
      text: '',
      lock: 'l',
      holder,
    });
    expect(verdictOf(lock('acquired', 'a'), lock('releasing', 'a'), lock('acquired', 'b'))).toBeUndefined();
    expect(verdictOf(lock('acquired', 'a'), lock('acquired', 'b'))).toMatchObject({
      property: 'mutual exclusion',
    });
  });

  it.each([
    ['c2.1.3', 'c2 has acquired the lock "l" while c1 holds it'],
    ['c1.1.3', 'c1 has acquired the lock "l" while another of its handles holds it'],
  ])('name the holders c1.1.2 and %s by their machines', (second, message) => {
    const seen = ['c1.1.2', second].map((holder): KvObservation => ({
      kind: 'acquired',
      text: '',
      lock: 'l',
      holder,
    }));
    expect(verdictOf(...seen)?.message).toBe(message);
  });

  it('see what the contract rules out', () => {
    expect(verdictOf({ kind: 'misused', what: 'something' })).toMatchObject({ property: 'contract' });
  });

  it('see a read for which one server was asked, in a drawn world without leases', () => {
    const verdict = (heard: readonly string[], reads: 'log' | 'lease'): Violation | undefined => {
      const all = judges({ ...worldIn(heard), settings: { isDrawn: true, reads } });
      return done('1', get, { value: '', version: 0 })
        .flatMap((seen, i) =>
          all.map((judge) => judge.observe(seen, { node: NODE, boot: 1, atMs: i, sequence: i })),
        )
        .find((violation) => violation !== undefined);
    };
    expect(verdict(['n1'], 'log')).toMatchObject({ property: 'answers need a majority' });
    expect(verdict(['n1', 'n2'], 'log')).toBeUndefined();
    expect(verdict(['n1'], 'lease')).toBeUndefined();
  });

  it('see a write that one server has taken, and say so of no read and no refusal', () => {
    const alone = (input: StoreInput, output: StoreOutput): Violation | undefined =>
      verdictAmong(['n1'], ...done('1', input, output));
    expect(alone(put('a'), 1)).toMatchObject({
      property: 'commitment needs a majority',
      message: expect.stringContaining('only n1 (of 3 servers) could have stored it'),
    });
    expect(alone(append('<a>'), 1)).toMatchObject({ property: 'commitment needs a majority' });
    expect(alone(get, { value: '', version: 0 })).toBeUndefined();
    expect(alone({ op: 'put-if', key: 'k', value: 'x', version: 3 }, false)).toBeUndefined();
  });
});
