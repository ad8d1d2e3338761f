import { catalogueTests, variantTests } from '@lockstep/test-harness/vitest-bugs';
import { afterAll, describe, test } from 'vitest';

// Each bug on the one test that its file names; `lockstep bugs paxos` tries all tests.
const isSample = process.env['LOCKSTEP_FULL'] !== '1';
await catalogueTests('paxos', {
  describe,
  test,
  afterAll,
  areTranslated: true,
  areExplained: true,
  isSample,
});
await variantTests('paxos', { describe, test, afterAll, isSample });
