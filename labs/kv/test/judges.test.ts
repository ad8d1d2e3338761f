import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { Causality, Violation } from '@lockstep/test-harness/suite';
import { describe, expect, it } from 'vitest';
import { judges } from '../judges/index.ts';
import { describe as nameOf } from '../src/client.ts';
import type { KvSeen } from '../src/seen.ts';
import { say } from '../src/words.ts';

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
function verdictOf(...seen: readonly KvSeen[]): Violation | undefined {
  return verdictAmong(['n1', 'n2'], ...seen);
}

function verdictAmong(heard: readonly string[], ...seen: readonly KvSeen[]): Violation | undefined {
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

const called = (id: string, input: StoreInput): KvSeen => ({
  kind: 'called',
  text: '',
  id,
  client: id,
  input,
});
const returned = (id: string, output: StoreOutput): KvSeen => ({ kind: 'returned', text: '', id, output });
/** An operation that is over before the next one begins. */
const done = (id: string, input: StoreInput, output: StoreOutput): KvSeen[] => [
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
    const doubt: KvSeen[] = [called('1', put('a')), { kind: 'unknown', text: '' }];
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
    const lock = (kind: 'acquired' | 'releasing', holder: string): KvSeen => ({
      kind,
      text: '',
      lock: 'l',
      holder,
    });
    expect(verdictOf(lock('acquired', 'a'), lock('releasing', 'a'), lock('acquired', 'b'))).toBeUndefined();
    expect(verdictOf(lock('acquired', 'a'), lock('acquired', 'b'))).toMatchObject({
      property: 'mutual exclusion',
    });
    const putIf = (value: string, version: number): StoreInput => ({
      op: 'put-if',
      key: 'l',
      value,
      version,
    });
    const history = [
      called('never applied', putIf('x', 0)),
      ...done('1', putIf('a', 0), 1),
      lock('acquired', 'a'),
      called('unanswered', putIf('', 1)),
      ...done('rejected', putIf('y', 1), false),
      ...done('other key', put('z'), 1),
      ...done('2', putIf('b', 2), 3),
      lock('acquired', 'b'),
    ];
    expect(verdictOf(...history)?.message).toContain(
      'The last writes to the lock: c1 called put-if(l, "a", version 0) at 1.0 ms, which made version 1; ' +
        'c1 called put-if(l, "", version 1) at 4.0 ms and has no answer yet; ' +
        'c1 called put-if(l, "b", version 2) at 9.0 ms, which made version 3.',
    );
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

describe('a violation', () => {
  /** Each observation is made on the machine of the clerk that was called last. */
  function messageOf(maxClerks: number | undefined, ...history: readonly KvSeen[]): string | undefined {
    const settings = maxClerks === undefined ? {} : { maxClerks };
    const all = judges({ ...worldIn(['n1', 'n2']), settings });
    const nodes = new Map<string, string>();
    let node = NODE;
    for (const [sequence, seen] of history.entries()) {
      if (seen.kind === 'called') nodes.set(seen.id, seen.client);
      if ('id' in seen) node = nodes.get(seen.id) ?? node;
      if ('holder' in seen) node = seen.holder;
      for (const judge of all) {
        const violation = judge.observe(seen, { node, boot: 1, atMs: sequence, sequence });
        if (violation !== undefined) return violation.message;
      }
    }
    return undefined;
  }
  const by = (client: string, id: string, input: StoreInput): KvSeen => ({
    kind: 'called',
    text: '',
    id,
    client,
    input,
  });
  const threw = (input: StoreInput): KvSeen => ({
    kind: 'unknown',
    text: say('its outcome', { operation: nameOf(input) }),
  });
  const forbidden: KvSeen[] = [
    by('a', 'last', put('z')),
    threw(put('z')),
    { kind: 'misused', what: 'forgotten' },
  ];
  const first = by('a', 'first', put('x'));

  it('says when a forgotten clerk had last written, and how many others had written since', () => {
    const history = [...done('b', put('y'), 1), first, returned('first', 2), ...done('c', put('y'), 3)];
    expect(messageOf(4, ...history, ...forbidden)).toMatch(
      /^forgotten\. Clerk a called put\(k, "z"\) at 6.0 ms .* at 3.0 ms, and 1 other clerk had written since/,
    );
    expect(messageOf(undefined, ...history, ...forbidden)).toContain('Without maxClerks');
  });

  it("doesn't blame the choice of clerk if no other clerk had written", () => {
    expect(messageOf(4, first, returned('first', 1), ...forbidden)).toContain('had no reason to forget it');
  });

  it('says if the clerk was new, had been forgotten before, or had finished a later write', () => {
    expect(messageOf(4, ...forbidden)).toContain("the clerk's first write");
    expect(messageOf(4, first, threw(put('x')), ...forbidden)).toContain('must start a new session');
    const later = [by('a', 'later', put('y')), returned('later', 1)];
    expect(messageOf(undefined, ...forbidden.toSpliced(1, 0, ...later))).toContain('A later write');
  });

  it('says if enough clerks wrote to evict the one whose append took effect twice', () => {
    const history = [
      by('a', 'twice', append('<a>')),
      ...done('b', append('<b>'), 2),
      ...done('c', append('<c>'), 3),
      returned('twice', 4),
      ...done('d', get, { value: '<a><b><c><a>', version: 4 }),
    ];
    expect(messageOf(2, ...history)).toContain('2 other clerks wrote. With maxClerks = 2');
    expect(messageOf(3, ...history)).toMatch(/more than once\.$/);
  });

  it("names the holder of a lock who hadn't written to it", () => {
    const acquired = (holder: string): KvSeen => ({ kind: 'acquired', text: '', lock: 'k', holder });
    const message = messageOf(4, acquired('a'), ...done('b', put('b'), 1), acquired('b'));
    expect(message).toContain("a's acquire() returned at 0.0 ms, although a hadn't made the latest write");
    expect(message).not.toContain("b's acquire()");
  });
});
