import { catalogueTests, variantTests } from '@lockstep/test-harness/vitest-bugs';
import { afterAll, describe, test } from 'vitest';

// Each bug on the one test that its file names; `lockstep bugs zab` tries all tests.
const isSample = process.env['LOCKSTEP_FULL'] !== '1';
await catalogueTests('zab', { describe, test, afterAll, areTranslated: true, areExplained: true, isSample });
await variantTests('zab', { describe, test, afterAll, isSample });
