import { expect, test } from 'vitest';
import type { LabSummary } from '../src/formats.ts';
import { labsInOrder, nameInCourse } from '../src/page/home/lab-order.ts';

function lab(id: string, more: Partial<LabSummary> = {}): LabSummary {
  return { id, title: id, entry: '', layers: [], steps: [], ...more };
}

function due(...dates: (readonly [name: string, due: string])[]): Partial<LabSummary> {
  return { assignments: dates.map(([name, date]) => ({ name, due: date, parts: [], points: '' })) };
}

function cardsOf(labs: readonly LabSummary[]): string[] {
  return labsInOrder(labs).map((one) => `${one.id}: ${nameInCourse(one, labs)}`);
}

test("with assignments, the cards have the teacher's order and names, and none of our numbers", () => {
  const raft = lab('raft', due(['lab3a', '2027-02-26'], ['lab3b', '2027-03-05']));
  expect(cardsOf([lab('mapreduce'), raft, lab('kv', due(['lab2', '2027-02-19']))])).toEqual([
    'kv: lab2',
    'raft: lab3a, lab3b',
    'mapreduce: ',
  ]);
});

test('without assignments, the labs that are not optional have numbers', () => {
  expect(cardsOf([lab('raft'), lab('paxos', { isOptional: true }), lab('kv')])).toEqual([
    'raft: Lab 1',
    'paxos: Optional',
    'kv: Lab 2',
  ]);
});

test('a lab that is only a lower layer gets no card and no number', () => {
  expect(cardsOf([lab('raft', { isOnlyLayer: true }), lab('kv')])).toEqual(['kv: Lab 1']);
});
