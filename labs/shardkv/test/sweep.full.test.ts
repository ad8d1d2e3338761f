import { sweepTests } from '@lockstep/test-harness/vitest-sweep';
import type { Tuning } from '@lockstep/test-harness/vitest-sweep';
import { afterAll, describe, test } from 'vitest';

type Change = NonNullable<Tuning['changes']>[number];

const EXAMPLE = 'examples/submissions/shardkv/pulls-and-pushes';

const change = (file: string, find: string, replace: string): Change => ({ file, find, replace });

await sweepTests('shardkv', { afterAll, describe, test }, [
  {
    name: 'rare polls, one configuration per poll, long timeouts and rare retries',
    constants: {
      POLL_MS: 250,
      FOLLOWING: 1,
      TIMEOUT_MS: 1000,
      LOOK_MS: 250,
      PAUSE_MIN_MS: 150,
      PAUSE_MAX_MS: 250,
      INSTALL_TIMEOUT_MS: 2000,
      INQUIRY_MS: 1000,
      WINDOW: 8,
    },
    changes: [
      change('group/leader-tasks.ts', 'if (configurations.length === 0) await', 'await'),
      change('group/leader-tasks.ts', 'else await', 'if (configurations.length > 0) await'),
    ],
  },
  {
    name: 'frequent polls, large batches and quick retries',
    constants: {
      POLL_MS: 40,
      FOLLOWING: 1000,
      LOOK_MS: 10,
      PAUSE_MIN_MS: 5,
      PAUSE_MAX_MS: 10,
      INSTALL_TIMEOUT_MS: 400,
      WINDOW: 1000,
    },
  },
  {
    name: 'rare polls and rare retries',
    impl: EXAMPLE,
    changes: [
      change('group.ts', 'clock.after(40,', 'clock.after(150,'),
      change('clerk.ts', 'this.#pause(10, 30)', 'this.#pause(150, 250)'),
      change('controller.ts', 'integer(10, 40)', 'integer(150, 250)'),
    ],
  },
]);
