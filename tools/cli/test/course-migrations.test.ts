import { readGradingConfig } from '@lockstep/grader';
import { compareTerms } from '@lockstep/grader/terms';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { upgradeEdition } from '../src/commands/course/migrations/edition.ts';
import { publishedIn, readPrevious } from '../src/commands/course/previous.ts';
import { termsOf } from '../src/commands/course/terms.ts';
import { publicationOf, publicationsIn, STOCK_CATALOGUE, termsIn } from '../src/grading/course-terms.ts';
import { readLock } from '../src/grading/lock-file.ts';
import { makeFolder, ROOT } from './run-cli.ts';

const labs = await discoverLabs();

/** The samples are described in tools/editions/test/upgraded-term.ci.test.ts. */
async function unpack(sample: string): Promise<string> {
  const cwd = makeFolder();
  await extract({ file: join(ROOT, `tools/editions/test/fixtures/released-term-${sample}.tgz`), cwd });
  return cwd;
}

test.each([
  ['36863eb7', '1.5.0', false],
  // 1.6.0 has updated this course without its settings.
  ['36863eb7-f9bf7f42', '1.5.0', false],
  ['f9bf7f42', '1.6.0', false],
  ['dc8a5375', '1.7.0', true],
  ['758fe48d4', '1.8.0', true],
  ['0692f385e', '1.9.0', true],
  ['2.0.0', '2.0.0', true],
])(
  'the course of %s has the tests of %s, and its settings give the same terms again',
  async (sample, version, deductions) => {
    const cwd = await unpack(sample);
    const previous = await readPrevious(join(cwd, 'course'), labs);
    const before = publishedIn(previous);
    expect(publicationOf(before, 'raft', 'election')?.catalogue).toMatchObject({ version, deductions });
    expect(previous.terms.get('raft')?.deductions).toBe(deductions);

    const read = readGradingConfig(join(cwd, 'grading.yaml'));
    const after = publicationsIn(await termsOf(read, previous.labs, before));
    expect(after).toHaveLength(before.length);
    for (const now of after)
      expect(compareTerms(publicationOf(before, now.lab, now.assignment) ?? {}, now)).toEqual([]);
  },
);

test.each(['dc8a5375', '758fe48d4', '0692f385e', '2.0.0'])(
  'the lock file of %s agrees with its course',
  async (sample) => {
    const cwd = await unpack(sample);
    const locked = readLock(join(cwd, 'grading.yaml'))?.published ?? [];
    const published = publishedIn(await readPrevious(join(cwd, 'course'), labs));
    const { published: stored } = JSON.parse(readFileSync(join(cwd, 'grading.lock.json'), 'utf8')) as {
      published: { release?: number }[];
    };
    for (const one of stored) delete one.release;
    expect(locked).toMatchObject(stored);
    for (const one of locked) {
      const own = publicationOf(published, one.lab, one.assignment);
      expect(one.catalogue).toEqual(own?.catalogue);
      expect(compareTerms(own ?? {}, one)).toEqual([]);
    }
  },
);

test('the terms that 1.2.0 wrote still give the layers and the ceilings', () => {
  const rules = [
    'Code that violates a safety property earns at most 62.5 % of the points.',
    'The grader runs this lab on your own raft, so hand in both.',
  ];
  const files = new Map([
    ['package.json', '{ "version": "1.2.0" }'],
    [
      'labs/kv/course.json',
      JSON.stringify({ rules, points: {}, otherSuites: {}, hiddenPoints: 0, summary: [] }),
    ],
  ]);
  expect(termsIn(files).get('kv')?.scoring).toMatchObject({ layers: 'own', safetyCeiling: 62.5 });
});

describe('a lab without settings', () => {
  const catalogueIn = (version: string): unknown => {
    const stored = new Map([
      ['package.json', JSON.stringify({ version })],
      ['originals/labs/raft/README.md', ''],
    ]);
    return JSON.parse(upgradeEdition(makeFolder(), stored, labs).get(`labs/raft/${STOCK_CATALOGUE}`) ?? '');
  };

  test("has the tests of its edition's release", () => {
    expect(catalogueIn('1.8.0')).toMatchObject({ version: '1.8.0', tests: { 'raft/A/initial-election': 4 } });
  });

  test('has only the rules of a release before 1.6.0', () => {
    expect(catalogueIn('1.5.0')).toEqual({ version: '1.5.0', deductions: false, unfairSeeds: 'replaced' });
  });
});
