import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { strFromU8, unzipSync } from 'fflate';
import fc from 'fast-check';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { copySources, exportResults, findSubmissions, type Baseline } from '../src/index.ts';
import { fingerprintsOf, scan } from '../src/similarity/fingerprints.ts';
import { findMatches } from '../src/similarity/matches.ts';
import type { Files } from '../src/similarity/tokens.ts';
import { disguised, DISGUISES } from './disguises.ts';
import { makeToyGrading, ScriptedEngine, TOY, ToyClass, type How } from './helpers.ts';

function filesIn(path: string): Files {
  const folder = join(REPO_ROOT, path);
  return new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

const printsOf = (files: Files): Uint32Array => Uint32Array.from(fingerprintsOf(scan(files)));
const SOLUTIONS = [
  'examples/submissions/raft/figure-8',
  'tools/go/example/raft1',
  'examples/submissions/raft/async-loops',
  'examples/submissions/raft/ticks-and-messages',
].map(filesIn);
const ORIGINALS = SOLUTIONS.map(printsOf);

test.each(Object.entries(DISGUISES))(
  'a copy that was %s matches its original, and nothing else',
  (_, disguise) => {
    const copies = SOLUTIONS.slice(0, 2).map((files) => printsOf(disguised(files, disguise)));
    const { matches } = findMatches([...ORIGINALS, ...copies], [], () => false);
    expect(matches.map(({ student, other }) => `${student} ${other}`).sort()).toEqual(['0 4', '1 5']);
  },
);

test("the fingerprints haven't changed, or else go-skeleton.json must be made again from MIT's skeletons", () => {
  const code = 'func f(a []int) int { for i := range a { if a[i] > 0 { return i + 1 } }; return len(a) - 1 }';
  expect([...printsOf(new Map([['a.go', code]]))]).toMatchInlineSnapshot(`
    [
      32224754,
      27924993,
      25156274,
      674612,
      7290538,
      10717803,
      11920903,
      9611895,
    ]
  `);
});

test('any text can be scanned', () => {
  const text = fc.string({
    unit: fc.constantFrom('a', '(', '{', '`', '${', '"', '/', '<', '=>', '\n', 'func '),
  });
  const property = fc.property(text, fc.constantFrom('a.ts', 'a.go'), (code, path) =>
    scan(new Map([[path, code]])).every(({ tokens }) =>
      tokens.every(({ at }) => at >= 0 && at <= code.length),
    ),
  );
  fc.assert(property, { seed: 1, numRuns: 200 });
  expect(scan(new Map([['a.ts', `a${'+a'.repeat(3000)}`]]))[0]?.tokens).toHaveLength(9001);
});

describe('code that much of the class shares', () => {
  const range = (from: number): number[] => Array.from({ length: 100 }, (_, i) => from + i);
  const students = Array.from({ length: 20 }, (_, i) =>
    Uint32Array.from([...range(0), ...range(1000 * (i + 1))]),
  );

  test("doesn't count between classmates", () => {
    expect(findMatches(students, [], () => false).matches).toEqual([]);
  });

  test('counts if it is our solution', () => {
    expect(findMatches(students, [Uint32Array.from(range(0))], () => false).matches).toHaveLength(20);
  });

  test('counts if the solutions are equal', () => {
    const ring = students.map(() => Uint32Array.from(range(0)));
    const { matches } = findMatches(ring, [], () => false);
    expect(new Set(matches.flatMap(({ student, other }) => [student, other])).size).toBe(20);
  });
});

describe('a graded class', () => {
  const [FIRST = '', SECOND = ''] = [SOLUTIONS[0], SOLUTIONS[2]].map((files) => files?.get('raft.ts'));
  const OURS = { title: 'our worked solution', name: 'ours', files: new Map([['toy.ts', SECOND]]) };
  const withBaseline = (given: Baseline['given'] = []): How => ({
    baselines: new Map([['toy', { known: [OURS], given }]]),
  });
  const makeClass = (): ToyClass => {
    const toy = new ToyClass();
    toy.write('class/ann/toy.ts', FIRST);
    toy.write('class/bob/toy.ts', FIRST.replaceAll(';\n', '; // </pre><img src=x>\u202e\n'));
    toy.write('class/cem/toy.ts', SECOND);
    return toy;
  };
  const pairsOf = async (toy: ToyClass, how: How): Promise<string[] | undefined> =>
    (await toy.grade(how)).similarity?.pairs.map(({ submission, other }) => `${submission}: ${other}`).sort();

  test('has its matches in the report, as text, and nowhere in the results or the pages', async () => {
    const toy = makeClass();
    expect(await pairsOf(toy, withBaseline())).toEqual(['ann: bob', 'cem: our worked solution']);
    expect(toy.read('out/report.html')).toContain('&lt;/pre>&lt;img src=x>');
    expect(toy.read('out/report.html')).not.toMatch(/<img|\u202e/);
    const { results } = await toy.grade({ out: 'plain' });
    expect(toy.read('out/results.json')).toBe(toy.read('plain/results.json'));
    const pages = unzipSync(exportResults('pages', { results, env: {} }).content as Uint8Array);
    expect(
      Object.values(pages)
        .map((page) => strFromU8(page))
        .join(),
    ).not.toMatch(/similar|worked solution/i);
  });

  test('keeps them when one student is regraded, and compares the correction', async () => {
    const toy = makeClass();
    await toy.grade(withBaseline());
    toy.write('fixed/toy.ts', FIRST);
    const pairs = await pairsOf(toy, { ...withBaseline(), paths: ['fixed'], students: ['cem'] });
    expect(pairs).toEqual(['ann: bob', 'ann: cem', 'bob: cem']);
  });

  test('has no match for teammates, or for code that was handed out', async () => {
    const toy = makeClass();
    toy.write('roster.csv', 'id,group\nann,One\nbob,One\ncem,Two\n');
    const config = { roster: { file: 'roster.csv' } };
    expect(await pairsOf(toy, { ...withBaseline([OURS.files]), config })).toEqual([]);
  });

  test("is copied for other checkers with our solutions, and with the roster's names and times", async () => {
    const toy = makeClass();
    toy.write('roster.csv', 'id,name,handed in\nann,Ann Abel,2026-10-01 10:00\n');
    const engine = new ScriptedEngine([TOY], () => 'pass');
    const { submissions } = await findSubmissions(engine, [toy.in('class')], [TOY], [TOY]);
    const grading = await makeToyGrading([TOY], { roster: { file: 'roster.csv' } }, toy.folder);
    await copySources(engine, submissions, [TOY], toy.in('copies'), { grading, ...withBaseline() });
    expect(toy.read('copies/toy/info.csv')).toMatch(
      /Ann Abel,2026-10-01T10:00[^]*ours\/toy.ts,our worked solution/,
    );
  });
});
