import { describe, expect, it } from 'vitest';
import { Run, V } from './run.ts';

describe('a node that is missing a value', () => {
  const LOST = { kind: 'lost', text: V } as const;
  const stored = (): Run => new Run().write('n1', 'k', V).write('n2', 'k', V);

  it('may have it on its own disk', () => {
    expect(stored().explain(LOST, 'n2')).toBe(
      '<v7> is on disk on n1, n2, and no server has dropped it. n2 does have the value on its own disk, ' +
        'under "k".',
    );
  });

  it('may never have received it, which is certain only if no message was cut', () => {
    const run = stored().call('n1 n2 raft.accept', V).call('n3 n1 raft.prepare', 5, { reply: [] });
    expect(run.explain(LOST, 'n3')).toContain('n3 never received the value in any request or reply.');
    expect(run.call('n1 n3 raft.snapshot', 'x'.repeat(999)).explain(LOST, 'n3')).not.toContain('No request');
  });

  it('may have asked a node that stored it only later', () => {
    const run = new Run().write('n1', 'k', V).call('n3 n2 read', 'k', { reply: [] }).write('n2', 'k', V);
    expect(run.explain(LOST, 'n3')).toContain(
      "n2 answered the last read call at 2.0 ms, but didn't write <v7> to disk until 3.0 ms.",
    );
    expect(run.wait(600).explain(LOST, 'n3')).not.toContain('answered');
  });

  it('is shown with what it received for the key, and what it sent later', () => {
    const lead = { ...LOST, key: 'k0' };
    const received = (): Run =>
      stored()
        .call('n1 n3 sync', [
          ['k0', { clock: [1], values: [V] }],
          ['k1', {}],
        ])
        .wait(200);
    const sent = (run: Run, values: string[]): string | undefined =>
      run.call('n3 n1 sync', { k0: { clock: [], values }, k1: {} }).explain(lead, 'n3');
    expect(sent(received(), [])).toContain(
      'At 3.0 ms, n3 received this for k0 from n1: {clock: [1], values: ["<v7>"]}. At 204.0 ms, it sent this ' +
        "for k0 to n1: {clock: [], values: []}. n3 didn't restart in between",
    );
    expect(sent(received(), [V])).toContain('had the value in memory, but not on disk');
    expect(sent(received().crash('n3'), [])).not.toContain('it sent this');
  });

  it('may have ignored it in a request or a reply', () => {
    expect(stored().call('n1 n3 raft.append', [V]).explain(LOST, 'n3')).toMatch(
      /in a raft.append request from n1\.$/,
    );
    expect(stored().call('n1 n3 raft.append', [V]).wait(600).explain(LOST, 'n3')).toContain(
      'n3 received the value at 3.0 ms in a raft.append request from n1, but has not stored it.',
    );
    expect(
      stored()
        .call('n3 n1 raft.prepare', 5, { reply: [V] })
        .explain(LOST, 'n3'),
    ).toContain('n3 received the value at 3.0 ms, when n1 replied to its raft.prepare call.');
  });
});

it('names a value with too many copies when the disks hold too much', () => {
  const replicated = { values: ['<v1>', V].map((text) => ({ key: 'k', text })), copies: 1 };
  const lead = { kind: 'amount', unit: 'disk', replicated } as const;
  const run = new Run().write('n1', 'a', '<v1>').write('n1', 'b', V).write('n2', 'hint/b', V);
  expect(run.explain(lead)).toContain(
    '<v7> of "k" belongs on 1 of the servers, but 2 still store it: n1, n2.',
  );
  expect(run.write('n2', 'hint/b', undefined).explain(lead)).not.toContain('belongs on');
});

it('names a value with too few copies, and the disks that hold it', () => {
  const values = ['<v1>', V].map((text) => ({ key: 'k', text }));
  const lead = { kind: 'scarce', values, copies: 2 } as const;
  const run = new Run().write('n1', 'a', '<v1>').write('n2', 'a', '<v1>').write('n1', 'b', V);
  expect(run.explain(lead)).toBe(
    'For example, the value <v7> of "k" is stored only on n1. No other server ever stored it.',
  );
  expect(run.write('n2', 'b', V).explain(lead)).toBeUndefined();
  expect(run.write('n1', 'b', undefined).explain(lead)).toContain(
    'only on n2. n1 dropped its copy: at 5.0 ms',
  );
});

it('names an old request that was repeated after the last transfer of a value', () => {
  const lead = { kind: 'stall', sinceMs: 0, waiting: ['c1'], text: V } as const;
  const run = new Run().call('c1 n1 kv.put', V, { reply: 1 });
  const offer = (shard: number): Run => run.call('n1 n2 kv.offer', { shard, hop: 1 }, { reply: 'ok' });
  for (const shard of [3, 4]) offer(shard);
  run.call('n1 n2 kv.install', { shard: 4, hop: 1, data: V }, { reply: 'ok' });
  run.call('n2 n1 kv.install', { shard: 4, hop: 2, data: V }, { reply: 'ok' });
  expect(offer(3).explain(lead)).not.toContain('old request');
  expect(offer(4).explain(lead)).toContain(
    'n1 repeated a request that it had first sent at 3.0 ms. It sent kv.offer {shard: 4, hop: 1}',
  );
});

describe('a removed value that is back', () => {
  const removed = (): Run => new Run().write('n1', 'k', V).write('n1', 'k', 'gone');
  const explainReturn = (run: Run): string | undefined =>
    run.write('n1', 'k', V).explain({ kind: 'stale', text: V });

  it('says when the tombstone was deleted', () => {
    expect(explainReturn(removed().write('n1', 'k', undefined))).toContain(
      'The server had deleted "k" at 3.0 ms',
    );
  });

  it('says that the tombstone was still on disk, and whether the server had restarted', () => {
    expect(explainReturn(removed())).toMatch(
      /still had "k" on disk, with the value "gone"\. Check that a merge/,
    );
    expect(explainReturn(removed().boot('n1'))).toContain(
      'n1 had restarted at 3.0 ms, so check that it loads',
    );
  });
});

it('names the node that nearly all messages of an amount involve', () => {
  const lead = { kind: 'amount', unit: 'calls' } as const;
  const run = new Run().send('n1', 'n2').send('n2', 'n3').send('n4', 'n2');
  expect(run.explain(lead)).toContain('3 × sync, mostly to or from n2');
  expect(run.send('n3', 'n4').explain(lead)).not.toContain('mostly');
});

describe('a value that was dropped', () => {
  const LOST = { kind: 'lost', text: V } as const;

  it('is dropped in the order of the writes, even if the first disk is slower', () => {
    const run = new Run().write('n1', 'k', V).write('n2', 'k', V);
    const slow = run.submit('n2', 'k', 'other');
    run.write('n1', 'k', 'other');
    slow.keep();
    expect(run.explain(LOST)).toMatch(
      /^n2 was the first to drop <v7>: at 3.0 ms.* n1 dropped the last copy: at 4.0 ms/,
    );
  });

  it('is linked to an earlier value that a client had read and a crash had lost', () => {
    const explain = (fate: 'keep' | 'lose'): string | undefined => {
      const run = new Run();
      run.submit('n1', 'k', '<v6>')[fate]();
      run.write('n1', 'k', V).submit('n1', 'k', '<v8>', 'put(k, <v8>) after reading <v6>').keep();
      return run.explain(LOST);
    };
    expect(explain('lose')).toContain(
      'A client had already read <v6>, but n1 crashed at 1.0 ms before writing',
    );
    expect(explain('keep')).not.toContain('crash');
  });

  it('is found in binary data', () => {
    const run = new Run().write('n1', 'k', new TextEncoder().encode(`<<v${V}`));
    expect(run.explain(LOST)).toContain('is on disk on n1');
  });
});

it("lists a node's last calls of each kind before it acted, but none from an earlier boot", () => {
  const run = new Run().call('n3 n2 snapshot', 0, { reply: 0 }).boot('n2');
  run
    .call('n1 n2 append', 1, { reply: 1 })
    .call('n1 n2 append', 2, { reply: 2 })
    .call('n1 n2 vote', 3, { reply: 3 });
  const atMs = run.wait().now;
  expect(run.call('n2 n1 vote', 4).explain({ kind: 'unprovoked', node: 'n2', atMs })).toBe(
    'The last calls to and from n2 before that: at 4.0 ms, n1 sent append 2 to n2, and the reply was 2; ' +
      'at 5.0 ms, n1 sent vote 3 to n2, and the reply was 3.',
  );
});

it('traces a misplaced value to a request only if that request was late', () => {
  const explain = (delayMs: number): string | undefined =>
    new Run().call('n1 n2 append', V, { delayMs }).explain({ kind: 'misplaced', text: V, name: 'v7' }, 'n2');
  expect(explain(500)).toBe(
    'n2 last received v7 at 501.0 ms, in a delayed request. n1 had sent that request at 1.0 ms: append ' +
      '"<v7>".',
  );
  expect(explain(1)).toBeUndefined();
});

it('lists the calls that a server made while an operation on several keys ran', () => {
  const run = new Run().call('n1 n2 kv.prepare', 1, { reply: 'old' }).wait();
  const call = { node: 'c1', atMs: run.now };
  run.call('n1 n2 kv.prepare', 2, { isLost: true }).call('n1 n2 kv.prepare', 2, { reply: 'yes' });
  run.call('n1 n3 raft.append', 0, { reply: 0 }).call('c1 n1 kv.transact', 0, { reply: 0 });
  expect(run.explain({ kind: 'torn', call, returnedMs: run.now })).toBe(
    'n1 answered that operation. These are the last calls it made during the operation: at 4.0 ms, n1 ' +
      'sent kv.prepare 2 to n2, and the reply was "yes".',
  );
});

describe('a committed value that a new leader lacks', () => {
  it('names the leader, the replies that elected it, and the voters that had the value', () => {
    const run = new Run().write('n1', 'log/2', V).call('n3 n1 raft.vote', 4, { reply: true });
    const election = { node: 'n3', atMs: run.now };
    expect(run.explain({ kind: 'lost', text: V, isInOneLog: true, election })).toContain(
      'n3 became leader at 2.0 ms without <v7> on its disk. Before that, n3 had received replies to these calls: ' +
        'n3 sent raft.vote 4 to n1, and the reply was true. n1 already had <v7> on disk when replying.',
    );
  });

  it('gives the length of a long list in a reply', () => {
    const reply = { after: 26, items: Array.from({ length: 1000 }, () => 'a long command') };
    const run = new Run().write('n1', 'log/2', V).call('n3 n1 fetch', 1, { reply });
    expect(
      run.explain({ kind: 'lost', text: V, isInOneLog: true, election: { node: 'n3', atMs: run.now } }),
    ).toContain('the reply was {after: 26, items: [1000 items]}.');
  });

  it.each([
    ['a leader of an earlier term', 35, true, true],
    ['the current leader', 36, true, false],
    ["a server that hasn't reported its new term", 35, false, false],
  ])('compares terms if it was overwritten by %s', (_, term, isLeader, isBlamed) => {
    const run = new Run().role('n1', term, isLeader).role('n3', 36, false).write('n3', 'log/2', V);
    run.call('n1 n3 append', 'other', { stores: 'log/2' });
    const blame = 'n3 was already in term 36 at 4.0 ms, but n1 had sent that append request as the leader';
    expect(run.explain({ kind: 'lost', text: V, isInOneLog: true })?.includes(blame)).toBe(isBlamed);
    expect(run.explain({ kind: 'lost', text: V })).not.toContain(blame);
  });

  it('quotes a reply from each phase of the election', () => {
    const run = new Run().write('n1', 'log/2', V).call('n3 n1 prepare', 1, { reply: 'few' });
    for (const round of [1, 2, 3]) run.call('n3 n1 accept', round, { reply: true });
    expect(
      run.explain({ kind: 'lost', text: V, isInOneLog: true, election: { node: 'n3', atMs: run.now } }),
    ).toContain('n3 sent prepare 1 to n1, and the reply was "few"; n3 sent accept 3 to n1');
  });

  it.each(['n1', 'nobody'])('does not blame the leader if the value is on the disk of %s', (holder) => {
    const run = new Run().write('n1', 'log/2', holder === 'n1' ? V : 'other').wait();
    const election = { node: 'n1', atMs: run.now };
    expect(run.explain({ kind: 'lost', text: V, isInOneLog: true, election })).not.toContain('became leader');
  });

  it('names an unfinished write that drops the value', () => {
    const run = new Run().write('n1', 'log/2', V);
    run.submit('n1', 'log/2', 'other');
    expect(run.explain({ kind: 'lost', text: V }, 'n2')).toBe(
      "<v7> is still on disk on n1. n1 has dropped the value, in a disk write that hasn't finished yet: " +
        'at 2.0 ms, it overwrote "log/2" with "other".',
    );
  });

  it('shows what a node has in its place', () => {
    const run = new Run().write('n1', 'log/2', V).write('n2', 'log/2', 'other');
    expect(run.explain({ kind: 'lost', text: V }, 'n2')).toContain(
      'On disk, "log/2" contains "other" on n2, but "<v7>" on n1.',
    );
  });
});
