import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeRandom } from '@lockstep/host';
import { afterAll, expect, test } from 'vitest';
import { History } from '../src/clients/history.ts';
import { Workload } from '../src/clients/workload.ts';
import { judge } from './judge.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-chaos-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each([
  ['violated', 'the second write of a pipeline and then misses the first', '1.', ''],
  ['linearizable', 'both writes of a pipeline', '1.', '0.'],
  ['linearizable', 'only a value that ends like the second write', '21.', ''],
])('the verdict is "%s" if a reader sees %s', async (verdict, _, second, first) => {
  const path = join(folder, 'history.jsonl');
  let now = 0;
  const history = new History(path, () => now++);
  history.begin(1, [{ op: 'put', key: 'b', value: '21.' }])[0]?.(true);
  const ends = history.begin(1, [
    { op: 'append', key: 'a', value: '0.' },
    { op: 'put', key: 'b', value: '1.' },
  ]);
  history.begin(2, [{ op: 'get', key: 'b' }])[0]?.(second);
  history.begin(2, [{ op: 'get', key: 'a' }])[0]?.(first);
  for (const end of ends) end(true);
  await history.close();
  expect(history.confirmed).toBe(5);
  expect(judge(path)).toBe(verdict);
});

test('writers send pipelines and deletions, and every key is read at the end', () => {
  const workload = new Workload('k-', makeRandom('1'));
  const pipelines = Array.from({ length: 200 }, () => workload.next(false));
  const inputs = pipelines.flat();
  expect(new Set(pipelines.map(({ length }) => length))).toEqual(new Set([1, 2, 3, 4]));
  expect(inputs).toContainEqual(expect.objectContaining({ op: 'put', value: '' }));
  expect(new Set(workload.reads().map(({ key }) => key))).toEqual(new Set(inputs.map(({ key }) => key)));
});
