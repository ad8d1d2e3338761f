import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ruledOutFor } from '../explain/causes.ts';
import { figure2 } from '../explain/figure-2/index.ts';
import { LogTree, START } from '../explain/figure-2/log-tree.ts';
import { readRequest } from '../explain/figure-2/messages.ts';
import { textOfFinding } from './findings.ts';

/** Writes the record of a run on three servers. Each fact takes a millisecond. */
class Run {
  readonly #facts: object[] = [];
  #atMs = 0;

  constructor() {
    for (const node of ['a', 'b', 'c']) this.add(node, 'boot');
    this.wait(300);
  }

  add(node: string, kind: string, more = {}): object {
    const fact = { node, kind, atMs: ++this.#atMs, event: this.#facts.length, ...more };
    this.#facts.push(fact);
    return fact;
  }

  wait(ms: number): this {
    this.#atMs += ms;
    return this;
  }

  call(link: string, method: string, args: object, value: { term: number; [field: string]: unknown }): this {
    const [from = '', to = ''] = link;
    const call = this.add(from, 'sent', { to, method, value: args });
    const reply = this.add(to, 'replied', { call, received: this.add(to, 'received', { call }), value });
    this.status(to, value.term).add(from, 'returned', { call, reply, isInTime: true });
    return this;
  }

  status(node: string, term: number, isLeader = false): this {
    this.add(node, 'seen', { seen: { kind: 'status', term, isLeader } });
    return this;
  }

  vote(link: string, term: number, [lastLogIndex, lastLogTerm] = [0, 0], voteGranted = true): this {
    return this.call(link, 'requestVote', { term, lastLogIndex, lastLogTerm }, { term, voteGranted });
  }

  append(
    link: string,
    term: number,
    prev: number[],
    terms: number[],
    { success = true, commit = 0 } = {},
  ): this {
    const entries = terms.map((one) => ({ term: one }));
    const args = { term, prevLogIndex: prev[0], prevLogTerm: prev[1], entries, leaderCommit: commit };
    return this.call(link, 'appendEntries', args, { term, success });
  }

  repeat(step: (run: Run) => unknown): this {
    for (let i = 0; i < 20; i++) step(this.wait(100));
    return this;
  }

  /** Returns the first breach that can cause such a violation. */
  report(kind = 'liveness', more: object = {}): string | undefined {
    const run = {
      facts: this.#facts,
      servers: ['a', 'b', 'c'],
      settings: {},
      endMs: this.#atMs,
      violation: { kind, ...more },
    };
    const breaches = figure2(run as never);
    const ruledOut = ruledOutFor(run as never, breaches);
    return breaches.filter(({ wrong }) => !ruledOut.includes(wrong?.title ?? '')).map(textOfFinding)[0];
  }
}

const elected = () => new Run().vote('ab', 1).status('a', 1, true);
/** a leads term 1, and b has acknowledged its two entries. */
const replicated = () => elected().append('ab', 1, [0, 0], [1, 1]);
const ELECTION = { property: 'election safety' };
const no = { success: false };

describe('the check against Figure 2', () => {
  test.each([
    ['leader without a majority', new Run().vote('ab', 1, [0, 0], false).status('a', 1, true)],
    ['vote for an outdated log', replicated().vote('cb', 2)],
    ['but its log goes no further than index 2', replicated().vote('bc', 2, [3, 1])],
    ['although its log had already reached index 2 (term 1)', replicated().vote('bc', 2, [1, 1])],
    ['stale request accepted', elected().vote('cb', 2).append('ab', 1, [0, 0], [])],
    [
      'came in a request with a stale term',
      elected().vote('cb', 2).append('ab', 1, [0, 0], [1], no).vote('bc', 3, [1, 1]),
    ],
    ['consistency check skipped', replicated().append('ac', 1, [2, 1], [])],
    [
      'b acknowledged index 2, then accepted a request that ended at index 1',
      replicated().append('ab', 1, [0, 0], [1]).append('ab', 1, [2, 1], [], no),
    ],
    ['request differs from the log', replicated().append('ac', 1, [2, 0], [], no)],
    ['b up to index 2, c up to index 0', replicated().append('ac', 1, [2, 1], [1], { ...no, commit: 3 })],
  ])('reports "%s" as unsafe', (text, run) => {
    expect(run.report('safety')).toContain(text);
  });

  test.each([
    ['vote wrongly denied', new Run().wait(2000).vote('ab', 1, [0, 0], false).wait(600)],
    ['election too soon', replicated().vote('bc', 2, [2, 1])],
    ['c started no election', new Run().vote('ab', 1).wait(3900)],
    [
      'no heartbeats',
      elected()
        .wait(2000)
        .call('cb', 'preVote', { term: 2 }, { term: 1 })
        .append('ab', 1, [0, 0], [])
        .wait(2100),
    ],
    [
      "old leader doesn't step down",
      elected()
        .call('ab', 'appendEntries', { term: 1 }, { term: 2, ...no })
        .wait(600),
    ],
    ['entry not committed', replicated().repeat((run) => run.append('ab', 1, [2, 1], []))],
    [
      'c kept rejecting them',
      replicated().repeat((run) => run.append('ac', 1, [2, 1], [], { ...no, commit: 2 })),
    ],
    ['nothing beyond index 0', replicated().repeat((run) => run.append('ac', 1, [0, 0], [], { commit: 2 }))],
  ])('reports "%s", but not for a damaged log', (text, run) => {
    expect(run.report()).toContain(text);
    expect(run.report('safety')).toBeUndefined();
  });

  test('reports a leader that counts the replicas of an entry from an earlier term', () => {
    const run = elected();
    run.add('a', 'seen', { seen: { kind: 'proposed', index: 1, term: 1 } });
    run.vote('ab', 3, [1, 1]).append('ab', 3, [0, 0], [1]).append('ab', 3, [1, 1], [], { commit: 1 });
    expect(run.report()).toContain('Figure 8');
  });

  test('mentions a crash between two votes', () => {
    const run = elected();
    for (const kind of ['crash', 'boot']) run.add('b', kind);
    expect(run.vote('cb', 1).report('safety', ELECTION)).toContain(
      'b voted for a in term 1. b crashed. b voted for c',
    );
  });

  test.each([
    [
      'a follower that catches up',
      replicated().append('ac', 1, [2, 1], [], no).append('ac', 1, [0, 0], [1, 1]),
    ],
    [
      'a leaderCommit that names the first uncommitted index',
      elected()
        .append('ab', 1, [0, 0], [1, 1], { commit: 1 })
        .append('ac', 1, [2, 1], [1], { ...no, commit: 3 }),
    ],
    [
      'a hasty election long ago',
      replicated()
        .vote('bc', 2, [2, 1])
        .repeat((run) => run.wait(200).append('ba', 2, [2, 1], []).append('bc', 2, [0, 0], [1, 1])),
    ],
    ['a repeated vote after the log has grown', replicated().vote('ab', 1)],
    ['a step that did no harm', replicated().append('ac', 1, [2, 1], []).append('ac', 1, [0, 0], [1, 1])],
    [
      'a run with an unknown message',
      elected().call('ab', 'step', { term: 1 }, { term: 1 }).status('c', 2, true),
    ],
    ['a leader that ignores its own request', elected().append('aa', 1, [0, 0], [], no)],
    [
      'logs that start at index 0',
      new Run().vote('ab', 1, [-1, -1]).append('ab', 1, [-1, -1], [1]).append('ab', 1, [0, 1], []),
    ],
  ])('is silent about %s', (_, run) => {
    expect(run.report()).toBeUndefined();
  });

  test('opens with a hasty election, and not with a breach that followed it', () => {
    const run = replicated().vote('bc', 2, [2, 1]).append('ac', 1, [0, 0], []);
    expect(run.report()).toContain('restarts the election timer');
    expect(run.report('safety')).toContain('already in term 2');
  });

  test("doesn't blame a needless election on a later breach", () => {
    const run = elected().status('c', 2, true);
    expect(run.report('liveness', { lead: { kind: 'unprovoked', node: 'c', atMs: 1 } })).toBeUndefined();
  });

  test('reports a rejection that hides the later term', () => {
    expect(elected().vote('bc', 2).append('ac', 1, [0, 0], [], no).report()).toContain(
      'with term 1 in the reply',
    );
  });

  test('blames a delay on a refusal, and a lost entry on the vote that followed it', () => {
    const run = replicated().append('ac', 1, [0, 0], [], no).wait(200).vote('cb', 2);
    expect(run.report()).toContain('matching request rejected');
    expect(run.report('safety')).toContain('vote for an outdated log');
  });

  test('blames two leaders on a second vote, and not on an earlier breach about logs', () => {
    const run = replicated().vote('cb', 2).vote('ab', 2, [2, 1]);
    expect(run.report('safety', ELECTION)).toContain('b voted for both c and a in term 2');
    expect(run.report('safety')).toContain('vote for an outdated log');
  });

  test('blames a missing majority on a voter that kept its term', () => {
    const run = new Run()
      .call('ab', 'requestVote', { term: 1 }, { term: 0, voteGranted: true })
      .status('a', 1, true);
    expect(run.report('safety', { property: 'election needs a majority' })).toContain(
      'b got a message of term 1 from a, but stayed in term 0',
    );
  });
});

test("a request means the same in any order of its fields, and with Go's names", async () => {
  const fields = Object.entries({
    Term: 3,
    PrevLogIndex: 5,
    prev_log_term: 2,
    Entries: [{ Term: 3 }],
    leaderCommit: 4,
  });
  const meant = {
    kind: 'append',
    term: 3,
    prev: { index: 5, term: 2 },
    last: { index: 6, term: 3 },
    commit: 4,
  };
  const property = fc.property(fc.shuffledSubarray(fields, { minLength: fields.length }), (order) => {
    expect(readRequest('AppendEntries', Object.fromEntries(order), 0)).toEqual(meant);
  });
  await fc.assert(property, { seed: 1 });
});

test('the tree of logs agrees with logs that are plain arrays', async () => {
  const idOf = (log: number[]) => ({ index: log.length, term: log.at(-1) ?? START.term });
  const property = fc.property(fc.array(fc.tuple(fc.nat(), fc.nat(6), fc.nat(3))), (leaders) => {
    const [tree, logs] = [new LogTree(), [[] as number[]]];
    for (const [pick, kept, added] of leaders) {
      const [term, base] = [logs.length, logs[pick % logs.length]?.slice(0, kept) ?? []];
      tree.fork(term, idOf(base));
      logs.push([...base, ...Array.from({ length: added }, () => term)]);
    }
    const a = logs.at(-1) ?? [];
    for (const b of logs) {
      const shared = a.filter((term, i) => b[i] === term);
      expect(tree.common(idOf(a), idOf(b))).toEqual(idOf(shared));
      expect(tree.has(idOf(a), idOf(b))).toBe(shared.length === b.length);
    }
  });
  await fc.assert(property, { seed: 1 });
});
