import { describe, expect, it } from 'vitest';
import { Evidence } from '../../src/evidence/evidence.ts';
import type { Lead } from '../../src/suite/verdict.ts';
import { ContentText } from '../../src/trace/content-texts.ts';

const textOf = (content: unknown): ContentText => new ContentText(content, 0);

/** Feeds the evidence by hand. Every step takes one virtual millisecond. */
class Run {
  readonly #world = { nowUs: 0, sequence: 0 };
  readonly #evidence = new Evidence(this.#world);

  get now(): number {
    return this.#world.nowUs / 1000;
  }

  wait(ms = 1): this {
    this.#world.nowUs += ms * 1000;
    this.#world.sequence++;
    return this;
  }

  /** Makes a call such as `c1 n1 kv.put`. The callee writes `stores`, and answers if there is a `reply`. */
  call(line: string, request: unknown, fate: Fate = {}): this {
    const [from = '', to = '', method = ''] = line.split(' ');
    const call = { name: method };
    const header = { from, to, method, scope: method.split('.')[0] ?? '' };
    this.wait().#evidence.called(call, header, textOf(request), 1);
    if (fate.isLost === true) return this;
    if (fate.delayMs !== undefined) this.wait(fate.delayMs);
    this.#evidence.received(call, from, true);
    if (fate.stores !== undefined) this.#write(to, fate.stores, request);
    if (!('reply' in fate)) return this;
    this.#evidence.answered(call, { ...header, from: to, to: from }, textOf(fate.reply), 1);
    this.#evidence.received(call, to, false);
    return this;
  }

  send(node: string, to: string): this {
    return this.call(`${node} ${to} sync`, 0, { isLost: true });
  }

  write(node: string, key: string, value: unknown): this {
    this.wait().#write(node, key, value);
    return this;
  }

  role(node: string, term: number, isLeader: boolean): this {
    this.wait().#evidence.reported(node, { kind: 'status', term, isLeader });
    return this;
  }

  boot(node: string): this {
    this.wait().#evidence.booted(node);
    return this;
  }

  crash(node: string): this {
    this.wait().#evidence.crashed(node);
    return this;
  }

  /** Submits a write, during an operation if one is given. Returns functions that decide its fate. */
  submit(node: string, key: string, value: unknown, operation?: string): { keep(): void; lose(): void } {
    this.wait();
    if (operation !== undefined) this.#evidence.observed(operation);
    const write = this.#evidence.submitted(node, '', [[key, value]], 1);
    return { keep: () => this.#evidence.kept(write, 1), lose: () => this.#evidence.lost(write, 1) };
  }

  /** Sets a timer of a minute. Returns a function that cancels it. */
  sleep(node: string, stack = 'at retry (clerk.ts:7:3)\nat get (clerk.ts:2:1)'): () => void {
    const id = {};
    this.wait().#evidence.timerSet(id, node, 60_000, () => stack);
    return () => this.#evidence.timerEnded(id);
  }

  explain(lead: Lead, node?: string): string | undefined {
    return this.#evidence.follow(lead, node)?.sentence.toString();
  }

  #write(node: string, key: string, value: unknown): void {
    this.#evidence.kept(this.#evidence.submitted(node, '', [[key, value]], 1), 1);
  }
}

interface Fate {
  readonly isLost?: boolean;
  readonly delayMs?: number;
  readonly stores?: string;
  readonly reply?: unknown;
}

const V = '<v7>';

describe('a wait that timed out', () => {
  const STALL = { kind: 'stall', sinceMs: 0, waiting: ['c1'] } as const;

  it('names the replies that kept coming, and leaves out heartbeats and empty polls', () => {
    const run = new Run();
    for (let round = 0; round < 3; round++) {
      run.call('c1 n2 kv.put', V, { reply: { leader: 'n1' } }).call('c1 n1 kv.put', V, { reply: 'locked' });
      run.call('n1 n2 raft.append', [], { reply: true }).call('n1 n2 kv.poll', 1, { reply: [] });
    }
    expect(run.explain(STALL)).toBe(
      'While the test waited (0.0 ms to 12.0 ms): c1 sent 3 × kv.put to n1, and the reply was "locked"; ' +
        'c1 sent 3 × kv.put to n2, and the reply was {leader: "n1"}.',
    );
  });

  it('names a handler that never replied, unless the call is recent', () => {
    const run = new Run().call('c1 n1 kv.put', V);
    expect(run.explain(STALL)).toBeUndefined();
    expect(run.wait(600).explain(STALL)).toContain('c1 sent 1 × kv.put to n1, and the handler never replied');
  });

  it('names requests that keep getting lost', () => {
    const run = new Run();
    for (let round = 0; round < 3; round++) run.call('c1 n1 kv.put', V, { isLost: true }).wait(600);
    expect(run.explain(STALL)).toMatch(/: c1 sent 3 × kv.put to n1 that never arrived\.$/);
  });

  it('names a lost request only if nobody retried it', () => {
    const run = new Run().call('c1 n1 kv.put', V, { isLost: true }).wait(600);
    expect(run.explain(STALL)).toBe(
      'At 1.0 ms, the request kv.put "<v7>" from c1 to n1 was lost, and c1 never resent it to that server.',
    );
    expect(run.call('c1 n2 kv.put', V, { reply: 1 }).explain(STALL)).toBeUndefined();
  });

  it('says so if all nodes fell silent', () => {
    const run = new Run().call('c1 n1 kv.put', V, { reply: 1 }).wait(999);
    expect(run.explain({ ...STALL, sinceMs: 100 })).toMatch(
      /^c1 sent no request between 100.0 ms and 1000.0 ms/,
    );
  });

  it('suspects no loop on a node that is down', () => {
    const run = new Run().call('n1 n2 kv.copy', V, { reply: 1 }).crash('n1').wait(999);
    const lead = { kind: 'stall', sinceMs: 100 } as const;
    expect(run.explain(lead)).toBeUndefined();
    expect(run.boot('n1').explain(lead)).toMatch(/^n1 sent no request/);
  });

  it("doesn't blame a handler that a crash interrupted", () => {
    expect(new Run().call('c1 n1 kv.put', V).crash('n1').wait(600).explain(STALL)).toBeUndefined();
  });

  it('names calls that keep going to a node that is down, however many other calls there are', () => {
    const run = new Run().crash('n2');
    for (let round = 0; round < 6; round++) {
      for (const method of ['a', 'b', 'c']) run.call(`n1 n3 ${method}`, 0, { reply: 1 });
      run.call('n1 n2 fetch', 0, { isLost: true }).wait(600);
    }
    expect(run.explain({ kind: 'stall', sinceMs: 0 })).toContain(
      'n1 kept sending fetch to n2 (6 times), which has been down since 1.0 ms.',
    );
  });

  it('quotes the calls in which servers wait for each other', () => {
    const run = new Run().call('n1 n2 kv.prepare', 'a').call('n2 n1 kv.prepare', 'b').wait(600);
    expect(run.explain(STALL)).toBe(
      'These calls between servers arrived, but their handlers never replied: at 1.0 ms, n1 sent kv.prepare "a" ' +
        'to n2; at 2.0 ms, n2 sent kv.prepare "b" to n1.',
    );
  });

  it('calls a reply the last one if the replies differed', () => {
    const run = new Run();
    for (const term of [1, 2, 3]) run.call('c1 n1 kv.put', V, { reply: { term } });
    expect(run.explain(STALL)).toContain('3 × kv.put to n1, and the last reply was {term: 3}');
  });

  it.each([
    [{ isLost: true }, 'but that request never arrived. n1 then restarted at 3.0 ms.'],
    [{ reply: 'ok' }, 'and the reply was "ok". n2 then restarted at 4.0 ms.'],
    [{}, 'and the handler never replied. n2 then restarted at 4.0 ms.'],
  ])('follows the value that a client needs to its last transfer: %o', (fate, end) => {
    const run = new Run().call('c1 n1 kv.put', V, { reply: 1 }).call('n1 n2 kv.move', [V], fate);
    expect(
      run
        .boot('n1')
        .boot('n2')
        .explain({ ...STALL, text: V }),
    ).toBe(
      `The last request between servers that contained <v7> was kv.move from n1 to n2 at 2.0 ms, ${end}`,
    );
  });
});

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

  it('is traced to the message that brought the first copy to another server', () => {
    const run = new Run().call('c1 n1 kv.put', V, { stores: 'k' }).call('n1 n2 kv.move', V, { stores: 'k' });
    expect(run.call('c1 n2 kv.put', V, { stores: 'l' }).explain(REPEATED)).toContain(
      'The server received that copy at 2.0 ms, while handling kv.move from n1. Check',
    );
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

  it('names a server that had the value, and the calls between servers since the write', () => {
    const run = new Run().call('c1 n2 kv.put', V, { stores: 'k' }).call('n2 n1 kv.abort', 4, { reply: 'ok' });
    expect(explain(run.write('n1', 'log/1', V), 'n1')).toBe(
      'n1 answered that operation at 4.0 ms. It had written <v7> to "log/1" on its disk at 3.0 ms. ' +
        'Between the write and the read: n2 sent kv.abort 4 to n1, and the reply was "ok".',
    );
  });
});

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
    expect(explainReturn(removed())).toMatch(/still had "k" on disk, with the value "gone"\.$/);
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

it('says what a node was sent while it waited for a value', () => {
  const run = new Run().write('n1', 'log', V).call('n1 n3 raft.append', { after: 1 }, { reply: true });
  run.call('n1 n2 raft.append', { after: 9 }, { reply: false }).wait(600);
  expect(run.explain({ kind: 'lost', text: V, awaited: { node: 'n2', sinceMs: 0 } })).toMatch(
    /The last calls to n2 [^:]*: at 3.0 ms, n1 sent raft.append \{after: 9\} to n2, and the reply was false\.$/,
  );
});

describe('a node that is stuck behind the others', () => {
  const STUCK = { kind: 'lost', text: V, awaited: { node: 'n2', sinceMs: 0 } } as const;

  it('is shown with its latest calls, and without those that stopped early', () => {
    const run = new Run().write('n1', 'log', V).call('n1 n2 raft.vote', 1, { reply: true });
    for (const after of [1, 2, 3, 4]) run.call('n1 n2 raft.append', { after }, { reply: false }).wait(600);
    expect(run.explain(STUCK)).toMatch(/\): at 1806.0 ms, n1 sent raft.append \{after: 4\} to n2[^;]*$/);
  });

  it.each([
    ['lose', 'n2 crashed at 3.0 ms and lost its unfinished write of the key "log/9".'],
    ['keep', 'n2 crashed at 3.0 ms. Its last disk write before that, at 2.0 ms, had the key "log/9".'],
  ] as const)('is shown with its last write, if it crashed recently: %s', (fate, sentence) => {
    const run = new Run().write('n1', 'log', V);
    const write = run.submit('n2', 'log/9', 'x');
    run.crash('n2');
    write[fate]();
    expect(run.explain(STUCK)).toContain(sentence);
    expect(run.wait(900).explain({ ...STUCK, awaited: { node: 'n2', sinceMs: 800 } })).not.toContain(
      'crashed',
    );
  });
});

describe('a long timer during a wait that timed out', () => {
  const STALL = { kind: 'stall', sinceMs: 100, waiting: ['c1'] } as const;
  const TIMER = 'still has a 60000 ms timer pending, which it set at 2.0 ms in retry (clerk.ts:7:3).';

  it('is named with its place if its node has stopped, even if other clients carry on', () => {
    const run = new Run().call('c1 n1 kv.put', V, { isLost: true });
    run.sleep('c1');
    run.wait(900).call('c2 n1 kv.get', 0, { reply: 1 });
    expect(run.explain(STALL)).toBe(`c1 sent no request between 100.0 ms and 903.0 ms. c1 ${TIMER}`);
  });

  it.each([
    [{ isLost: true }, true],
    [{ reply: 1 }, false],
  ])('is named on a busy server only if it follows a failed call: %o', (fate, isNamed) => {
    const run = new Run().call('n1 n2 kv.move', 0, fate);
    run.sleep('n1');
    run.wait(900).call('n1 n2 kv.ping', 0, { reply: 1 }).call('c1 n1 kv.put', V, { reply: 1 });
    expect(run.explain(STALL)?.includes(`n1 ${TIMER}`) ?? false).toBe(isNamed);
  });

  it.each<[string, (run: Run) => unknown]>([
    ['it was cancelled', (run) => run.sleep('c1')()],
    ['its node has restarted', (run) => [run.sleep('c1'), run.crash('c1').boot('c1')]],
    ['the test set it', (run) => run.sleep('c1', '')],
    ['an idle client set it', (run) => run.sleep('c2')],
  ])("isn't named if %s", (_, act) => {
    const run = new Run().call('c1 n1 kv.put', V, { reply: 1 }).call('c2 n1 kv.put', V, { reply: 1 });
    act(run);
    expect(run.wait(900).explain(STALL)).toMatch(/^c1 sent no request .* never settled\.$/);
  });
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
    expect(run.explain({ kind: 'lost', text: V, election })).toContain(
      'n3 became leader at 2.0 ms without <v7> on its disk. Before that, n3 had received replies to these calls: ' +
        'n3 sent raft.vote 4 to n1, and the reply was true. n1 already had <v7> on disk when replying.',
    );
  });

  it('gives the length of a long list in a reply', () => {
    const reply = { after: 26, items: Array.from({ length: 1000 }, () => 'a long command') };
    const run = new Run().write('n1', 'log/2', V).call('n3 n1 fetch', 1, { reply });
    expect(run.explain({ kind: 'lost', text: V, election: { node: 'n3', atMs: run.now } })).toContain(
      'the reply was {after: 26, items: [1000 items]}.',
    );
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
    expect(run.explain({ kind: 'lost', text: V, election: { node: 'n3', atMs: run.now } })).toContain(
      'n3 sent prepare 1 to n1, and the reply was "few"; n3 sent accept 3 to n1',
    );
  });

  it.each(['n1', 'nobody'])('does not blame the leader if the value is on the disk of %s', (holder) => {
    const run = new Run().write('n1', 'log/2', holder === 'n1' ? V : 'other').wait();
    const election = { node: 'n1', atMs: run.now };
    expect(run.explain({ kind: 'lost', text: V, election })).not.toContain('became leader');
  });

  it('names an unfinished write that drops the value', () => {
    const run = new Run().write('n1', 'log/2', V);
    run.submit('n1', 'log/2', 'other');
    expect(run.explain({ kind: 'lost', text: V }, 'n2')).toBe(
      '<v7> is still on disk on n1. n1 has started a disk write that will remove the value: at 2.0 ms, it ' +
        'overwrote "log/2" with "other".',
    );
  });

  it('shows what a node has in its place', () => {
    const run = new Run().write('n1', 'log/2', V).write('n2', 'log/2', 'other');
    expect(run.explain({ kind: 'lost', text: V }, 'n2')).toContain(
      'The disk entry "log/2" contains "other" on n2, but "<v7>" on n1.',
    );
  });
});

describe('a transfer during a wait that timed out', () => {
  const explain = (offsets: readonly number[]): string | undefined => {
    const run = new Run();
    for (const at of offsets) run.wait(99).call('n1 n2 copy', { at }, { reply: true });
    return run.explain({ kind: 'stall', sinceMs: 0 });
  };

  it('is reported if it keeps starting over', () => {
    expect(explain([0, 8, 0, 8, 0, 8, 0])).toContain(
      'The copy calls from n1 to n2 started over 3 times, about every 200.0 ms. The field "at" kept going ' +
        'back to 0 and never got past 8.',
    );
  });

  it('is reported as a dead link if nothing arrives, along with the requests that name the callee', () => {
    const run = new Run().call('n2 n1 copy', { at: 0 }, { isLost: true });
    for (const at of [0, 8, 0, 8, 0, 8, 0]) run.wait(99).call('n1 n2 copy', { at, to: 1 }, { isLost: true });
    run.call('n1 c report', { unreachable: 'n2' }, { reply: true });
    const text = run.explain({ kind: 'stall', sinceMs: 0 });
    expect(text).toContain(
      'n1 sent 7 × copy to n2, and none of them arrived. It mentioned n2 in 1 of its other requests. The last ' +
        'one went to c: report {unreachable: "n2"}.',
    );
    expect(text).not.toMatch(/started over|never resent/);
  });

  it('is not reported if it advances', () => {
    expect(explain([0, 8, 4, 12, 8, 16, 12])).not.toContain('restarted');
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

describe('a node that is behind after an outage', () => {
  const after = (values: readonly string[], sinceMs = 300_000): string | undefined => {
    const run = new Run().write('n1', 'log', [V]).call('n1 n2 accept', { values: [] }, { reply: 0 });
    for (const _ of [1, 2, 3]) run.call('n1 n2 accept', { values: [V] }, { isLost: true }).wait(100_000);
    for (const _ of [1, 2, 3]) run.call('n1 n2 accept', { values }, { reply: 0 });
    return run.wait(600).explain({ kind: 'lost', text: V, awaited: { node: 'n2', sinceMs } }, 'n2');
  };

  it('is shown with the length of the outage, and with the empty requests since', () => {
    expect(after([])).toMatch(/^n2 was unreachable for 300.004 s, .* "values" was empty in all 3 requests\./);
    expect(after([])).not.toContain('has no "log"');
  });

  it('is not said to get empty requests if they carry data', () => {
    expect(after(['x'])).toContain('unreachable');
    expect(after(['x'])).not.toContain('empty');
    expect(after(['x'], 400_000)).not.toContain('unreachable');
  });

  it('has each call listed once', () => {
    expect(after(['x'])?.match(/sent accept/g)).toHaveLength(1);
  });
});

it('names the servers that never got a value, and the holders that restarted', () => {
  const run = new Run().write('n1', 'k', V).call('n1 n2 put', V, { stores: 'k' }).boot('n1');
  run.call('n3 n1 sync', 0).call('n1 n3 read', 'k', { reply: [] });
  const explain = (): string | undefined => run.explain({ kind: 'lost', text: V, key: 'k' }, 'n1');
  expect(explain()).toContain('n3 never received the value, so the only copies are on n1, n2. n1 restarted');
  run.call('n1 n3 put', V);
  expect(explain()).toContain('n3 never stored the value,');
});

it('quotes the last fields of a long call that keeps repeating', () => {
  const run = new Run();
  const path = 'x'.repeat(115);
  for (const _ of [1, 2, 3]) run.call('n1 c next', { path, message: 'bad' }, { reply: { path, skip: [] } });
  expect(run.explain({ kind: 'stall', sinceMs: 0 })).toMatch(/message: "bad"\}, .* skip: \[\]\}/);
});

it.each([
  ['n2', 'n1 returned 7 at 1.0 ms, and n2 returned 8 at 3.0 ms. These are different servers'],
  ['n1', 'n1 restarted in between, at 2.0 ms'],
])('names the servers that gave two contradicting answers: n1 and %s', (other, sentence) => {
  const run = new Run()
    .call('c1 n1 query', 7, { reply: 7 })
    .boot('n1')
    .call(`c1 ${other} query`, 8, { reply: 8 });
  const first = { node: 'c1', atMs: 1, name: '7' };
  expect(run.explain({ kind: 'answers', first, second: { node: 'c1', atMs: 3, name: '8' } })).toContain(
    sentence,
  );
});
