import { catalogueTests, variantTests } from '@lockstep/test-harness/vitest-bugs';
import { afterAll, describe, test } from 'vitest';

// Only the full tier runs every bug and variant. The others run a sample, and check that the rest still apply.
const isSample = process.env['LOCKSTEP_FULL'] !== '1';
await catalogueTests('primary-backup', {
  describe,
  test,
  afterAll,
  areTranslated: true,
  areExplained: true,
  isSample,
});
await variantTests('primary-backup', { describe, test, afterAll, isSample });
