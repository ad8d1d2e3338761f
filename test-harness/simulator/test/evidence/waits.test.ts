import { describe, expect, it } from 'vitest';
import { Run, V } from './run.ts';

describe('a wait that timed out', () => {
  const STALL = { kind: 'stall', sinceMs: 0, waiting: ['c1'] } as const;

  it('names the replies that kept coming, and leaves out heartbeats and empty polls', () => {
    const run = new Run();
    for (let round = 0; round < 3; round++) {
      run.call('c1 n2 kv.put', V, { reply: { leader: 'n1' } }).call('c1 n1 kv.put', V, { reply: 'locked' });
      run.call('n1 n2 raft.append', [], { reply: true }).call('n1 n2 kv.poll', 1, { reply: [] });
    }
    expect(run.explain(STALL)).toBe(
      'While the test waited (0.0 ms to 12.0 ms): c1 sent 3 × kv.put to n1, and the reply was always "locked"; ' +
        'c1 sent 3 × kv.put to n2, and the reply was always {leader: "n1"}.',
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
    expect(run.explain(STALL)).toMatch(/: c1 sent 3 × kv.put to n1, and none of those requests arrived\.$/);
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

  it("doesn't single out one node if the same call goes to several that are down", () => {
    const run = new Run().crash('n2').crash('n3');
    for (let round = 0; round < 6; round++)
      run.call('n1 n2 ask', 0, { isLost: true }).call('n1 n3 ask', 0, { isLost: true }).wait(600);
    expect(run.explain({ kind: 'stall', sinceMs: 0 })).not.toContain('kept sending');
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

it("a wait that timed out doesn't confuse lost calls with the reply false", () => {
  const run = new Run();
  for (let i = 0; i < 9; i++)
    run.wait(200).call('n1 n2 ask', 0, { isLost: true }).call('n1 n3 ask', 0, { reply: false });
  expect(run.explain({ kind: 'stall', sinceMs: 0 })).toContain(
    '9 × ask to n3, and the reply was always false',
  );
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

  it("isn't named if the lab expects it, or if it's overdue", () => {
    const run = new Run().call('c1 n1 kv.put', V, { isLost: true });
    run.sleep('c1');
    expect(run.wait(900).explain({ ...STALL, expectedTimerMs: 60_090 })).not.toContain(TIMER);
    expect(run.explain({ ...STALL, expectedTimerMs: [5, 60_090] })).not.toContain(TIMER);
    expect(run.wait(200_000).explain(STALL)).not.toContain(TIMER);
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

describe('a transfer during a wait that timed out', () => {
  const explain = (offsets: readonly number[], data: unknown = 'piece'): string | undefined => {
    const run = new Run();
    for (const at of offsets) run.wait(99).call('n1 n2 copy', { at, data }, { reply: true });
    return run.explain({ kind: 'stall', sinceMs: 0 });
  };

  it("isn't confused with polls that carry no data", () => {
    expect(explain([0, 8, 0, 8, 0, 8, 0], 1)).not.toContain('started over');
  });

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

describe('a node that is behind after an outage', () => {
  const after = (values: readonly string[], sinceMs = 300_000): string | undefined => {
    const run = new Run().write('n1', 'log', [V]).call('n1 n2 accept', { values: [] }, { reply: 0 });
    for (const _ of [1, 2, 3]) run.call('n1 n2 accept', { values: [V] }, { isLost: true }).wait(100_000);
    for (const _ of [1, 2, 3]) run.call('n1 n2 accept', { values }, { reply: 0 });
    return run.wait(600).explain({ kind: 'behind', node: 'n2', sinceMs, first: 1, entries: [V] });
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
