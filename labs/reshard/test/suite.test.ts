import { suiteTests } from '@lockstep/test-harness/vitest';
import { afterAll, describe, test } from 'vitest';

await suiteTests('reshard', { afterAll, describe, test }, { isSample: true, hasQuietPeriods: true });
