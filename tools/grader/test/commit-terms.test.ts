import { expect, test } from 'vitest';
import { compareTerms } from '../src/terms.ts';
import { grade, LATE, set, underPenalty, useNewClass } from './held-class.ts';
import { makeToyGrading, rowOf, TOY } from './helpers.ts';

useNewClass();

test("the terms differ if the commit's rule does", async () => {
  const before = await makeToyGrading([TOY], { late: LATE });
  const after = await makeToyGrading([TOY], { late: LATE, labs: { toy: { commit: { tag: 'a' } } } });
  expect(compareTerms(before.terms['toy'] ?? {}, after.terms['toy'] ?? {})).toEqual([
    { field: 'commit', before: null, after: '{ tag: a }' },
  ]);
});

test('a student without a commit before the deadline may need an extension, and no download', async () => {
  underPenalty();
  set({ labs: { toy: { commit: 'before-deadline' } } });
  expect(rowOf(await grade(), 'bo').holds).toMatchObject([
    { reason: 'missing', advice: expect.stringMatching(/^Pull the clones.*give an extension/) },
  ]);
});
