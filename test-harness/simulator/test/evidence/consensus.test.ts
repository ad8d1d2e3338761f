import { describe, expect, it } from 'vitest';
import { Run, V } from './run.ts';

const times = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

describe('a server that stays behind', () => {
  const BEHIND = { kind: 'behind', node: 'n2', sinceMs: 0, first: 7, entries: [V, '<v8>'] } as const;
  const leader = (): Run => new Run().write('n1', 'log/7', V).write('n1', 'log/8', '<v8>');

  it('is shown with its latest calls, and without those that stopped early or were lost', () => {
    const run = leader().call('n1 n2 vote', 1, { reply: true });
    for (const after of times(4))
      run.call('n1 n2 append', { after }, { reply: false }).call('n3 n2 vote', 9, { isLost: true }).wait(600);
    expect(run.explain(BEHIND)).toMatch(/\): at 1810.0 ms, n1 sent append \{after: 4\} to n2[^;]*$/);
  });

  it('is shown with the hole on its disk, which it had never written although it applied the entry', () => {
    expect(
      leader()
        .write('n2', 'log/8', '<v8>')
        .explain({ ...BEHIND, appliedBefore: 8 }),
    ).toBe(
      "n2 doesn't have the entry for index 7 on disk, although it has later ones, up to index 8. " +
        'n2 had applied index 7 before it crashed, but that entry never reached its disk.',
    );
  });

  it('is shown with a large write only if that write ended just before the lost entry', () => {
    const run = leader()
      .writeAll(
        'n2',
        times(128).map((i) => `<w${i}>`),
      )
      .write('n2', 'log/129', '<w129>');
    const explain = (previous: string) => run.explain({ ...BEHIND, previous, appliedBefore: 8 });
    expect(explain('<w128>')).toMatch(
      /^n2 had applied index 7 .* contained 128 keys, .* every entry of a large batch\.$/,
    );
    expect(explain('<w129>')).not.toContain('large batch');
  });

  it('is said to get no entries only if every repeated request was empty', () => {
    const explain = (entries: string[]) => {
      const run = leader();
      for (const _ of times(12)) run.call('n1 n2 append', { entries }, { reply: true });
      return run.explain(BEHIND);
    };
    expect(explain([])).toContain('The list "entries" was empty in all of those calls.');
    expect(explain([V])).not.toContain('was empty');
  });

  it('is not said to lack entries that are inside a longer string, or in an unknown encoding', () => {
    expect(leader().write('n2', 'log', `["${V}","<v8>"]`).explain(BEHIND)).toContain('has the entries');
    expect(new Run().write('n1', 'log', 'PHY3Pg==').explain(BEHIND)).toBeUndefined();
  });

  it('is shown with the write that dropped the entry, and the crash right after it', () => {
    const run = leader().write('n2', 'log/7', V).write('n2', 'log/7', undefined).crash('n2');
    expect(run.explain(BEHIND)).toMatch(/dropped it: at 4.0 ms, it deleted "log\/7"\. n2 crashed at 5.0 ms/);
  });

  it("is told about an entry that the leader dropped, unless the leader's snapshot covers it", () => {
    const run = leader().write('n1', 'log/7', undefined);
    const explain = (snapshotIndex: number) =>
      run.explain({ ...BEHIND, leader: { node: 'n1', snapshotIndex } });
    expect(explain(6)).toContain("The leader, n1, doesn't have the entry for index 7 on its own disk.");
    expect(explain(7)).not.toContain('dropped');
  });

  it('is blamed on an entry that the leader lacks only if the server itself has that entry', () => {
    const run = new Run().write('n3', 'log/7', V);
    const explain = () => run.explain({ ...BEHIND, entries: [V], leader: { node: 'n1', snapshotIndex: 0 } });
    expect(explain()).not.toContain('The leader');
    run.write('n2', 'log/7', V);
    expect(explain()).toContain("The leader, n1, doesn't have the entry");
  });

  it('is shown with a kind of call that its leader has stopped sending', () => {
    const run = leader().role('n1', 1, true).call('n1 n2 snapshot', 6, { isLost: true }).wait(2_000);
    run.call('n1 n2 append', 7, { reply: false }).wait(600);
    const explanation = run.explain({ ...BEHIND, leader: { node: 'n1', snapshotIndex: 8 } });
    expect(explanation).toMatch(/The last snapshot call to n2: .* never arrived/);
  });

  it.each([
    [(i: number) => 100 - i, 'for "after" to go down from 99 to 88'],
    [() => 100, 'n2 has given the same reply to all 12 append calls from n1'],
  ])('is shown with the loop that its leader is in: %#', (after, sentence) => {
    const run = leader();
    for (const i of times(12)) run.call('n1 n2 append', { after: after(i) }, { reply: false });
    expect(run.explain(BEHIND)).toContain(sentence);
  });
});

describe('a wait without a leader', () => {
  const explain = (run: Run): string => run.explain({ kind: 'leaderless', sinceMs: 10 }) ?? '';
  const cluster = (): Run => new Run().role('n1', 1, false).role('n2', 1, false).wait(10);

  it.each([
    ['a request with a higher term', 0, true],
    ['a pre-vote', 1, false],
  ])('says whether a server has ignored %s', (_, ahead, isBlamed) => {
    const run = cluster();
    for (const term of [2, 3, 4])
      run.role('n1', term, false).call('n1 n2 vote', { term: term + ahead }, { reply: 0 });
    const blame = 'n2 stayed in term 1 after it received a request from n1, which was in term 4';
    expect(explain(run).includes(blame)).toBe(isBlamed);
  });

  it("doesn't blame a server that is still booting for its term", () => {
    const run = cluster();
    for (const term of [2, 3, 4])
      run.role('n1', term, false).call('n1 n2 vote', { term }, { reply: 'not serving' });
    expect(explain(run)).not.toContain('stayed in term');
  });

  it('names the servers that never start an election', () => {
    const run = cluster();
    for (const term of [2, 3, 4, 5, 6, 7, 8])
      run.role('n1', term, false).role('n2', term, false).call('n1 n2 vote', { term }, { reply: 0 });
    expect(explain(run)).toContain('n2 never started an election while n1, which was not a leader, kept');
  });

  it.each([
    [0, true],
    [50, false],
  ])('reports split votes only if elections start at the same time: %i ms apart', (gapMs, isSplit) => {
    const run = cluster();
    for (const term of [2, 3, 4]) {
      run.role('n1', term, false).role('n2', term, false).call('n1 n2 vote', { term }, { reply: 0 });
      run.wait(gapMs).call('n2 n1 vote', { term }, { reply: 0 });
    }
    expect(explain(run).includes('In 3 of 3 terms, several servers started')).toBe(isSplit);
  });

  it('names a server that keeps sending heartbeats after it has stepped down', () => {
    const run = cluster().role('n1', 1, true).call('n1 n2 append', 1, { reply: 0 }).role('n1', 2, false);
    for (const _ of times(8)) run.call('n1 n2 append', 1, { reply: 0 });
    expect(explain(run)).toContain('n1 led term 1 and has stepped down since, but it still sends append');
  });

  it('names a server that never finishes taking over, and says nothing if it has', () => {
    const after = (isLeader: boolean): string => {
      const run = cluster().role('n1', 1, isLeader);
      for (const _ of times(8)) run.call('n1 n2 accept', 1, { reply: 0 }).wait(10);
      return explain(run);
    };
    expect(after(false)).toContain('but it never becomes leader');
    expect(after(true)).toMatch(/^While the test waited/);
  });

  it('shows what deposed the last of several leaders that stepped down at once', () => {
    const run = cluster();
    for (const term of [2, 3, 4]) {
      run.role('n1', term, true);
      run.call('n1 n2 append', { term: 1 }, { reply: term, meanwhile: () => run.role('n1', term, false) });
    }
    expect(explain(run)).toMatch(/^3 elections succeeded, .* n1 was handling the reply to this call/);
  });

  it('says since when no election has started', () => {
    expect(explain(cluster())).toContain('No server has moved to a new term since 2.0 ms.');
  });

  it("doesn't blame the timers of servers that keep sending pre-votes", () => {
    const run = cluster();
    for (const _ of times(8))
      run.call('n1 n2 probe', 2, { reply: 0 }).wait(20).call('n2 n1 probe', 2, { reply: 0 });
    expect(explain(run)).toContain('since 2.0 ms, although the servers keep calling each other.');
  });
});

describe('a majority that was counted wrongly', () => {
  const COMMIT = { kind: 'miscounted', node: 'n1', text: V } as const;
  const leader = (): Run => new Run().role('n1', 3, true);

  it('names a server that answered more than once', () => {
    const run = leader().call('n1 n2 append', V, { reply: true });
    expect(run.explain(COMMIT)).toContain('Check how n1 decides that an entry is committed');
    expect(run.call('n1 n2 append', V, { reply: true }).explain(COMMIT)).toContain('n2 answered 2 times,');
  });

  it('names a reply to a request from an earlier term', () => {
    const run = leader();
    run.call('n1 n2 append', 0, { reply: true, meanwhile: () => run.role('n1', 5, true) });
    expect(run.explain(COMMIT)).toContain('that it had sent in term 3, but it is now in term 5');
  });

  it("says that the reply's request didn't carry the entry", () => {
    const explain = (request: string[]) =>
      leader()
        .write('n1', 'log', V)
        .call('n1 n2 append', request, { reply: true })
        .explain({ ...COMMIT, isUnwritten: true });
    expect(explain([])).toContain("That request didn't carry the entry.");
    expect(explain([V])).toBeUndefined();
  });

  it('mentions that request too if the follower is still writing, but not if it has the entry', () => {
    const run = leader().write('n1', 'log', V);
    const explain = () =>
      run.call('n1 n2 append', [], { reply: true }).explain({ ...COMMIT, isUnwritten: false });
    expect(explain()).toContain("That request didn't carry the entry.");
    run.write('n2', 'log', V);
    expect(explain()).not.toContain("didn't carry");
  });

  it('mentions an earlier term as leader', () => {
    expect(leader().role('n1', 5, true).explain(COMMIT)).toContain('n1 also led term 3');
  });
});

describe('the calls that exceed a limit', () => {
  const run = (): Run => new Run().role('n1', 2, true).role('n2', 2, false).role('n3', 1, false);

  it('are split by sender and term', () => {
    const calls = run().call('n1 n2 append', 2).call('n1 n2 append', 2).call('n3 n2 append', 1);
    expect(calls.explain({ kind: 'amount', unit: 'calls' })).toContain(
      "Who sent append: 2 from n1, the leader of term 2; 1 from n3, which was in term 1 and wasn't the leader. " +
        'n1 sent the same request to n2 2 times',
    );
  });

  it('are not split if a client made them', () => {
    expect(run().call('c1 n1 get', 1).explain({ kind: 'amount', unit: 'calls' })).not.toContain('Who sent');
  });
});

it('says in which term a new leader had stored the entry that it dropped', () => {
  const run = new Run().role('n2', 100, false).write('n2', 'log/7', V).role('n2', 101, true);
  const lead = { kind: 'lost', text: V, isInOneLog: true, election: { node: 'n2', atMs: run.now } } as const;
  run.submit('n2', 'log/7', '<other>');
  expect(run.explain(lead, 'n3')).toContain('n2 was in term 100 when it stored <v7>.');
});

it('describes the message that caused a violation, and says if it was late', () => {
  const explain = (delayMs: number) =>
    new Run().call('n1 n2 snapshot', { last: 4 }, { delayMs }).explain({ kind: 'triggered', node: 'n2' });
  expect(explain(1)).toBe('At 2.0 ms, n2 was handling this request from n1: snapshot {last: 4}.');
  expect(explain(900)).toContain('the request had been sent 900.0 ms earlier');
});
