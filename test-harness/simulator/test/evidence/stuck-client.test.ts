import { describe, expect, it } from 'vitest';
import type { Lead } from '../../src/suite/verdict.ts';
import { textOf } from '../../src/suite/words.ts';
import { Run, V, type Fate } from './run.ts';

/** n1 leads the group of n1 and n2. */
const led = (): Run => new Run().role('n1', 1, true).call('n1 n2 raft.append', [], { reply: true });

function keepAsking(
  run: Run,
  server: string,
  more: Partial<Lead & { kind: 'stall' }> = {},
): string | undefined {
  const sinceMs = run.now;
  for (let i = 0; i < 10; i++)
    run
      .wait(100)
      .call(`c1 ${server} kv.put`, { key: 'k1' }, { reply: 'wait' })
      .call(`c1 ${server} kv.get`, { key: 'k2' }, { reply: 'other' });
  return run.explain({ kind: 'stall', sinceMs, waiting: ['c1'], key: 'k1', ...more });
}

describe('a client that is stuck', () => {
  it('is described only by its calls for the key in question', () => {
    expect(keepAsking(led(), 'n1')).not.toContain('kv.get');
    expect(keepAsking(led(), 'n1', { key: 'encoded' })).toContain('kv.get');
  });

  it("isn't called silent because it uses other keys", () => {
    const run = led().call('c2 n1 kv.get', { key: 'k2' }, { reply: '' });
    const sinceMs = run.now + 1;
    run.call('c2 n1 kv.get', { key: 'k2' }, { reply: '' });
    expect(keepAsking(run, 'n1', { sinceMs, waiting: ['c1', 'c2'] })).not.toContain('no request');
  });

  it('may be holding the operation back, unless its request is still unanswered', () => {
    const explain = (fate: Fate): string | undefined =>
      keepAsking(led().call('c1 n1 kv.get', { key: 'k3' }, fate).wait(), 'n1', { key: 'k3' });
    expect(explain({ reply: '' })).toContain('c1 sent other requests, but none for "k3"');
    expect(explain({})).not.toContain('none for');
  });

  it('may be asking the wrong server', () => {
    const ifRejected = textOf('Advice.');
    expect(keepAsking(led().role('n2', 9, false), 'n2', { ifRejected })).toMatch(
      /but c1 keeps trying other servers instead\.$/,
    );
    expect(keepAsking(led(), 'n1', { ifRejected })).toMatch(/leader of term 1 since 1\.0 ms\. Advice\.$/);
  });

  it("isn't blamed for avoiding a leader that has crashed or been deposed", () => {
    expect(keepAsking(led().crash('n1'), 'n2')).not.toContain('leader');
    expect(keepAsking(led().role('n1', 2, false), 'n2')).not.toContain('leader');
  });

  it('may need a value that is in another group, or nowhere', () => {
    const explain = (run: Run): string | undefined => keepAsking(run, 'n1', { text: V });
    const stored = (): Run => led().call('c2 g1 kv.put', V, { stores: 'k', reply: 1 });
    expect(explain(stored())).toContain('<v7> is on disk on g1, but not on n1, n2.');
    expect(explain(stored().write('g1', 'k', undefined))).toContain('<v7> is no longer on any disk.');
    expect(explain(stored().write('n2', 'k', V))).toContain('Of n1, n2, only n2 stored <v7>');
    expect(explain(stored().write('n2', 'k', V).write('n1', 'k', V))).not.toMatch(/disk|stored/);
  });
});

it('a wrong outcome is traced to its reply, and to a restart of that server', () => {
  const run = new Run().boot('n1').call('c1 n1 kv.put', 1, { reply: 'forgotten' });
  const explain = (sinceMs: number): string | undefined =>
    run.explain({ kind: 'reply', returned: { node: 'c1', atMs: run.now }, sinceMs });
  const call = 'The call that ended the operation: c1 sent kv.put 1 to n1, and the reply was "forgotten".';
  expect(explain(0)).toBe(`${call} n1 had restarted in between, at 1.0 ms.`);
  expect(explain(1)).toBe(call);
});
