import { cacheFolderHere, type Row } from '@lockstep/test-harness/runner';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { saveCosts, readCosts } from '../src/testing/running/costs.ts';

const LAB = `toy-${process.pid}`;
const FILE = join(cacheFolderHere(), `costs-${LAB}.json`);

const row = (id: string, events: number, status: 'pass' | 'fail'): Row =>
  ({ test: id, counters: { events }, verdict: { status } }) as unknown as Row;

afterEach(() => rmSync(FILE, { force: true }));

test('the costs of tests come from the last runs that finished', () => {
  expect([...readCosts(LAB)]).toEqual([]);
  saveCosts(LAB, [row('toy/A/one', 500, 'pass'), row('toy/A/two', 30, 'pass')]);
  saveCosts(LAB, [row('toy/A/one', 5, 'fail'), row('toy/A/two', 40, 'pass')]);
  expect([...readCosts(LAB)]).toEqual([
    ['toy/A/one', 500],
    ['toy/A/two', 40],
  ]);
});
