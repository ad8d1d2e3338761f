import { discoverLabs, type Row } from '@lockstep/test-harness/runner';
import { describe, expect, it } from 'vitest';
import { missedMapRace, PRONE_TO_RACES, raceCheckOf, sampleForRaces } from '../src/running/races.ts';

function runs(part: string, count: number, events: number, more: object = {}): Row[] {
  const run = (_: unknown, i: number): object => ({
    test: `raft/${part}/${events + i}`,
    seed: '1',
    verdict: { status: 'pass' },
    counters: { events: events + i, messages: 1 },
    faults: {},
    ...more,
  });
  return Array.from({ length: count }, run) as Row[];
}

const failing = (facts: object): object => ({ verdict: { status: 'fail', ...facts } });
const idsOf = (...rows: Row[][]): string[] =>
  sampleForRaces(rows.flat()).map(({ test }) => test.slice('raft/'.length));

it('a race on a channel is listed once for each pair of lines', () => {
  const race = (...places: unknown[]): Row[] => {
    const [first, second] = places.map((place) => ({ values: { place } }));
    const phrase = { values: { variable: { id: 'go-races/a channel' }, first, second } };
    return runs('A', 1, 1, failing({ property: 'data race', phrase }));
  };
  const called = { values: { line: 'a.go:1', callers: ':9' } };
  const rows = [race('a.go:1', 'a.go:2'), race('a.go:2', called), race('a.go:3', 'a.go:4')];
  expect(raceCheckOf(rows.flat()).races).toHaveLength(2);
});

describe('the sample of runs that is checked for data races', () => {
  const rows = [...runs('A', 400, 1000), ...runs('B', 20, 10_000)];

  it('has runs of every part, and at most a twentieth of the events', () => {
    const ids = idsOf(rows);
    const events = (some: Row[]): number => some.reduce((sum, { counters }) => sum + counters.events, 0);
    expect(ids).toEqual(expect.arrayContaining(['A/1000', 'B/10000']));
    expect(events(rows.filter(({ test }) => ids.includes(test.slice('raft/'.length))))).toBeLessThanOrEqual(
      events(rows) / 20,
    );
  });

  it("doesn't depend on the order in which the runs ended", () => {
    expect(sampleForRaces(rows.toReversed())).toEqual(sampleForRaces(rows));
  });

  it('has the cheapest run of each part and of each kind of fault, however long it is', () => {
    const crashes = runs('A', 2, 80_000, { faults: { crashes: 3 } });
    expect(idsOf(runs('A', 2, 50_000), crashes, runs('B', 2, 90_000))).toEqual([
      'A/50000',
      'A/80000',
      'B/90000',
    ]);
  });

  it("has the test that overwrites a deposed leader's entries, however long it is", async () => {
    const [lab] = await discoverLabs('raft');
    expect(lab?.parts.flatMap(({ tests }) => tests.map(({ id }) => id))).toContain(PRONE_TO_RACES);
    expect(idsOf(rows, runs('B', 1, 90_000, { test: PRONE_TO_RACES }))).toContain('B/rejoin');
  });

  it('prefers a fault that a part lacks to a cheaper run without one', () => {
    const lossy = { faults: { 'requests lost': 1 } };
    const all = [runs('A', 1, 10, lossy), runs('B', 9, 1000), runs('B', 1, 8000, lossy)];
    expect(idsOf(...all).slice(0, 3)).toEqual(['A/10', 'B/1000', 'B/8000']);
  });

  it('measures stored runs, which have no counters, by their virtual time', () => {
    const stored = runs('A', 30, 1, { counters: { events: 0 }, simulatedMs: 7000 });
    expect(idsOf(stored)).toHaveLength(2);
  });

  it('has runs that failed, because a race may be the cause', () => {
    expect(idsOf(runs('A', 1, 10, failing({ kind: 'safety' })))).toEqual(['A/10']);
  });

  it('has a runaway only if there is nothing else', () => {
    const runaways = [
      ...runs('A', 1, 1e6, failing({ kind: 'budget' })),
      ...runs('B', 1, 2e6, failing({ kind: 'budget' })),
    ];
    expect(idsOf(runaways, runs('C', 1, 10))).toEqual(['C/10']);
    expect(idsOf(runaways)).toEqual(['A/1000000']);
  });

  it.each([{ kind: 'hang' }, { kind: 'crash', notImplemented: true }])('leaves out %j', (facts) => {
    expect(idsOf(runs('A', 1, 10, failing(facts)))).toEqual([]);
  });
});

it('a race on a map is missed if only the check finds it, and no run has crashed', () => {
  const found = (id: string) =>
    raceCheckOf(
      runs('A', 1, 10, failing({ property: 'data race', message: 'm', phrase: { id, values: {} } })),
    );
  const [passed, crashed] = [runs('A', 1, 10), runs('A', 1, 10, failing({ property: 'no crash' }))];
  expect(missedMapRace(found('go-races/data race/map'), passed)).toMatchObject({ message: 'm' });
  expect(missedMapRace(found('go-races/data race/map'), crashed)).toBeUndefined();
  expect(missedMapRace(found('go-races/data race/found'), passed)).toBeUndefined();
});

it("a race on a map's entries isn't hidden by one on its length in a shorter run", () => {
  const racing = (id: string) =>
    failing({ property: 'data race', message: id, phrase: { id, values: { variable: 'm[...]' } } });
  const rows = [
    ...runs('A', 1, 10, racing('go-races/data race/found')),
    ...runs('B', 1, 20, racing('go-races/data race/map')),
  ];
  expect(raceCheckOf(rows).races).toMatchObject([{ message: 'go-races/data race/map' }]);
});
