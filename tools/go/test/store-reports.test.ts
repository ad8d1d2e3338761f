import type { Sentence } from '@lockstep/sentences';
import { StoreRun, type FailedRun } from '@lockstep/test-harness/explain';
import { expect, it } from 'vitest';
import { rejectedRetry, twoLeaders } from '../src/labs/kv/explain.ts';
import { freshRun } from '../src/labs/kv/run.ts';
import { groupOf } from '@lockstep/lab-reshard/names';

/** A run with only the fields that these explainers read. */
function failed(...facts: object[]): FailedRun {
  const violation = { property: 'linearizability', events: [{ node: 'c1', atMs: facts.length - 1 }] };
  return { facts: facts.map((fact, atMs) => ({ ...fact, atMs })), servers: [], violation } as never;
}

const status = (node: string, term: number, isLeader = true) => ({
  kind: 'seen',
  node,
  seen: { kind: 'status', term, isLeader },
});

it('a report names two leaders of one term', () => {
  const [finding] = twoLeaders(failed(status('g1s0', 3), status('g1s2', 3)), groupOf);
  expect(String(finding?.summary)).toContain('g1s0 and g1s2 both became the leader of term 3');
});

it.each([
  ['itself', [status('g1s0', 3)]],
  ['a follower', [status('g1s1', 3, false)]],
  ['the leader of a later term', [status('g1s1', 4)]],
  ["another group's leader", [status('g2s0', 3)]],
  ['a leader of its group with new disks', [{ kind: 'boot', node: 'g1s0' }, status('g1s1', 3)]],
])('a leader has no rival in %s', (_, later) => {
  expect(twoLeaders(failed(status('g1s0', 3), ...later), groupOf)).toEqual([]);
});

it.each(['ErrVersion', 'ErrNoKey'])('a report on a retried Put names the %s that it returned', (error) => {
  const run = freshRun();
  const input = { op: 'put-if', key: 'k', value: '<a>', version: 1 } as const;
  const sent = {
    kind: 'sent',
    node: 'c1',
    scope: '',
    method: 'Put',
    value: { Key: 'k', Value: '<a>' },
    received: {},
  };
  const seen = (kind: string) => ({
    kind: 'seen',
    node: 'c1',
    seen: { kind, id: '1', input, output: false },
  });
  run.puts.push({ ...input, error });
  const [finding] = rejectedRetry(failed(seen('called'), sent, sent, seen('returned')), run);
  expect(String(finding?.summary ?? (finding?.evidence?.[0] as Sentence))).toContain(`returned ${error}`);
});

it('a clerk that asks all servers at once is answered by the last reply before it returns', () => {
  const asked = (to: string, atMs: number) => ({
    kind: 'sent',
    node: 'c1',
    value: { Key: 'k' },
    returned: { atMs, isInTime: true, reply: { node: to } },
  });
  const seen = (kind: string) => ({
    kind: 'seen',
    node: 'c1',
    seen: { kind, id: '1', input: { op: 'get', key: 'k' } },
  });
  const run = failed(
    seen('called'),
    asked('leader', 3.8),
    asked('slow', 9),
    asked('follower', 3.2),
    seen('returned'),
  );
  expect(new StoreRun(run, []).answerAt(run.facts.at(-1))?.node).toBe('leader');
});
