import { describe, expect, it } from 'vitest';
import type { Exchange } from '../../src/evidence/call-history.ts';
import { explainGap, explainOldReply, explainSuspicion } from '../../src/evidence/link.ts';

/** A request from n1 to n2. It's lost unless it has an arrival time. */
function call(sentMs: number, arrivedMs?: number, returnedMs?: number): Exchange {
  const header = { from: 'n1', to: 'n2', scope: '', method: 'ship', request: `#${sentMs}` };
  const reply = returnedMs === undefined ? {} : { returnedMs, reply: { text: 'ok', sentMs: returnedMs } };
  return { ...header, sentMs, arrivalsMs: arrivedMs === undefined ? [] : [arrivedMs], ...reply };
}

describe('news that a node lacks', () => {
  const explain = (...calls: Exchange[]): string | undefined =>
    explainGap(calls, { kind: 'gap', from: 'n1', to: 'n2', sinceMs: 5 })?.sentence.toString();

  it('is traced to a request that a later one overtook', () => {
    expect(explain(call(1), call(5, 30), call(6, 20), call(7, 9))).toContain(
      'ship #5. It arrived only at 30.0 ms, after a later request (sent at 7.0 ms, arrived at 9.0 ms).',
    );
  });

  it('is traced to a lost request', () => {
    expect(explain(call(5), call(7, 9))).toContain('ship #5. It never arrived, but a later request did');
  });

  it("isn't blamed on requests that arrived in order, or nearly so", () => {
    expect(explain(call(1), call(5, 8), call(6, 9))).toBeUndefined();
    expect(explain(call(5, 8), call(6, 7.5))).toBeUndefined();
  });
});

describe('a node that gave up on its peer', () => {
  const explain = (node: string, ...calls: Exchange[]): string =>
    String(explainSuspicion(calls, { kind: 'suspicion', node, atMs: 50 })?.sentence);

  it('is told how long the silence was, and how many requests fell into it', () => {
    expect(explain('n2', call(9, 10), call(20), call(30, 60), call(70, 71))).toContain(
      'from n1 at 10.0 ms, 40.0 ms earlier. Requests between the two that were lost or delayed in that time: 2.',
    );
  });

  it('is shown the last message if there was hardly any silence', () => {
    expect(explain('n1', call(9, 10, 49))).toMatch(/only 1.0 ms earlier: .* arrived 40.0 ms after/);
  });

  it('counts a reply as a sign of life, and notices that no heartbeats were sent', () => {
    expect(explain('n1', call(9, 10, 20))).toContain('from n2 at 20.0 ms, 30.0 ms earlier. Neither server');
  });
});

describe('an action without an acknowledgement', () => {
  const explain = (...calls: Exchange[]): string | undefined =>
    explainOldReply(calls, {
      kind: 'unacknowledged',
      node: 'n1',
      sinceMs: 20,
      atMs: 50,
    })?.sentence.toString();

  it('is traced to an old reply that came just before', () => {
    expect(explain(call(10, 11, 49.9))).toContain('a ship request that n1 had sent at 10.0 ms');
  });

  it("isn't traced to a reply that came long before, or to one that is new enough", () => {
    expect(explain(call(10, 11, 40))).toBeUndefined();
    expect(explain(call(30, 31, 49.9))).toBeUndefined();
  });
});
