import { expect, test } from 'vitest';
import { ClusterView } from '../src/commands/run/cluster-view.ts';
import { createColors } from '../src/terminal/colors.ts';
import type { Io } from '../src/terminal/io.ts';

function printedBy(act: (view: ClusterView) => void): string {
  const lines: string[] = [];
  const io: Partial<Io> = { out: (text) => void lines.push(text), columns: 30, colors: createColors(false) };
  act(new ClusterView(io as Io, 'data', '127.0.0.1'));
  return lines.join('\n');
}

test('a stuck cluster gets advice that works without a backup too', () => {
  const text = printedBy((view) => view.recovery('n1', { step: 'majority', servers: ['n1', 'n2'] }));
  expect(text).toMatch(/restore a backup.*\n.*never served, stop all nodes and remove all their folders/);
});

test('a server that is kept down is named, with the reason and a remedy', () => {
  expect(printedBy((view) => view.keptDown('n2'))).toMatch(/^n2 .*lose new writes\n.*put that disk back/);
});

test('the list of processes is wrapped, and each server stays next to its process', () => {
  const text = printedBy((view) => {
    for (const n of [1, 2, 3, 4]) view.started(`n${n}`, 100 + n);
    view.listening(6379, 'n1');
  });
  expect(text.split('\n').slice(0, 2)).toEqual(['n1 is process 101, n2 102,', 'n3 103, n4 104']);
});
