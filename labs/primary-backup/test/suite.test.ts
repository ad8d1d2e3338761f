import { suiteTests } from '@lockstep/test-harness/vitest';
import { afterAll, describe, test } from 'vitest';

// The reference passes every test; LOCKSTEP_SEED, LOCKSTEP_SEEDS and LOCKSTEP_FULL choose the seeds.
await suiteTests('primary-backup', { afterAll, describe, test }, { isSample: true, hasQuietPeriods: true });
