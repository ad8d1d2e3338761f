import { MODULES, REPO_ROOT } from '@lockstep/test-harness/runner';
import { strFromU8, unzipSync } from 'fflate';
import { transformSync } from 'esbuild';
import * as fc from 'fast-check';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { copySources, exportResults, findSubmissions, type Baseline } from '../src/index.ts';
import { fingerprintsOf, fingerprintsOfFile, scan } from '../src/similarity/fingerprints.ts';
import { findMatches } from '../src/similarity/matches.ts';
import { groupsOf, DisjointSets } from '../src/similarity/rings.ts';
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

test('a file is parsed again only for another text, name or window', () => {
  const code = 'if (a < b) f(a + 1, [b], -c); else g(!a, b * 2);'.repeat(3);
  for (const text of [code, `while (a) ${code}`])
    for (const path of ['a.ts', 'a.go'])
      for (const window of [1, 4]) {
        const prints = fingerprintsOfFile(path, text, window);
        expect(new Set(prints.all)).toEqual(fingerprintsOf(scan(new Map([[path, text]])), window));
        expect(fingerprintsOfFile(path, text, window)).toBe(prints);
      }
});

test.each(Object.entries(DISGUISES))(
  'a copy that was %s matches its original, and nothing else',
  (_, disguise) => {
    const copies = SOLUTIONS.slice(0, 2).map((files) => printsOf(disguised(files, disguise)));
    const { matches } = findMatches([...ORIGINALS, ...copies], [], () => false);
    expect(matches.map(({ student, other }) => `${student} ${other}`).sort()).toEqual(['0 4', '1 5']);
  },
);

test.each(['`', '/*', '{', '}', '(', '"', 'type T struct {'])('a stray %s hides little of a file', (typo) => {
  const worked = SOLUTIONS.slice(0, 2)
    .flatMap((files) => [...files])
    .filter(([path]) => path.startsWith('raft.'));
  expect(worked).toHaveLength(2);
  for (const [path, text] of worked) {
    // Without other comments, none ends the stray one.
    const plain = text.replace(/\/\*[^]*?\*\//g, '');
    const whole = [...printsOf(new Map([[path, plain]]))];
    for (const part of [0.1, 0.3, 0.5]) {
      const at = plain.indexOf('\n\n', part * plain.length) + 1;
      const broken = new Set(printsOf(new Map([[path, plain.slice(0, at) + typo + plain.slice(at)]])));
      expect(whole.filter((hash) => broken.has(hash)).length / whole.length).toBeGreaterThan(0.7);
    }
  }
});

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

test('any text can be scanned', async () => {
  const text = fc.string({
    unit: fc.constantFrom('a', '(', '{', '`', '${', '"', '/', '<', '=>', '\n', 'func '),
  });
  const property = fc.property(text, fc.constantFrom('a.ts', 'a.go'), (code, path) =>
    scan(new Map([[path, code]])).every(({ tokens }) =>
      tokens.every(({ at }) => at >= 0 && at <= code.length),
    ),
  );
  await fc.assert(property, { seed: 1, numRuns: 200 });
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

  test('counts if it is most of their solutions, so a ring of any size is one group', async () => {
    const sizes = fc.record({
      copies: fc.integer({ min: 2, max: 60 }),
      others: fc.nat(60),
      added: fc.nat(99),
    });
    const property = fc.property(sizes, ({ copies, others, added }) => {
      const all = Array.from({ length: copies + others }, (_, i) => {
        const own = range(1000 * (i + 1));
        return Uint32Array.from(i < copies ? [...range(0), ...own.slice(0, added)] : own);
      });
      const sets = new DisjointSets<number>();
      const { matches } = findMatches(all, [], () => false);
      for (const { student, other } of matches) sets.join(student, other);
      expect(sets.of(0).toSorted((a, b) => a - b)).toEqual([...Array(copies).keys()]);
      expect(matches).toHaveLength(copies - 1);
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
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

  test('has its matches in the report, as text, and not in the results or the pages', async () => {
    const toy = makeClass();
    expect(await pairsOf(toy, withBaseline())).toEqual(['ann: bob', 'cem: our worked solution']);
    expect(toy.read('out/report.html')).toContain('&lt;/pre>&lt;img src=x>');
    expect(toy.read('out/report.html')).not.toMatch(/<img|\u202e/);
    const { results } = await toy.grade(withBaseline());
    const { similarity, ...scores } = results;
    expect(scores).toEqual((await toy.grade({ out: 'plain' })).results);
    expect(similarity).toEqual([
      {
        lab: 'toy',
        compared: ['ann', 'bob', 'cem'],
        known: [OURS.title],
        givenPercent: 0,
        commonPercent: 0,
        gaps: [],
      },
    ]);
    const pages = unzipSync(exportResults('pages', { results, env: {} }).content as Uint8Array);
    expect(
      Object.values(pages)
        .map((page) => strFromU8(page))
        .join(),
    ).not.toMatch(/similar|worked solution/i);
  });

  test("counts neither the modules that students import nor the imports as anyone's code", async () => {
    const imports = Object.keys(MODULES).map((name, i) => `export * as module${i} from '${name}';\n`);
    const toy = new ToyClass();
    toy.write('class/ann/toy.ts', imports.join('') + FIRST);
    toy.write('class/bob/toy.ts', imports.join('') + SECOND);
    expect(await pairsOf(toy, { baselines: new Map([['toy', { known: [], given: [] }]]) })).toEqual([]);
    expect(printsOf(new Map([['toy.ts', imports.join('') + FIRST]]))).toEqual(
      printsOf(new Map([['toy.ts', FIRST]])),
    );
  });

  test('keeps them when one student is regraded, and compares the correction', async () => {
    const toy = makeClass();
    await toy.grade(withBaseline());
    toy.write('fixed/toy.ts', FIRST);
    const pairs = await pairsOf(toy, { ...withBaseline(), paths: ['fixed'], students: ['cem'] });
    expect(pairs).toEqual(['ann: bob', 'ann: cem']);
  });

  test('has no match for teammates, or for code that was handed out', async () => {
    const toy = makeClass();
    toy.write('roster.csv', 'id,group\nann,One\nbob,One\ncem,Two\n');
    const config = { roster: { file: 'roster.csv' } };
    expect(await pairsOf(toy, { ...withBaseline([OURS.files]), config })).toEqual([]);
  });

  /** Who is in each group, and who is left out for each reason. */
  const outcomeOf = async (toy: ToyClass, how = withBaseline()): Promise<Record<string, unknown>> => {
    const { results, similarity } = await toy.grade(how);
    const groups = groupsOf(similarity?.pairs ?? []).map((pairs) =>
      [...new Set(pairs.flatMap(({ submission, other }) => [submission, other]))]
        .sort()
        .concat(pairs[0].file ?? [])
        .join(),
    );
    const gaps = results.similarity?.[0]?.gaps.map(({ reason, names }) => [reason, names.join()] as const);
    return { groups, ...Object.fromEntries(gaps ?? []) };
  };
  const classOf = (files: Record<string, string>): ToyClass => {
    const toy = new ToyClass();
    for (const [path, text] of Object.entries(files)) toy.write(`class/${path}`, text);
    return toy;
  };
  /** Code that resembles no other. */
  const unlike = (seed: number, length = 400): string => {
    const bytes = createHash('shake256', { outputLength: length }).update(String(seed)).digest();
    return `f(${Array.from(bytes, (byte) => `a ${'+-*%&|^,'[byte % 8]} `).join('')}1);\n`;
  };

  test.each([
    ["code that doesn't build", 'broken/toy.ts', `${FIRST}oops(`],
    ['a misnamed file', 'broken/mine.ts', FIRST],
    [
      'JavaScript on one line',
      'broken/toy.js',
      transformSync(FIRST, { loader: 'ts', minifyWhitespace: true }).code,
    ],
  ])('has a match for %s, also after another student is regraded', async (_, path, text) => {
    const toy = classOf({ 'ann/toy.ts': FIRST, [path]: text });
    expect(await outcomeOf(toy)).toEqual({ groups: ['ann,broken'] });
    expect(await outcomeOf(toy, { ...withBaseline(), students: ['ann'] })).toEqual({
      groups: ['ann,broken'],
    });
  });

  test('has a match for identical code that is short, too complex, or a small part', async () => {
    const deep = `${'('.repeat(50_000)}1`;
    const toy = classOf({
      'a/toy.ts': 'f(1);',
      'b/toy.ts': 'f( 1 ); // mine',
      'c/toy.ts': deep,
      'd/toy.ts': deep,
      'e/toy.ts': unlike(1, 2000),
      'e/log.ts': unlike(3),
      'f/toy.ts': unlike(2, 2000),
      'f/log.ts': unlike(3),
    });
    expect(await outcomeOf(toy)).toEqual({
      groups: ['a,b', 'c,d', 'e,f,log.ts'],
      'too-short': 'a,b',
      'too-complex': 'c,d',
    });
  });

  test('names those without code of their own, and earlier solutions without code', async () => {
    const toy = classOf({
      'a/toy.ts': FIRST,
      'b/toy.ts': FIRST,
      'c.zip': 'junk',
      'd/README.md': '',
      'e/toy.ts': unlike(1),
    });
    const known = [{ title: 'last-year/x', name: 'x', files: new Map(), isNamed: true as const }];
    const how = { baselines: new Map([['toy', { known, given: [new Map([['toy.ts', FIRST]])] }]]) };
    const expected = {
      groups: [],
      given: 'a,b',
      unreadable: 'c',
      missing: 'd',
      alone: 'e',
      'known-unusable': 'last-year/x',
    };
    expect(await outcomeOf(toy, how)).toEqual(expected);
    expect(await outcomeOf(toy, { ...how, students: ['e'] })).toEqual(expected);
    expect(toy.read('out/report.html')).toContain('No submission could be searched');
    expect(toy.read('out/report.html')).not.toContain('No similar code');
  });

  test('names a solution with a file that is too large to read', async () => {
    const toy = classOf({
      'a/toy.ts': `import './big.ts';${unlike(1)}`,
      'a/big.ts': ' '.repeat(2 ** 20 + 1),
      'b/toy.ts': FIRST,
    });
    expect(await outcomeOf(toy)).toEqual({ groups: [], unreadable: 'a', alone: 'b' });
  });

  test("doesn't claim that there was no code if the grading was interrupted", async () => {
    const stop = new AbortController();
    const progress = { begins: () => stop.abort(), planned() {}, ran() {}, finished() {} };
    const how = { ...withBaseline(), signal: stop.signal, progress };
    expect(await outcomeOf(makeClass(), how)).toEqual({ groups: [], 'not-stored': 'ann,bob,cem' });
  });

  test('names those whose code is largely common', async () => {
    const names = 'abcdefghijk'.split('');
    const toy = classOf(
      Object.fromEntries(names.map((name, i) => [`${name}/toy.ts`, unlike(99) + unlike(i, 600)])),
    );
    expect(await outcomeOf(toy)).toEqual({ groups: [], common: names.join() });
  });

  test("names the classmates that a grading of one student can't see", async () => {
    const toy = makeClass();
    const one = { ...withBaseline(), students: ['ann'] };
    expect(await outcomeOf(toy, one)).toEqual({ groups: [], alone: 'ann', 'not-selected': 'bob,cem' });
    await toy.grade(withBaseline());
    rmSync(toy.in('out/code'), { recursive: true });
    expect(await outcomeOf(toy, one)).toEqual({ groups: [], alone: 'ann', 'not-stored': 'bob,cem' });
  });

  test('has the lines that students were given marked in its passages', async () => {
    const [before, given, after] = [unlike(1), unlike(2, 30), unlike(3)];
    const toy = classOf({ 'ann/toy.ts': before + given + after, 'bob/toy.ts': before + given + after });
    await toy.grade(withBaseline([new Map([['toy.ts', given]])]));
    const marked = [...toy.read('out/report.html').matchAll(/<i class="soft">([^<]*)/g)];
    expect(marked.map(([, line]) => line?.replaceAll('&amp;', '&'))).toEqual([given, given]);
  });

  test("has the starter's comments marked too, but not the students' own", async () => {
    const code = `${unlike(1)}  // Your code goes here.\n  // We wrote this.\n${unlike(3)}`;
    const toy = classOf({ 'ann/toy.ts': code, 'bob/toy.ts': code });
    await toy.grade(withBaseline([new Map([['toy.ts', '// Your code goes here.\n']])]));
    const marked = [...toy.read('out/report.html').matchAll(/<i class="soft">\s*([^<\n]*)/g)];
    expect(marked.map(([, line]) => line)).toEqual(['// Your code goes here.', '// Your code goes here.']);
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
