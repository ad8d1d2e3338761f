import type { Row } from '@lockstep/test-harness/runner';
import { describe, expect, it } from 'vitest';
import { sampleForRaces } from '../src/runs/races.ts';

function runs(part: string, count: number, events: number, status = 'pass'): Row[] {
  const run = (_: unknown, i: number): object => ({
    test: `raft/${part}/${i}`,
    seed: '1',
    verdict: { status },
    counters: { events: events + i },
  });
  return Array.from({ length: count }, run) as Row[];
}

describe('the sample of runs that is checked for data races', () => {
  const rows = [...runs('A', 40, 1000), ...runs('B', 20, 10_000)];

  it('has runs of every part, and at most a twentieth of the events', () => {
    const ids = sampleForRaces(rows).map(({ test }) => test);
    const events = (some: Row[]): number => some.reduce((sum, { counters }) => sum + counters.events, 0);
    expect(ids).toEqual(expect.arrayContaining(['raft/A/0', 'raft/B/0']));
    expect(events(rows.filter(({ test }) => ids.includes(test)))).toBeLessThanOrEqual(events(rows) / 20);
  });

  it("doesn't depend on the order in which the runs ended", () => {
    expect(sampleForRaces(rows.toReversed())).toEqual(sampleForRaces(rows));
  });

  it('is empty if little has passed, so that broken code gets its report at once', () => {
    expect(sampleForRaces([...runs('A', 5, 1000), ...runs('B', 20, 100_000, 'fail')])).toEqual([]);
  });
});
