import { catalogueTests, variantTests } from '@lockstep/test-harness/vitest-bugs';
import { afterAll, describe, test } from 'vitest';

// Each bug on the one test that its file names; `lockstep bugs reshard` tries all tests.
const isSample = process.env['LOCKSTEP_FULL'] !== '1';
await catalogueTests('reshard', {
  describe,
  test,
  afterAll,
  areTranslated: true,
  areExplained: true,
  isSample,
});
await variantTests('reshard', { describe, test, afterAll, isSample });
