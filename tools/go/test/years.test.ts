import { discoverLabs } from '@lockstep/test-harness/runner';
import { describe, expect, it } from 'vitest';
import { yearNamed, YEARS, LATEST } from '../src/years.ts';
import { go } from '../src/index.ts';
import { LABS, solutionFor } from '../src/labs/index.ts';
import { rules } from '../src/labs/raft/rules.ts';
import { UNLISTED } from '../src/rules.ts';
import { isTesterFile } from '../src/source/solution.ts';
import { AS_IN_2016, AS_IN_2020, AS_IN_2021, AS_IN_2024, AS_IN_2026 } from './earlier-years.ts';
import { planted, type Edit } from './example.ts';

const tester = (words: string): Edit => [
  '',
  `package raft\nimport "testing"\nvar ${words} int`,
  'raft1/config.go',
];

describe('the year', () => {
  it.each<[string, string, Edit[]]>([
    ['the ApplyMsg has no CommandValid', '2016-2017', AS_IN_2016],
    ['there are no snapshots', '2020 2018', AS_IN_2020],
    ["the tester doesn't count bytes", '2018', [...AS_IN_2020, tester('CommandValid')]],
    ['the service must ask to install', '2021 2022 2023-2024', AS_IN_2021],
    [
      'the tester also reads snapshots',
      '2022',
      [...AS_IN_2021, tester('SnapshotValid, ingestSnap, CondInstallSnapshot')],
    ],
    [
      'only the method Snapshot is gone',
      '2023-2024 2020 2018',
      [...AS_IN_2024, [') Snapshot(', ') compact(']],
    ],
    ['only the tester has snapshots', '2023-2024', [...AS_IN_2020, tester('SnapshotValid, ingestSnap')]],
    ['the Raft imports raftapi', '2025 2026', []],
    ['there is no Kill', '2026', AS_IN_2026],
  ])('if %s is %s', async (_, names, edits) => {
    expect(go.yearsOf({ id: 'raft' }, await planted(edits)).join(' ')).toBe(names);
  });

  it('is refused if its ApplyMsg is unknown', async () => {
    const { files } = await planted([...AS_IN_2024, ['CommandIndex,', 'Slot,']]);
    expect(solutionFor('raft', files)).toContain('its ApplyMsg is from none');
  });

  it('decides whether a test counts', () => {
    const uses = [2020, 2021, 2022].map((year) => rules('raft/D/snapshot-all-crash', yearNamed(year)).use);
    expect(uses).toEqual(['skipped', 'safety', 'counts']);
  });
});

it('a file that imports "testing" belongs to the student, unless it builds on the tester', () => {
  const head = 'package raft\nimport "testing"\n';
  expect(isTesterFile('raft/util.go', `${head}var quiet = testing.Testing()`)).toBe(false);
  expect(isTesterFile('raft/util.go', `${head}func (c *config) dump(t *testing.T) {}`)).toBe(true);
  expect(isTesterFile('raft/demo.go', 'func Demo(c *config) {\nc.net = labrpc.MakeNetwork()\n}')).toBe(true);
  expect(isTesterFile('raft/raft.go', 'func f(c *config) {\n// labrpc.MakeNetwork()\n}')).toBe(false);
});

it.each([...LABS].filter(([, own]) => own.parts === undefined))(
  'each test of the %s lab has a rule in each year',
  async (name, own) => {
    const lab = (await discoverLabs(name)).find(({ id }) => id === name);
    const tests = [...(lab?.parts.flatMap((part) => part.tests) ?? []), ...(lab?.searched ?? [])];
    expect(tests.length).toBeGreaterThan(40);
    for (const year of YEARS)
      expect(tests.map(({ id }) => id).filter((id) => own.rules?.(id, year) === UNLISTED)).toEqual([]);
    expect(own.rules?.(`${name}/B/brand-new`, LATEST)).toBe(UNLISTED);
  },
);
