import { expect, test } from 'vitest';
import { lastChanges, stepOfChange } from '../src/page/changes.tsx';

test("a card doesn't show the changes of a later step at the same instant", () => {
  const steps = ['n1', 'n2', 'n3'].map((node, sequence) => ({
    node,
    opener: { atUs: 5 },
    events: [{ sequence }],
  }));
  const changes = [
    [1, 'n2', 7, 'term', '0'],
    [5, 'n2', 9, 'term', '1'],
  ];
  const run = { steps, view: { trace: [], states: [], lines: { changes } } };
  const terms = steps.map((_, step) => lastChanges(run as never, 'n2', { step, atUs: 5 })[0]?.[4]);
  expect(terms).toEqual(['0', '1', '1']);
});

test("a card doesn't show the parts of a value that was replaced since", () => {
  const changes = ['queue[0]', 'queued', 'queue', 'queue[1]'].map((name, time) => [time, 'n1', 7, name, '']);
  const run = { steps: [], view: { trace: [], states: [], lines: { changes } } };
  const names = lastChanges(run as never, 'n1', { step: 0, atUs: 5 }).map(([, , , name]) => name);
  expect(names).toEqual(['queue[1]', 'queue', 'queued']);
});

test("another node's step at the same instant isn't the step of a change", () => {
  const run = { steps: ['n1', 'n2'].map((node) => ({ node, opener: { atUs: 5 } })) };
  const steps = ['n2', 'n3'].map((node) => stepOfChange(run as never, [5, node, 7, 'term', '1']));
  expect(steps).toEqual([1, undefined]);
});
