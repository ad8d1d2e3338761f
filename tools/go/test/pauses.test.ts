import type { FailedRun } from '@lockstep/test-harness/explain';
import type { BootContext, Lab } from '@lockstep/test-harness/suite';
import { expect, it } from 'vitest';
import { namingPauses } from '../src/pauses/explain.ts';
import type { GoBlocked } from '../src/run/goroutines.ts';

const USUAL = {
  code: 'r.mu.Unlock()\nHERE',
  changeMs: 11,
  violation: { kind: 'safety', events: [{ node: 's0', atMs: 13 }] } as object,
  blocksAgain: false,
};

/** Pauses s0 at `HERE` from 10 to 13 ms, and returns the row that would name it. */
function rowFor(options: Partial<typeof USUAL>): string | undefined {
  const { code, changeMs, violation, blocksAgain } = { ...USUAL, ...options };
  const helpers = 'func (r *Raft) term() { r.mu.Lock() }; func (r *Raft) saved() { r.disk.ReadRaftState() }';
  const text = `package raft\n${helpers}\nfunc (r *Raft) work() {\n${code}\n}\n`;
  const stack = [{ file: 'raft.go', line: text.split('\n').indexOf('HERE') + 1 }];
  const pause: GoBlocked = { on: 'sleep', isPause: true, goroutine: 1, stack };
  const next: GoBlocked[] = blocksAgain ? [{ on: 'receive', isCalled: true, goroutine: 1, stack }] : [];
  let now = 0;
  const boot = ({ switched, show }: BootContext): void => {
    for (now of [10, 11, 13]) {
      if (now === 13) switched?.([pause], next);
      else switched?.([], now === 10 ? [pause] : []);
      if (now === changeMs) show?.('fields/len(log)', '2');
    }
  };
  const lab = namingPauses({ boot } as unknown as Lab);
  lab.boot({ host: { id: 's0' }, worldMs: () => now, show() {}, switched() {} } as never);
  const files = [{ path: 'raft.go', text: text.replace('HERE', 'r.mu.Lock()') }];
  const run = { facts: [], violation, endMs: 5000, lines: { files, steps: [], events: [] } };
  const [finding] = lab.suspect?.(run as unknown as FailedRun<never>, [{}])?.findings ?? [];
  const [row] = finding?.evidence ?? [];
  return row && 'sentence' in row ? String(row.sentence) : undefined;
}

it.each<[string, Partial<typeof USUAL>]>([
  ['follows an Unlock', {}],
  ['follows a function that locks', { code: 'r.term()\nHERE' }],
  ['follows a read of the Persister', { code: 'data := r.disk.ReadSnapshot()\nHERE' }],
  ['follows a function that uses the Persister', { code: 'r.saved()\nHERE' }],
  ['left a call blocked in a stall', { violation: { kind: 'liveness' }, blocksAgain: true }],
])('we suspect a pause that %s', (_, options) => {
  expect(rowFor(options)).toMatch(/on s0 for 3 ms before the Lock at raft\.go:5\b.* log\.$/);
});

it.each<[string, Partial<typeof USUAL>]>([
  ['comes before the first Lock', { code: 'HERE' }],
  ['begins an iteration', { code: 'r.term()\nfor {\nHERE\nr.mu.Unlock()\n}' }],
  ['ends an iteration', { code: 'for {\nr.mu.Unlock()\nHERE\n}' }],
  ['follows an RPC', { code: 'r.mu.Unlock()\npeer.Call()\nHERE' }],
  ['follows the Persister only by way of a sleep', { code: 'r.disk.RaftStateSize()\ntime.Sleep(1)\nHERE' }],
  ['began after the only change', { changeMs: 10 }],
  ['ended before the only change', { changeMs: 13 }],
  ['is on another server', { violation: { kind: 'safety', events: [{ node: 's1', atMs: 13 }] } }],
  ['left nothing blocked in a stall', { violation: { kind: 'liveness' } }],
])("we don't suspect a pause that %s", (_, options) => {
  expect(rowFor(options)).toBeUndefined();
});
