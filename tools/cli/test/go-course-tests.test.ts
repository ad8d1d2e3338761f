import { adaptLabToDialect } from '@lockstep/runs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { courseTests } from '../../go/src/course-tests.ts';
import { yearNamed, YEARS } from '../../go/src/years.ts';
import { go } from '../../go/src/index.ts';

const labs = (await discoverLabs()).filter(({ id }) => ['mapreduce', 'raft', 'kv', 'shardkv'].includes(id));
const namesIn = (lab: string, year: number, files = new Map<string, string>()): string[] =>
  courseTests(lab, yearNamed(year), files).map(({ name }) => name);

describe("MIT's tests", () => {
  test.each(YEARS.flatMap((edition) => labs.map((lab) => [lab.id, edition.name, lab, edition] as const)))(
    'of %s in %s each have a counterpart that runs, or a reason',
    (id, name, lab, edition) => {
      const adapted = adaptLabToDialect(lab, go, { id: 'go', edition: name, compiler: '' }, () => false);
      const runnable = adapted.parts.flatMap(({ tests }) => tests.map((one) => one.id));
      const all = courseTests(id, edition, new Map());
      expect(all.flatMap(({ tests }) => tests).filter((one) => !runnable.includes(one))).toEqual([]);
      expect(all.filter(({ tests, note }) => tests.length === 0 && note === undefined)).toEqual([]);
      expect(all.length).toBeGreaterThan(0);
    },
  );

  // The numbers of test functions in MIT's files of each year.
  test.each([
    [2017, 17, 18, 14],
    [2018, 17, 21, 15],
    [2020, 18, 21, 15],
    [2022, 25, 23, 15],
    [2024, 28, 33, 17],
    [2025, 28, 38, 23],
    [2026, 28, 40, 23],
  ])('are all listed for %i', (year, ...counts) => {
    expect(['raft', 'kv', 'shardkv'].map((lab) => namesIn(lab, year).length)).toEqual(counts);
  });

  test.each([
    ['raft', 2022, 'TestFigure82C'],
    ['raft', 2023, 'TestPersist12C'],
    ['raft', 2023, 'TestPersist13C'],
    ['kv', 2017, 'TestSnapshotRPC'],
    ['kv', 2022, 'TestSpeed3B'],
    ['kv', 2024, 'TestSpeed4B'],
    ['kv', 2025, 'TestSpeed4C'],
    ['shardkv', 2022, 'TestConcurrent2'],
    ['shardkv', 2024, 'TestConcurrent1_5B'],
    ['shardkv', 2024, 'TestChallenge1Delete'],
  ])('of %s in %i include %s', (lab, year, name) => expect(namesIn(lab, year)).toContain(name));

  test("follow the student's test files, which may have another year's names and tests of their own", () => {
    const declared = ['TestInitialElection', 'TestFollowerFailure2B', 'TestMine2A', 'TestMain'];
    const text = `package raft\n${declared.map((name) => `func ${name}(t *testing.T) {}\n`).join('')}`;
    const files = new Map([['raft/a_test.go', `${text}/*\nfunc TestBackup2B(t *testing.T) {}\n*/`]]);
    expect(courseTests('raft', yearNamed(2022), files).map(({ name, tests }) => [name, ...tests])).toEqual([
      ['TestInitialElection', 'raft/A/initial-election'],
      ['TestFollowerFailure2B', 'raft/B/follower-failure'],
      ['TestMine2A'],
    ]);
  });

  test("stay listed if the student's test files have none of them", () => {
    const files = new Map([['mr/task_test.go', 'package mr\nfunc TestMine(t *testing.T) {}\n']]);
    expect(namesIn('mapreduce', 2023, files)).toEqual([...namesIn('mapreduce', 2023), 'TestMine']);
  });
});
