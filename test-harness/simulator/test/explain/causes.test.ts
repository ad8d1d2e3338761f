import { describe, expect, it } from 'vitest';
import { relevantRestart } from '../../src/explain/follow/restart.ts';
import { explainPending, StoreRun } from '../../src/explain/index.ts';
import { brokenLog } from '../../src/explain/store/broken-log.ts';
import type { FailedRun } from '../../src/suite/explainer.ts';

/** The facts happen one millisecond apart, on n1 unless they name a node. */
function runOf(facts: readonly object[], violation: object = {}): FailedRun<never> {
  return {
    facts: facts.map((fact, i) => ({ node: 'n1', atMs: i, event: i, ...fact })),
    violation: { kind: 'safety', node: 'n1', ...violation },
    endMs: facts.length,
  } as never;
}

describe('the log below a store', () => {
  const see = (node: string, seen: object): object => ({ kind: 'seen', node, seen });
  const start = (node: string, peer: string): object => see(node, { kind: 'log started', peers: [peer] });
  const erase = (node: string): object => see(node, { kind: 'log erased' });
  const lead = (node: string): object => see(node, { kind: 'status', term: 3, isLeader: true });
  const apply = (node: string, index: number, command?: object): object => ({
    kind: 'applied',
    node,
    index,
    command,
    isSnapshot: command === undefined,
  });
  const before = [start('n1', 'n2'), start('n2', 'n1'), lead('n1'), apply('n1', 1, { a: 1, b: 2 })];

  it.each([
    ['agreement', [apply('n2', 1, { a: 2 })]],
    ['order', [apply('n1', 3, {})]],
    ['order', [apply('n1', 1, { a: 1, b: 2 })]],
    ['rollback', [apply('n1', 2, {}), apply('n1', 1)]],
    ['leaders', [lead('n2')]],
    ['leaders', [erase('n1'), erase('n1'), erase('n2'), ...before, lead('n2')]],
  ])('is accused for %s', (id, facts) => {
    expect(brokenLog(runOf([...before, ...facts]))[0]?.summary?.id).toBe(`store/log/${id}`);
  });

  it.each([
    ['a restart', [start('n1', 'n2'), apply('n1', 1, { b: 2, a: 1 })]],
    ['a snapshot', [apply('n2', 5), apply('n2', 6, {})]],
    ['erased disks', [erase('n2'), start('n2', 'n1'), lead('n2'), apply('n2', 1, {})]],
    ['another group', [start('n3', 'n4'), lead('n3'), apply('n3', 1, {})]],
    ["the store's early snapshot", [see('n1', { kind: 'snapshot taken', index: 2 }), apply('n1', 3, {})]],
  ])("isn't accused for %s", (_, facts) => {
    expect(brokenLog(runOf([...before, ...facts]))).toEqual([]);
  });
});

describe('the restart in a report', () => {
  const boot = { kind: 'boot' };
  const kept = (key: string): object => ({ kind: 'wrote', scope: '', entries: [[key, 'v7']] });
  const lost = (key: string): object => ({ ...kept(key), lostMs: 9 });
  const ofKey = { phrase: { id: '', values: { key: 'k3' } } };
  const ofValue = { lead: { kind: 'lost', text: 'v7' } };

  it.each([
    ['lost the value', ofValue, [lost('a'), boot], [1, 2]],
    [
      'followed a value that was never written',
      ofValue,
      [{ kind: 'received', call: { value: 'v7' } }, boot],
      [2],
    ],
    ['lost the key', ofKey, [lost('k/k3'), boot, lost('k/k30')], [1, 2]],
    ['kept a later write', ofKey, [lost('k/k3'), kept('k/k4'), boot, lost('k/k3')], [1, 2, 3]],
    ['came last, if the value was written again', ofValue, [lost('a'), boot, kept('a')], [4]],
  ])('is the one that %s', (_, violation, facts, times) => {
    const rows = relevantRestart(runOf([boot, ...facts, boot], violation), []).flatMap(
      ({ evidence }) => evidence,
    );
    expect(rows.filter(Boolean)).toMatchObject(times.map((atMs) => ({ at: { atMs } })));
  });

  it('comes without a discarded write of the key if the cause is known', () => {
    const [first] = relevantRestart(runOf([boot, lost('k/k3'), boot], ofKey), [{ summary: {} as never }]);
    expect(first?.evidence?.filter(Boolean)).toEqual([]);
  });
});

it.each([
  ['get', 'keeps answering it with "locked"'],
  ['read', 'keeps calling the servers'],
])("a get that is sent as %s isn't given the reply to another request", (name, text) => {
  const sent = { kind: 'sent', node: 'c1', to: 'n1', atMs: 1200, received: {}, returned: { isInTime: true } };
  const call = (op: string, value: string) => ({ ...sent, value: { op, key: 'k' }, reply: { value } });
  const run = runOf([
    { kind: 'seen', seen: { kind: 'status', term: 1, isLeader: true } },
    { kind: 'seen', node: 'c1', seen: { kind: 'called', input: { op: 'get', key: 'k' } } },
    call(name, 'locked'),
    call('status', 'over'),
  ]);
  const store = new StoreRun({ ...run, endMs: 2000 }, [['n1']]);
  expect(store.operations.map((one) => explainPending(store, one, ['n1']).summary).join()).toContain(text);
});
