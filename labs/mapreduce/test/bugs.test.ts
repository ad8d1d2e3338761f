import { catalogueTests, variantTests } from '@lockstep/test-harness/vitest-bugs';
import { afterAll, describe, test } from 'vitest';

// Each bug on the one test that its file names; `lockstep bugs mapreduce` tries all tests.
const isSample = process.env['LOCKSTEP_FULL'] !== '1';
await catalogueTests('mapreduce', {
  describe,
  test,
  afterAll,
  areTranslated: true,
  areExplained: true,
  isSample,
});
await variantTests('mapreduce', { describe, test, afterAll, isSample });
