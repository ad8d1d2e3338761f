import { describe, expect, it } from 'vitest';
import type { Lead } from '../../src/suite/verdict.ts';
import { Run, V, type Fate } from './run.ts';

describe('a write that took effect twice', () => {
  const REPEATED = { kind: 'repeated', texts: [V] } as const;

  it('is traced to a restart between the two requests', () => {
    const run = new Run().call('c1 n1 kv.put', V, { stores: 'snapshot' }).boot('n1');
    expect(run.call('c1 n1 kv.put', V, { stores: 'log/9' }).explain(REPEATED)).toBe(
      'c1 sent <v7> in two kv.put requests. One reached n1 at 1.0 ms, and the other reached n1 at 3.0 ms. ' +
        'By then, n1 had the first copy on disk in "snapshot". n1 had restarted at 2.0 ms, so check that it ' +
        'still remembers earlier requests after a restart.',
    );
  });

  it.each([
    ['an array', [[1, 'nonce-of-c1', 0]], '[1, "nonce-of-c1", 0]'],
    ['a property', { 'nonce-of-c1': 0, 'nonce-of-c2': 5 }, '{nonce-of-c1: 0}'],
    ['JSON', '[["nonce-of-c1",0]]', '…nonce-of-c1",0]]'],
  ])("quotes the client's record from a snapshot that has it as %s", (_, sessions, record) => {
    const request = { session: 1, sequence: 1, value: V };
    const explain = (before: unknown, retry = request): string | undefined =>
      new Run()
        .call('c1 n1 kv.put', { nonce: 'nonce-of-c1' }, { reply: { session: 1 } })
        .write('n1', 'snapshot', { sessions: before })
        .call('c1 n1 kv.put', request)
        .write('n1', 'snapshot', { data: V, sessions })
        .boot('n1')
        .call('c1 n1 kv.put', retry)
        .explain(REPEATED);
    expect(explain([])).toContain(
      `"snapshot" had this for c1 (id nonce-of-c1): ${record}. The retry was ` +
        '{session: 1, sequence: 1, value: "<v7>"}. Check',
    );
    expect(explain(sessions)).toContain('That record was the same before "snapshot" contained <v7>.');
    expect(explain(sessions, { ...request, sequence: 2 })).not.toContain('record');
  });

  it.each([99, 100])('counts the %d requests in between if they could fill a table', (count) => {
    const run = new Run().call('c1 n1 kv.put', V, { stores: 'k' });
    for (let i = 0; i < count; i++) run.call('c2 n1 kv.put', i, { reply: true });
    const said = run.call('c1 n1 kv.put', V, { stores: 'l' }).explain(REPEATED);
    expect(said?.includes(`answered ${count} other kv.put requests`)).toBe(count === 100);
  });

  it('is identified on a server without a disk if only one write arrived twice', () => {
    const run = new Run().call('c1 n1 kv.put', V).call('c1 n1 kv.put', '<v8>').call('c1 n1 kv.put', V);
    const lead = { kind: 'repeated', texts: [V, '<v8>'] } as const;
    expect(run.explain(lead)).toContain('c1 sent <v7> in two kv.put requests');
    expect(run.call('c1 n1 kv.put', '<v8>').explain(lead)).toBeUndefined();
  });

  it('is traced to a request between servers that arrives again after another write', () => {
    const explain = (between: readonly string[]): string | undefined => {
      const run = new Run().call('c1 n1 kv.put', V);
      const deliver = run.post('n1 n2 kv.prepare', V);
      deliver('log/1');
      for (const value of between) run.call('c2 n2 kv.put', value, { stores: 'log/2' });
      deliver('log/3');
      return run.explain({ kind: 'repeated', texts: [V, '<v8>'] });
    };
    expect(explain(['<v8>'])).toMatch(/from n1 to n2 twice, at 3.0 ms and 5.0 ms. The write of <v8> arrived/);
    expect(explain([])).toBeUndefined();
  });

  it('is traced to a move between groups', () => {
    const run = new Run().call('c1 n1 kv.put', V, { stores: 'k' }).call('n1 n2 kv.move', V, { stores: 'k' });
    expect(run.call('c1 n2 kv.put', V, { stores: 'l' }).explain(REPEATED)).toContain(
      'n1 and n2 are in different groups',
    );
  });

  it('is traced to a replica that got the first copy from the leader', () => {
    const run = new Run()
      .call('c1 n1 kv.put', V, { stores: 'k' })
      .call('n1 n2 raft.append', V, { stores: 'k' });
    expect(run.call('c1 n2 kv.put', V, { stores: 'l' }).explain(REPEATED)).toMatch(
      /"k". The server received that copy at 2.0 ms, while handling raft.append\(\) from n1. Check that every replica/,
    );
  });

  it('is traced to a request between servers that arrived after the answer', () => {
    const run = new Run().call('c1 n1 kv.put', V, { stores: 'k', reply: 1 });
    const late = new Run();
    const answer = late.begin('c1 n1 kv.put', V);
    const deliver = late.post('n1 n2 kv.prepare', V);
    answer(1);
    deliver('log/1');
    expect(late.explain(REPEATED)).toContain('A copy of that request arrived at 4.0 ms, and n2 stored it');
    expect(run.call('n1 n2 kv.move', V, { stores: 'k' }).explain(REPEATED)).toContain('Only one request');
  });

  it.each([
    [{ session: 1, sequence: 5, acknowledged: 3 }, false],
    [{ session: 1, sequence: 6, acknowledged: 3 }, true],
    [{ session: 2, sequence: 5, acknowledged: 1 }, true],
  ])('ignores a changed field only if it acknowledges earlier results: %o', (retry, isNamed) => {
    const said = new Run()
      .call('c1 n1 kv.put', { session: 1, sequence: 5, acknowledged: 1, value: V })
      .call('c1 n1 kv.open', {}, { reply: { session: 2 } })
      .call('c1 n1 kv.put', { ...retry, value: V })
      .explain(REPEATED);
    expect(said?.includes('The retry has')).toBe(isNamed);
  });

  it('is traced to both requests even if the first was written later', () => {
    const run = new Run().call('c1 n1 kv.put', V).write('n1', 'log/1', V);
    expect(run.call('c1 n1 kv.put', V, { stores: 'log/2' }).explain(REPEATED)).toContain(
      'at 1.0 ms, and the other reached n1 at 3.0 ms',
    );
  });

  it('says whether the server had answered the first request', () => {
    const explain = (fate: Fate): string | undefined =>
      new Run().call('c1 n1 kv.put', V, fate).call('c1 n1 kv.put', V).explain(REPEATED);
    expect(explain({ reply: 1 })).toMatch(
      /n1 had already answered the first request and hadn't restarted since\.$/,
    );
    expect(explain({})).toContain("n1 hadn't answered the first request yet");
  });

  it('names the field in which the retry differs', () => {
    const run = new Run().call('c1 n1 kv.put', { id: 1, value: V }).call('c1 n1 kv.put', { id: 2, value: V });
    expect(run.explain(REPEATED)).toContain('The retry has id: 2 where the first request had id: 1');
  });

  it('is blamed on the servers if only one request arrived', () => {
    expect(new Run().call('c1 n1 kv.put', V).explain(REPEATED)).toBe(
      'Only one request with <v7> arrived (at n1), so the servers must have duplicated it.',
    );
  });

  it('may be a late copy of a write that the servers had rejected', () => {
    const run = new Run().call('c1 n1 kv.put', V, { reply: false }).call('c1 n1 kv.put', V, { stores: 'k' });
    expect(run.explain({ kind: 'repeated', texts: [], rejected: [{ text: V, atMs: 1 }] })).toMatch(
      /^The write of <v7> was rejected at 1.0 ms. A copy of that request reached n1 at 2.0 ms/,
    );
  });

  it('may be a write that the client reported as rejected without a reply', () => {
    const run = new Run().call('c1 n1 kv.put', V, { stores: 'k', reply: false });
    const lead = (atMs: number): Lead => ({ kind: 'repeated', texts: [], rejected: [{ text: V, atMs }] });
    expect(run.explain(lead(1))).toBeUndefined();
    expect(run.explain(lead(0.5))).toBe(
      'At 0.5 ms, c1 reported that the write of <v7> was rejected, although it had no reply saying so. n1 ' +
        'stored the value at 1.0 ms.',
    );
  });
});

describe('a read that missed a write', () => {
  const explain = (run: Run, server: string): string | undefined =>
    run
      .call(`c2 ${server} kv.get`, 'k', { reply: '' })
      .explain({ kind: 'unseen', text: V, read: { node: 'c2', atMs: run.now } });

  it('names a server that answered without the value and without asking the others', () => {
    const run = new Run()
      .call('n2 n1 raft.append', [], { reply: true })
      .call('c1 n1 kv.put', V, { stores: 'k' });
    expect(explain(run, 'n2')).toBe(
      'n2 answered that operation at 3.0 ms, and did not have <v7> on disk. It answered without waiting ' +
        'for any other server. The last reply from another server had arrived 2.0 ms earlier, at 1.0 ms. At ' +
        'the time of the read, <v7> had been written to disk on n1.',
    );
  });

  /** n1 leads five servers, and has just had a reply from each. */
  const led = (): Run =>
    ['n2', 'n3', 'n4', 'n5'].reduce(
      (run, peer) => run.call(`n1 ${peer} raft.append`, [], { reply: true }),
      new Run().role('n1', 1, true),
    );

  it('says since when a leader was deposed and cut off, even if a minority still answers it', () => {
    const run = led();
    for (const peer of ['n3', 'n4', 'n5']) run.call(`n1 ${peer} raft.append`, [], { isLost: true });
    run.wait(300).role('n3', 2, true).call('n1 n2 raft.append', [], { reply: true });
    expect(explain(run, 'n1')).toContain(
      'n1 still acted as the leader of term 1, but it was deposed at 309.0 ms, when n3 won term 2. n1 had been cut ' +
        'off from n3, n4, n5 since 5.0 ms. It answered without contacting a majority. The last calls that a majority ' +
        'had answered were sent 306.0 ms earlier, at 5.0 ms.',
    );
  });

  it("doesn't take the leader of another group for a successor", () => {
    expect(explain(led().role('g2a', 7, true), 'n1')).toContain(
      'n1 had been the leader of term 1 since 1.0 ms. It',
    );
  });

  it('says that a follower answered', () => {
    expect(explain(led().role('n2', 1, false), 'n2')).toContain(
      "n2 wasn't the leader at that time. It answered without contacting a majority.",
    );
  });

  it('ignores the disks that got the value after the read', () => {
    const run = new Run().write('n1', 'k', V).call('c2 n2 kv.get', 'k', { reply: '' });
    const read = { node: 'c2', atMs: run.now };
    expect(run.write('n2', 'k', V).explain({ kind: 'unseen', text: V, read })).toMatch(
      /written to disk on n1\.$/,
    );
  });

  it.each([
    [[], 'when only n1 had stored <v7>, which is not a majority'],
    [['n2', 'n3'], 'Its replica n1 had acknowledged the write'],
  ])('checks that a majority had the write when it was acknowledged: %j', (followers, expected) => {
    const run = followers.reduce((one, node) => one.write(node, 'log/1', V), led());
    expect(explain(run.call('c1 n1 kv.put', V, { stores: 'log/1', reply: 1 }), 'n2')).toContain(expected);
  });

  it.each<[string, (run: Run) => Run, RegExp]>([
    ['not yet', (run) => run.apply('n2', 4, 'x'), /n2 hadn't applied that write \(index 5\)/],
    ['before a restart', (run) => run.apply('n2', 5, V).boot('n2'), /n2 hadn't applied that write/],
    ['in a snapshot', (run) => run.apply('n2', 9, 'snapshot'), /a snapshot that covers that write/],
    [
      'already',
      (run) => run.apply('n2', 4, { op: 'x' }).apply('n2', 5, V),
      /already delivered that write .* only these entries: index 4, \{op: "x"\}\.$/,
    ],
  ])('says whether the server had applied the write: %s', (_, apply, expected) => {
    const run = ['n2', 'n3'].reduce((one, node) => one.write(node, 'log/5', V), led());
    run.apply('n1', 5, V).call('c1 n1 kv.put', V, { stores: 'log/5', reply: 1 });
    expect(explain(apply(run), 'n2')).toMatch(expected);
  });

  it('says for how long a call between servers was repeated', () => {
    const run = new Run().call('c1 n2 kv.put', V, { stores: 'k' }).call('n2 n1 kv.move', V, { isLost: true });
    run.wait(500).call('n2 n1 kv.move', V, { isLost: true });
    expect(explain(run, 'n1')).toContain('never arrived (2 such calls, the last at 503.0 ms)');
  });

  it('lists all calls between servers since the write if none of them shows the value', () => {
    const run = new Run()
      .call('c1 n2 kv.put', V, { stores: 'k' })
      .call('n2 n1 kv.move', 4, { reply: 'ok' })
      .call('n2 n1 kv.ask', 4, { reply: { leader: 'n2' } });
    expect(explain(run, 'n1')).toMatch(
      /Between the write and the read: at 2.0 ms, n2 sent kv.move 4 to n1, [^;]*$/,
    );
  });

  it('lists the calls between servers about the same transaction, and a crash of its coordinator', () => {
    const run = new Run();
    const answer = run.begin('c1 n2 kv.put', V);
    run.call('n2 n1 kv.prepare', { id: 4, writes: [V] }, { stores: 'log/1', reply: 'yes' });
    answer(1);
    run
      .crash('n2')
      .call('n1 n2 kv.ask', { id: 4 }, { reply: 'no' })
      .call('n2 n1 kv.commit', { id: 5 }, { reply: 'ok' })
      .role('n1', 1, true);
    expect(explain(run, 'n1')).toBe(
      'n1 answered that operation at 8.0 ms. It had written <v7> to "log/1" on its disk at 2.0 ms. Calls between ' +
        'servers about that write: at 2.0 ms, n2 sent kv.prepare {id: 4, writes: ["<v7>"]} to n1, and the reply ' +
        'was "yes"; at 5.0 ms, n1 sent kv.ask {id: 4} to n2, and the reply was "no". n2 acknowledged the write ' +
        'at 3.0 ms and crashed at 4.0 ms. Check that it remembers its decision after a restart.',
    );
    const lead = { kind: 'partial', texts: [V], call: { node: 'c1', atMs: 0 } } as const;
    expect(run.explain(lead)).toMatch(
      /^Calls between servers .* kv.ask \{id: 4\} to n2, and the reply was "no"\.$/,
    );
  });

  it("shows how the answering server lost its own copy, instead of another group's deletion", () => {
    const run = new Run().write('n1', 'snapshot', V).write('n1', 'snapshot', '').write('n2', 'snapshot', V);
    const said = explain(run.boot('n2').write('n2', 'log/8', 'configure').compact('n2', '', 'log/8'), 'n2');
    expect(said).toContain(
      'n2 used to have <v7>: at 3.0 ms, it wrote "snapshot". Then it dropped the value: at 6.0 ms, it overwrote ' +
        '"snapshot". The value was probably removed by a log entry that this disk write compacted: "log/8" = ' +
        '"configure". Before that, n2 had restored its state from "snapshot"',
    );
    expect(explain(new Run().write('n2', 'log/8', V).compact('n2', '', 'log/8'), 'n2')).toContain(
      'it also wrote "snapshot", without the value',
    );
    expect(said).not.toContain('n1');
  });

  it.each([
    ['g1', 'the group of n1 (n1, n2) never stored <v7>. Either g1 accepted the write after'],
    ['n2', '<v7> had been written to disk on n2'],
  ])('says whether the write went to another group: %s', (writer, expected) => {
    const run = new Run().call('n1 n2 raft.append', [], { reply: true });
    expect(explain(run.call(`c1 ${writer} kv.put`, V, { stores: 'k', reply: 1 }), 'n1')).toContain(expected);
  });
});

describe('two winners of one election', () => {
  const yes = { reply: { granted: true } };
  const rivals = (run: Run): Lead => ({
    kind: 'rivals',
    first: { node: 'n1', sinceMs: 0, atMs: run.now },
    second: { node: 'n2', sinceMs: 0, atMs: run.now },
  });

  it('lead to the server that gave both the same answer, and to its restart', () => {
    const run = new Run().call('n1 n4 vote', 1, yes).call('n1 n3 vote', 1, yes).boot('n3');
    run.call('n2 n4 vote', 1, { reply: { granted: false } }).call('n2 n3 vote', 1, yes);
    const text = run.explain(rivals(run));
    expect(text).toMatch(/^n3 answered both n1 and n2: .* n3 restarted in between, at 3\.0 ms/);
    expect(text).not.toContain('n4');
  });

  it.each([
    [{ ballot: 3 }, `"head" contained {ballot: 3}. That data doesn't mention n1`],
    [{ votedFor: 'n1' }, '"head" contained {votedFor: "n1"}. That data mentions n1'],
  ])('lead to the disk of a server that still had %o after its restart', (head, expected) => {
    const run = new Run().call('n1 n3 vote', head, { ...yes, stores: 'head' }).boot('n3');
    run.call('n2 n3 vote', 1, { ...yes, stores: 'head' });
    const text = run.explain(rivals(run));
    expect(text).toContain(expected);
    expect(text).not.toContain('writes its choice to disk');
  });

  it('lead to advice about the disk if a crash discarded the choice', () => {
    const run = new Run().write('n3', 'term', 3);
    run.submit('n3', 'vote', 'n1').lose();
    run.call('n1 n3 vote', 1, yes).boot('n3').call('n2 n3 vote', 1, yes);
    expect(run.explain(rivals(run))).toContain('writes its choice to disk');
  });

  it('lead to answers that were sent as requests', () => {
    const run = new Run().call('n3 n1 granted', 1).call('n3 n2 granted', 1);
    expect(run.explain(rivals(run))).toMatch(/^n3 answered both .* n3 didn't restart/);
  });

  it('lead to the count if no server answered both', () => {
    const run = new Run().call('n1 n3 vote', 1, yes).call('n2 n4 vote', 1, yes);
    expect(run.explain(rivals(run))).toContain('n1 had answers from n3; n2 had answers from n4');
  });
});
