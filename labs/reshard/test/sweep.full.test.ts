import { sweepTests } from '@lockstep/test-harness/vitest-sweep';
import { afterAll, describe, test } from 'vitest';
import { TIMINGS } from './timings.ts';

await sweepTests('reshard', { afterAll, describe, test }, TIMINGS);
