import type { Host } from '@lockstep/api';
import type { FailedRun } from '@lockstep/test-harness/explain';
import type { BootContext, Violation } from '@lockstep/test-harness/suite';
import { expect, it } from 'vitest';
import { toyLab } from '../../../test-harness/simulator/test/world/toy.ts';
import { namingPauses } from '../src/pauses/explain.ts';
import type { GoBlocked } from '../src/run/goroutines.ts';

interface Situation {
  readonly code: string;
  readonly changeMs: number;
  readonly violation: Pick<Violation, 'kind' | 'events'>;
  readonly blocksAgain: boolean;
}

const USUAL: Situation = {
  code: 'r.mu.Unlock()\nHERE',
  changeMs: 11,
  violation: { kind: 'safety', events: [{ node: 'n1', atMs: 13 }] },
  blocksAgain: false,
};

/** Returns the context of n1's boot in a recorded run. */
function recordedBoot(worldMs: () => number): BootContext {
  return {
    host: { id: 'n1' } as Host,
    role: 'server',
    servers: ['n1', 'n2'],
    boot: 1,
    worldMs,
    settings: {},
    exports: {},
    layer: () => ({}),
    deps: {},
    observe() {},
    copy: (value) => value,
    reached() {},
    show() {},
    switched() {},
  };
}

/** Returns a run that has recorded only its violation and the text of raft.go. */
function failedRun(violation: Situation['violation'], text: string): FailedRun<never> {
  return {
    violation: { ...violation, property: 'any', message: '' },
    endMs: 5000,
    servers: ['n1', 'n2'],
    settings: {},
    facts: [],
    timers: [],
    disks: new Map(),
    lines: { files: [{ path: 'raft.go', text }], steps: [], events: [] },
  };
}

/** Pauses n1 at `HERE` from 10 to 13 ms, and returns the row that would name it. */
function rowFor(options: Partial<Situation>): string | undefined {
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
  const lab = namingPauses(toyLab({ async run() {} }, { boot }));
  lab.boot(recordedBoot(() => now));
  const run = failedRun(violation, text.replace('HERE', 'r.mu.Lock()'));
  const [finding] = lab.suspect?.(run, [{}])?.findings ?? [];
  const [row] = finding?.evidence ?? [];
  return row && 'sentence' in row ? String(row.sentence) : undefined;
}

it.each<[string, Partial<Situation>]>([
  ['follows an Unlock', {}],
  ['follows a function that locks', { code: 'r.term()\nHERE' }],
  ['follows a read of the Persister', { code: 'data := r.disk.ReadSnapshot()\nHERE' }],
  ['follows a function that uses the Persister', { code: 'r.saved()\nHERE' }],
  ['left a call blocked in a stall', { violation: { kind: 'liveness' }, blocksAgain: true }],
])('we suspect a pause that %s', (_, options) => {
  expect(rowFor(options)).toMatch(/on n1 for 3 ms before the Lock at raft\.go:5\b.* log\.$/);
});

it.each<[string, Partial<Situation>]>([
  ['comes before the first Lock', { code: 'HERE' }],
  ['begins an iteration', { code: 'r.term()\nfor {\nHERE\nr.mu.Unlock()\n}' }],
  ['ends an iteration', { code: 'for {\nr.mu.Unlock()\nHERE\n}' }],
  ['follows an RPC', { code: 'r.mu.Unlock()\npeer.Call()\nHERE' }],
  ['follows the Persister only by way of a sleep', { code: 'r.disk.RaftStateSize()\ntime.Sleep(1)\nHERE' }],
  ['began after the only change', { changeMs: 10 }],
  ['ended before the only change', { changeMs: 13 }],
  ['is on another server', { violation: { kind: 'safety', events: [{ node: 'n2', atMs: 13 }] } }],
  ['left nothing blocked in a stall', { violation: { kind: 'liveness' } }],
])("we don't suspect a pause that %s", (_, options) => {
  expect(rowFor(options)).toBeUndefined();
});
