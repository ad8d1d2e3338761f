/// <reference lib="dom" />
import type { StateChange, TraceEvent } from '@lockstep/simulator/trace';
import { expect, test } from 'vitest';
import { pack, unpack } from '../src/columns.ts';
import { spreadAxis, trueAxis } from '../src/page/axis.ts';
import { firstStep } from '../src/page/first-step.ts';
import { placeLabel } from '../src/page/labels.ts';
import { Run } from '../src/page/run.ts';
import { truncateLabel, truncateToken } from '../src/page/system/shapes.tsx';
import type { FailureView } from '../src/run-view.ts';

const NODES = ['n1', 'n2', 'g1a', 'g1b', 'g2a'];

/** A failed run in which each node boots, one millisecond after the other. */
function runOf(states: StateChange[], failure: Partial<FailureView> = {}): Run {
  const trace = NODES.map((node, i): TraceEvent => ({
    sequence: i + 1,
    atUs: i * 1000,
    kind: 'boot',
    node,
    text: '',
  }));
  return new Run({ nodes: NODES, trace, states, why: [], failure } as never);
}

test.each([
  ['n1', 'n2', 2, [20, 20]],
  ['g1a', 'g1b', 2, [20, 20]],
  ['n1', 'n2', 3, []],
  ['g1a', 'g2a', 2, []],
])('if %s leads term 2 and then %s leads term %i, they are rivals from %j', (one, other, term, since) => {
  const { rivals } = runOf([
    [1, 10, one, 'raft/role', 'leader of term 2'],
    [1, 20, other, 'raft/role', `leader of term ${term}`],
  ]);
  expect([...rivals.values()]).toEqual(since);
});

test.each(['fields/role', 'inspect/role', 'disk/raft/role', 'confirmed/role'])(
  "%s isn't a node's role",
  (name) => {
    expect(runOf([[1, 0, 'n1', name, '2']]).roles).toEqual([]);
  },
);

test('a page opens at the first mistake, even if only its time is known', () => {
  const mistake = { headline: '', message: '', atMs: 1.5 };
  expect(firstStep(runOf([], { atMs: 4, node: 'g2a', mistake }))).toBe(1);
  expect(firstStep(runOf([], { atMs: 4, node: 'g2a' }))).toBe(4);
});

test("a client gets a lane and an arrow for each packet, but not for a device's other calls", () => {
  const [farSide, event] = ['client', { atUs: 0, kind: 'device', node: 'n1', text: '' } as const];
  const trace: TraceEvent[] = [
    { ...event, sequence: 1, phrase: { id: 'trace/answered', values: { farSide } } },
    { ...event, sequence: 2 },
    { ...event, sequence: 3, phrase: { id: 'trace/passed on', values: { farSide } } },
  ];
  const { lanes, messages } = new Run(unpack(pack({ nodes: ['n1'], trace, states: [], why: [] } as never)));
  expect(messages.map(({ from, to }) => `${lanes[from]} to ${lanes[to]}`)).toEqual([
    'client to n1',
    'n1 to client',
  ]);
});

test('steps of the path that are close in time get room between them, and a click still finds their time', () => {
  const axis = spreadAxis(trueAxis(1000), [0, 999, 1000]);
  expect((axis.positionOf(1000) - axis.positionOf(999)) / axis.length).toBeGreaterThan(1 / 3);
  for (const atUs of [0, 3, 999, 1000]) expect(axis.timeAt(axis.positionOf(atUs))).toBeCloseTo(atUs);
});

test("a label moves along its arrow until it's clear of the others, or else is left out", () => {
  const beside = (height: number) =>
    placeLabel({ x: 0, y: 0 }, { x: 0, y: 100 }, 40, [{ x: 0, y: 50, width: 40, height }]);
  expect(beside(10)).toMatchObject({ x: 0, y: 75 });
  expect(beside(100)).toBeUndefined();
});

test("a server's label keeps its number", () => {
  const labels = ['ballot 22', 'ballot 1024', '提案编号 22'].map((text) => truncateLabel(text, 68, 12));
  expect(labels).toEqual(['ballot 22', '#1024', '#22']);
});

test('a token that is too narrow loses its words before its value', () => {
  expect(truncateToken('x should be "a"', 148)).toBe('x should be "a"');
  expect(truncateToken('k0 should be "…#9#15#17"', 148)).toMatch(/^k0 s.*… "…#9#15#17"$/);
});
