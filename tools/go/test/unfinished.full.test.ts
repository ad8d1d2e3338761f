import { discoverLabs } from '@lockstep/test-harness/runner';
import { describeFailure } from '@lockstep/test-harness/trace';
import { inThisTurn } from '@lockstep/test-harness/vitest';
import { beforeEach, expect, it } from 'vitest';
import { LATEST } from '../src/years.ts';
import { rules } from '../src/labs/raft/rules.ts';
import { needGo, rowsIn, rowsOf, type Edit } from './example.ts';
import { SKELETON, UP_TO_A, UP_TO_B, UP_TO_C } from './unfinished.ts';

beforeEach(needGo);

it.each<[string, RegExp, Edit[]]>([
  ['the skeleton', /^$/, SKELETON],
  ['part A', /^A/, UP_TO_A],
  ['part B', /^[AB]/, UP_TO_B],
  ['part C', /^(?!.*snapshot)/, UP_TO_C],
  ['part D', /./, []],
])('the example, cut back to %s, passes exactly the tests %s', async (_, earned, edits) => {
  const lab = (await discoverLabs('raft')).find(({ id }) => id === 'raft');
  const tests = (lab?.parts ?? [])
    .flatMap((part) => part.tests)
    .filter(({ id }) => rules(id, LATEST).use !== 'skipped');
  expect(tests.length).toBeGreaterThan(60);
  const names = inThisTurn(tests, edits.length).map(({ id }) => id.replace('raft/', ''));
  const rows = await rowsOf(names, ...edits);
  expect(rows).toHaveLength(names.length);
  const passed = rows.flatMap(({ test, verdict }) =>
    verdict.status === 'pass' ? test.replace('raft/', '') : [],
  );
  expect(passed).toEqual(names.filter((name) => earned.test(name)));
});

it.each<[string, string, string, Edit]>([
  [
    'InitController',
    'shardkv',
    'B/recovery',
    ['c.finish(c.read("next"))', '', 'shardkv1/shardctrler/controller.go'],
  ],
  [
    'DoOp',
    'kv',
    'B/basic',
    ['DoOp(', 'DoOp(any) any { return nil }\nfunc (s *KVServer) _(', 'kvraft1/server.go'],
  ],
])('the report names an empty %s', async (name, lab, test, edit) => {
  const [row] = await rowsIn(lab, [test], [edit], undefined, { record: true, inspect: true });
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  const { summary, rows } = describeFailure({ verdict: row.verdict });
  expect([summary, ...rows.map(({ text }) => text)].join()).toMatch(
    new RegExp(`${name} \\S+ is still empty`),
  );
});

it('the report says that the Persister had no snapshot at the restart', async () => {
  const edit = ['r.disk.Save(state.Bytes(), r.snapshot)', 'r.disk.Save(state.Bytes(), nil)'] as const;
  const [row] = await rowsIn('raft', ['D/snapshot-init'], [edit], undefined, { record: true, inspect: true });
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  expect(describeFailure({ verdict: row.verdict }).summary).toContain('its Persister had no snapshot');
});
