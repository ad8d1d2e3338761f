import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Evidence } from '../src/settings/choose-catalogue.ts';
import { chooseCatalogue, lockstepVersion, type Catalogue, type Purpose } from '../src/terms.ts';

function recorded(version: string, more: Partial<Catalogue> = {}): Catalogue {
  return { version, deductions: true, unfairSeeds: 'replaced', tests: { 'raft/A/recorded': 1 }, ...more };
}

const [OLD, MIDDLE, NEW] = [recorded('1.2.0'), recorded('1.9.0'), recorded('1.10.0')];
const WEIGHTED = recorded('1.5.0', { weighted: { hiddenPoints: 0 } });
const INSTALLED = { version: lockstepVersion(), deductions: true, unfairSeeds: 'replaced' };
const NEWEST = { catalogue: INSTALLED, reason: 'newest' };

const inTerm = (lab: string, ...all: Catalogue[]) => all.map((catalogue) => ({ lab, catalogue }));

describe.each<Purpose>(['grading', 'publishing'])('for %s', (purpose) => {
  const choose = (evidence: Evidence) => chooseCatalogue('raft', evidence, purpose);

  test('a new assignment gets the newest tests', () => {
    expect(choose({})).toEqual(NEWEST);
  });

  test('a published assignment keeps its tests, whatever the rest of the term has', () => {
    const evidence = { published: MIDDLE, sibling: NEW, term: inTerm('raft', OLD) };
    expect(choose(evidence)).toEqual({ catalogue: MIDDLE, reason: 'published' });
  });

  test("an added assignment follows its lab, but doesn't take another one's final points", () => {
    expect(choose({ sibling: MIDDLE })).toEqual({ catalogue: MIDDLE, reason: 'published' });
    expect(choose({ sibling: WEIGHTED, term: inTerm('raft', WEIGHTED) })).toEqual(NEWEST);
  });

  test('a graded assignment keeps its tests if students have newer ones, or if there is no record', () => {
    expect(choose({ graded: MIDDLE, published: NEW })).toEqual({ catalogue: MIDDLE, reason: 'graded' });
    expect(choose({ graded: NEW, term: inTerm('raft', OLD) })).toEqual({ catalogue: NEW, reason: 'graded' });
  });

  test('testsFrom with the installed version records the tests anew, even if they were recorded under it', () => {
    const asked = lockstepVersion();
    expect(choose({ asked, graded: recorded(asked) })).toEqual({ catalogue: INSTALLED, reason: 'asked' });
  });

  test('testsFrom with a recorded version keeps those tests', () => {
    expect(choose({ asked: '1.2.0', graded: NEW, published: OLD }).catalogue).toEqual(OLD);
    expect(choose({ asked: '1.10.0', term: inTerm('raft', NEW) }).catalogue).toEqual(NEW);
  });

  test('testsFrom takes the frozen versions without any record', () => {
    const sizes = ['1.6.0', '1.7.0', '1.8.0', '1.9.0'].map((asked) => {
      const { tests = {}, deductions } = choose({ asked }).catalogue;
      return [Object.keys(tests).length, deductions];
    });
    expect(sizes).toEqual([
      [97, false],
      [98, true],
      [103, true],
      [107, true],
    ]);
  });

  test.each(['1.5.0', '1.9', '99.0.0'])(
    'testsFrom refuses %s, and lists the versions that it takes',
    (asked) => {
      const known = `1.2.0, 1.6.0, 1.7.0, 1.8.0, 1.9.0, 2.0.0, ${lockstepVersion()}.`;
      expect(() => choose({ asked, graded: OLD, term: inTerm('kv', recorded(asked)) })).toThrow(known);
    },
  );
});

describe('if the results have newer tests than students', () => {
  const evidence = { graded: NEW, published: MIDDLE };

  test('a regrade keeps the tests of the results', () => {
    expect(chooseCatalogue('raft', evidence, 'grading')).toEqual({ catalogue: NEW, reason: 'graded' });
  });

  test('an update leaves students on their own tests', () => {
    expect(chooseCatalogue('raft', evidence, 'publishing')).toEqual({
      catalogue: MIDDLE,
      reason: 'published',
    });
  });
});

test("an update doesn't rely on results that only agree with the course", () => {
  expect(chooseCatalogue('raft', { graded: MIDDLE, published: MIDDLE }, 'publishing').reason).toBe(
    'published',
  );
});

describe("the term's other results", () => {
  const term = inTerm('raft', NEW, MIDDLE);

  test('give an ungraded assignment their oldest tests if there is no record', () => {
    expect(chooseCatalogue('raft', { term }, 'grading')).toEqual({ catalogue: MIDDLE, reason: 'term' });
  });

  test("give another lab its own tests of that version, and the newest if those aren't known", () => {
    const { catalogue } = chooseCatalogue('kv', { term }, 'grading');
    expect(catalogue).toMatchObject({ version: '1.9.0', tests: { 'kv/A/session-worlds': 0 } });
    expect(chooseCatalogue('kv', { term: inTerm('raft', NEW) }, 'grading')).toEqual(NEWEST);
  });

  test("don't count if there is a record, even one that lacks the lab", () => {
    expect(chooseCatalogue('raft', { term, hasRecord: true }, 'grading')).toEqual(NEWEST);
  });

  test("don't give a new course older tests", () => {
    expect(chooseCatalogue('raft', { term }, 'publishing')).toEqual(NEWEST);
  });
});

test('an update never moves students to newer tests, and an ungraded assignment is then graded on theirs', async () => {
  const ages = [OLD, MIDDLE, NEW];
  const one = fc.constantFrom(...ages);
  const term = fc.array(one, { maxLength: 3 }).map((all) => inTerm('raft', ...all));
  const evidence = fc.record(
    { graded: one, published: one, hasRecord: fc.boolean(), term },
    { requiredKeys: [] },
  );
  const property = fc.property(evidence, (before) => {
    const { catalogue: published } = chooseCatalogue('raft', before, 'publishing');
    if (before.published) expect(ages.slice(0, ages.indexOf(before.published) + 1)).toContain(published);
    const grading = chooseCatalogue('raft', { ...before, published, hasRecord: true }, 'grading');
    expect(grading.catalogue).toBe(before.graded ?? published);
  });
  await fc.assert(property, { seed: 1 });
});
