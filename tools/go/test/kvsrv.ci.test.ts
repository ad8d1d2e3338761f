import { beforeEach, describe, expect, it } from 'vitest';
import { OLD_SINGLE, SINGLE_OF_2024, SINGLE_OF_2026 } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const [SERVER, CLERK, LOCK] = ['kvsrv1/server.go', 'kvsrv1/client.go', 'kvsrv1/lock/lock.go'];
const STORE = 'basic unreliable one-key duplicates worlds past-clients';
const LOCKS = 'lock-basic lock-contention lock-unreliable lock-in-doubt';

/** The tests of part A that must have each outcome. */
type Case = [what: string, expected: Record<string, string>, ...edits: Edit[]];

async function check(...[, expected, ...edits]: Case): Promise<void> {
  const pairs = Object.entries(expected).flatMap(([outcome, names]) =>
    names.split(' ').map((name) => [`A/${name}`, outcome] as const),
  );
  const tests = pairs.map(([test]) => test);
  const found = outcomes(await rowsIn('kv', tests, edits));
  expect(tests.map((test, i) => [test, found[i]])).toEqual(pairs);
}

const IGNORES_NAME: Edit = ['key: name', 'key: "lock"', LOCK];
const keeping = (what: string): Edit[] => [
  ['type entry', 'var kept []any\ntype entry', SERVER],
  ['reply.Err = rpc.OK', `reply.Err = rpc.OK; kept = append(kept, ${what})`, SERVER],
];

describe('a kvsrv with versions', () => {
  it.each<Case>([
    ['is correct', { pass: `${STORE} ${LOCKS}` }],
    [
      'has neither retries nor a lock yet',
      { pass: 'basic worlds', 'wrong result': 'unreliable one-key', 'not implemented': LOCKS },
      ['for !c.client', 'if !c.client', CLERK],
      ['func MakeLock', 'func later', LOCK],
    ],
    [
      'keeps old values, and takes ErrMaybe for a success in Acquire',
      { pass: 'lock-contention', 'too much memory': 'past-clients', 'mutual exclusion': 'lock-in-doubt' },
      ...keeping('args.Value'),
      ['== rpc.OK', '!= rpc.ErrVersion', LOCK],
    ],
  ])('that %s gets %j', check);

  describe('in the full run', { tags: 'full' }, () => {
    it.each<Case>([
      ['sends nothing', { 'not implemented': `${STORE} ${LOCKS}` }, ['for !c.', 'for false && !c.', CLERK]],
      ['mixes up two errors', { 'wrong result': 'basic' }, ['case 0:', 'case 99:', SERVER]],
      [
        'never returns ErrMaybe',
        { 'wrong result': 'unreliable', linearizability: 'one-key' },
        ['return rpc.ErrMaybe', '', CLERK],
      ],
      [
        'remembers a retry beyond its Put',
        { pass: 'unreliable', 'wrong result': 'duplicates' },
        ['type Clerk struct', 'var retried = map[*Clerk]bool{}\ntype Clerk struct', CLERK],
        ['if hasRetried &&', 'if retried[c] = retried[c] || hasRetried; retried[c] &&', CLERK],
      ],
      [
        'retries a rejected Put forever',
        { progress: 'unreliable' },
        ['return rpc.ErrMaybe', 'for { c.Put(key, value, version) }', CLERK],
      ],
      [
        'unlocks between its check and its write',
        { linearizability: 'worlds' },
        ['case args.Version:', 'case args.Version: s.mu.Unlock(); s.mu.Lock()', SERVER],
      ],
      [
        'takes ErrMaybe for a failure in Acquire',
        { pass: 'lock-contention', progress: 'lock-in-doubt' },
        ['holder == l.id || ', '', LOCK],
      ],
      [
        'releases again after ErrMaybe',
        { 'mutual exclusion': 'lock-in-doubt' },
        [
          'l.clerk.Put(l.key, free, version)',
          'if l.clerk.Put(l.key, free, version) != rpc.OK { l.Release() }',
          LOCK,
        ],
      ],
      [
        'polls without a pause, and takes the liberties of 2025',
        { pass: `${LOCKS} past-clients` },
        ['10 * time', '0 * time', LOCK],
        ['kvtest.RandValue(8)', 'time.Now().String()', LOCK],
        IGNORES_NAME,
        ...keeping('args.Key'),
      ],
      ['is correct in 2026', { pass: `${STORE} ${LOCKS}` }, ...SINGLE_OF_2026],
      [
        'takes those liberties in 2026',
        { progress: 'lock-basic', 'too much memory': 'past-clients' },
        ...SINGLE_OF_2026,
        IGNORES_NAME,
        ...keeping('args.Key'),
      ],
    ])('that %s gets %j', check);

    it('has the same trace hash when a run is repeated', async () => {
      const rows = await rowsIn('kv', ['A/lock-unreliable', 'A/past-clients', 'A/lock-unreliable'], []);
      expect(rows[2]?.traceHash).toBe(rows[0]?.traceHash);
    });
  });
});

describe('a kvsrv of 2024', () => {
  it('passes if it is correct', () => check('', { pass: STORE }, ...SINGLE_OF_2024));

  describe('in the full run', { tags: 'full' }, () => {
    it.each([
      [900, 'pass'],
      [60_000, 'too much memory'],
    ])('that frees old results after %i ms gets %s', (ms, outcome) =>
      check(
        '',
        { [outcome]: 'past-clients' },
        ...SINGLE_OF_2024,
        ['"sync"', '"sync"; "time"', OLD_SINGLE],
        [
          '\ts.sessions[request.Clerk] = session',
          `if kept := s.sessions[request.Clerk].result; kept != "" {
          time.AfterFunc(${ms}*time.Millisecond, func() { clerks += len(kept) })
        }
        s.sessions[request.Clerk] = session`,
          OLD_SINGLE,
        ],
      ),
    );

    it.each<[what: string, expected: Case[1], from: string, to: string]>([
      [
        'executes a retried Put again',
        { 'wrong result': 'unreliable' },
        '== latest.number',
        '== latest.number && request.Op != "Put"',
      ],
      [
        'computes the result of a retried Append anew',
        { 'wrong result': 'unreliable', linearizability: 'one-key' },
        '= latest.result',
        '= old[:max(0, len(old)-len(request.Value))]',
      ],
      [
        'gives up after twenty attempts',
        { pass: 'unreliable', 'exactly once': 'duplicates' },
        'for !c.server.Call("KVServer.Do", &Request{op, key, value, c.id, c.number}, &result) {',
        'for i := 0; i < 20 && !c.server.Call("KVServer.Do", &Request{op, key, value, c.id, c.number}, &result); i++ {',
      ],
      [
        'remembers only a hundred clerks',
        { pass: 'unreliable', 'wrong result': 'duplicates' },
        '\ts.sessions[request.Clerk] = session',
        'if len(s.sessions) > 100 { clear(s.sessions) }\ns.sessions[request.Clerk] = session',
      ],
      ['keeps the result of a Get', { 'too much memory': 'past-clients' }, 'old\n\t\treturn', 'old'],
      [
        'keeps a session for a Get',
        { 'too much memory': 'past-clients' },
        '*result = old\n',
        '*result = old; s.sessions[request.Clerk] = latest\n',
      ],
      [
        'keeps every result',
        { 'too much memory': 'past-clients' },
        'c.id, c.number}',
        'c.id<<20 + c.number, 1}',
      ],
    ])('that %s gets %j', (what, expected, from, to) =>
      check(what, expected, ...SINGLE_OF_2024, [from, to, OLD_SINGLE]),
    );
  });
});
